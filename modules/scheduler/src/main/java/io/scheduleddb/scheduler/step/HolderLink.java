package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.store.NoteStore;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Ties a child to the job whose outcome it takes instead of running. The link stays after the
/// child has ended, until it is redelivered.
///
/// @param job the number of the job that held the child's unique key
/// @param ended the execution whose outcome the child has taken, or null if it hasn't. The epoch
///   stands for one whose result isn't available
public record HolderLink(long job, JobId id, @Nullable Instant ended) {
  private static final ExecutionNote<String> LINK = ExecutionNote.text("!holder");
  private static final ExecutionNote<String> CALLER = ExecutionNote.text("!caller");

  /// Returns the link of a job, or null if it has none. Other jobs than children with a unique key
  /// need no query.
  public static @Nullable HolderLink of(NoteStore.Reader notes, Job job) {
    String text =
        job.spec().policies().unique() != null && job.spec().labels().containsKey(ParentLink.LABEL)
            ? notes.note(job.number(), DependentRun.ONCE, LINK)
            : null;
    if (text == null) {
      return null;
    }
    ProtoFields in = StepCodec.decode(text);
    return new HolderLink(in.number(1), new JobId(in.text(2)), in.maybeTime(3));
  }

  public static boolean exists(NoteStore.Reader notes, long job) {
    return notes.note(job, DependentRun.ONCE, LINK) != null;
  }

  public void save(NoteStore.Writer store, long child) {
    String text =
        StepCodec.encode(out -> {
          out.number(1, job);
          out.text(2, id.value());
          out.maybeTime(3, ended);
        });
    store.putNote(child, DependentRun.ONCE, LINK, text);
  }

  public static void remove(NoteStore.Writer store, long child) {
    store.putNote(child, DependentRun.ONCE, LINK, null);
  }

  /// Returns the jobs to which a child may be linked: those that its creator's API key covered.
  public static KeyBinding allowed(NoteStore.Reader notes, long child) {
    String text = notes.note(child, DependentRun.ONCE, CALLER);
    return text == null
        ? KeyBinding.NONE
        : StepCodec.decode(text).message(1, ApiKeyCodec::readBinding);
  }

  public static void allow(NoteStore.Writer store, long child, KeyBinding caller) {
    if (caller.isBound()) {
      String text = StepCodec.encode(out -> out.message(1, caller, ApiKeyCodec::writeBinding));
      store.putNote(child, DependentRun.ONCE, CALLER, text);
    }
  }
}
