package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// The open descendants of an execution other than its children, as part of its [StepRecords].
///
/// A child can finish while its own children are open, and then be purged, deleted or restarted. So
/// each open job is listed with all of its [ancestors][ParentLink#ancestors], and the list depends
/// on no job in between.
public record OpenDescendants(long job, Instant due, long generation) {
  private static final String KIND = "d";

  /// Lists a job that has been created or reopened. A completed ancestor can't be cancelled, and
  /// needs no list.
  public static void add(NoteStore.Writer store, long descendant, ParentLink link) {
    for (ParentLink.Ancestor ancestor : link.ancestors()) {
      StepRecords records = StepRecords.of(store, ancestor.job(), ancestor.due());
      if (records != null
          && records.state().generation == ancestor.generation()
          && !records.state().isCompleted) {
        put(store, ancestor, descendant, "");
      }
    }
  }

  /// Removes a job that has ended from all lists.
  public static void remove(NoteStore.Writer store, long descendant, ParentLink link) {
    link.ancestors().forEach(ancestor -> put(store, ancestor, descendant, null));
  }

  /// Returns the lowest job number above `after` in the list, or null if there is none.
  public @Nullable Long next(NoteStore.Reader store, long after) {
    String prefix = StepRecords.key(generation, KIND, "");
    return store
        .range(job, due, key(generation, after), prefix.replace('.', '/'), 1)
        .keySet()
        .stream()
        .map(key -> HexFormat.fromHexDigitsToLong(key.substring(prefix.length())))
        .findFirst()
        .orElse(null);
  }

  private static void put(
      NoteStore.Writer store,
      ParentLink.Ancestor ancestor,
      long descendant,
      @Nullable String text) {
    ExecutionNote note = new ExecutionNote(key(ancestor.generation(), descendant));
    store.putNote(ancestor.job(), ancestor.due(), note, text);
  }

  private static String key(long generation, long descendant) {
    return StepRecords.key(generation, KIND, HexFormat.of().toHexDigits(descendant));
  }
}
