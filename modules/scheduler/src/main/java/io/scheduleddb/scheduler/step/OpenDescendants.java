package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// The open descendants of an execution other than its children.
///
/// A child can finish while its own children are open, and then be purged, deleted or restarted. So
/// each open job is listed with all of its [ancestors][ParentLink#ancestors], and the list depends
/// on no job in between. It outlasts a restart and the completion of the execution.
public record OpenDescendants(long job, Instant due) {
  /// Sorts after the state of the steps, which a purge must delete first.
  private static final String PREFIX = "!under:";

  /// Marks that a child or other descendant has had the execution's concurrency key.
  private static final String SHARED_KEY = "k";

  /// Lists a job that has been created or reopened.
  public static void add(NoteStore.Writer store, long descendant, ParentLink link) {
    for (ParentLink.Ancestor ancestor : link.ancestors()) {
      if (store.note(ancestor.job(), ancestor.due(), ExecutionNote.STEPS) != null) {
        put(store, ancestor, descendant, "");
      }
    }
  }

  /// Records that a descendant, which may be a child, has the concurrency key of `ancestor`.
  public static void shareKey(NoteStore.Writer store, ParentLink.Ancestor ancestor) {
    if (keepsRecords(store, ancestor)) {
      store.putNote(ancestor.job(), ancestor.due(), sharedKey(ancestor.generation()), "");
    }
  }

  /// Returns whether [#shareKey] has been called for this execution since its last restart.
  public boolean hasSharedKey(NoteStore.Reader store, long generation) {
    return store.note(job, due, sharedKey(generation)) != null;
  }

  private static ExecutionNote<String> sharedKey(long generation) {
    return ExecutionNote.text(StepRecords.key(generation, SHARED_KEY, ""));
  }

  private static boolean keepsRecords(NoteStore.Reader store, ParentLink.Ancestor ancestor) {
    StepRecords records = StepRecords.of(store, ancestor.job(), ancestor.due());
    return records != null
        && records.state().generation == ancestor.generation()
        && !records.state().isCompleted;
  }

  /// Removes a job that has ended from all lists.
  public static void remove(NoteStore.Writer store, long descendant, ParentLink link) {
    link.ancestors().forEach(ancestor -> put(store, ancestor, descendant, null));
  }

  /// Returns the lowest job number above `after` in the list, or null if there is none.
  public @Nullable Long next(NoteStore.Reader store, long after) {
    return store.range(job, due, key(after), PREFIX + '~', 1).keySet().stream()
        .map(key -> HexFormat.fromHexDigitsToLong(key.substring(PREFIX.length())))
        .findFirst()
        .orElse(null);
  }

  private static void put(
      NoteStore.Writer store,
      ParentLink.Ancestor ancestor,
      long descendant,
      @Nullable String text) {
    ExecutionNote<String> note = ExecutionNote.text(key(descendant));
    store.putNote(ancestor.job(), ancestor.due(), note, text);
  }

  private static String key(long descendant) {
    return PREFIX + HexFormat.of().toHexDigits(descendant);
  }
}
