package io.scheduleddb.api.delivery;

import io.scheduleddb.api.TraceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Names a value that is stored with one execution, because it must outlast changes to the job. Few
/// executions have any. Notes count toward the namespace's history, and are purged with it.
///
/// @param key a storage format. It is never a valid job ID, because the results of predecessors
///   share the table
public record ExecutionNote<T>(String key, NoteType<T> type, Lifetime lifetime) {
  /// How long a note lasts, unless a transition removes it sooner.
  public enum Lifetime {
    /// Until its execution is redelivered.
    DELIVERY,
    /// Until its execution is purged.
    EXECUTION
  }

  private static final List<ExecutionNote<?>> DECLARED = new ArrayList<>();

  /// The payload of its trigger, or the one that it has kept.
  public static final ExecutionNote<String> PAYLOAD =
      declare("", NoteType.TEXT, Lifetime.EXECUTION);

  /// It was cancelled while a call may have been in flight. The text is the reason, or empty.
  public static final ExecutionNote<String> CANCELLED =
      declare("!cancelled", NoteType.TEXT, Lifetime.DELIVERY);

  /// A call may have been made before the job got a handler.
  public static final ExecutionNote<Boolean> CALLED =
      declare("!called", NoteType.FLAG, Lifetime.DELIVERY);

  /// Its job was paused while its first call may have been in flight.
  public static final ExecutionNote<NoteType.PausedCall> PAUSED =
      declare("!paused", NoteType.PAUSED_CALL, Lifetime.DELIVERY);

  /// Its job's pause holds the retries that have a higher attempt number than this.
  public static final ExecutionNote<Integer> RETRIES_HELD_AFTER =
      declare("!retryhold", NoteType.INTEGER, Lifetime.DELIVERY);

  /// A pause has held its retries, so another execution of its job may have started meanwhile.
  public static final ExecutionNote<Boolean> RETRY_WAS_HELD =
      declare("!retryheld", NoteType.FLAG, Lifetime.DELIVERY);

  /// A call may have been made before a pause held it.
  public static final ExecutionNote<Boolean> TRIED =
      declare("!tried", NoteType.FLAG, Lifetime.DELIVERY);

  /// Its lease began while the job was at-most-once.
  public static final ExecutionNote<Boolean> AT_MOST_ONCE =
      declare("!once", NoteType.FLAG, Lifetime.DELIVERY);

  /// It was triggered during the job's current pause.
  public static final ExecutionNote<Boolean> IGNORES_PAUSE =
      declare("!unpaused", NoteType.FLAG, Lifetime.DELIVERY);

  /// The future start time that it had when a pause held it.
  public static final ExecutionNote<Instant> NOT_BEFORE =
      declare("!start", NoteType.INSTANT, Lifetime.DELIVERY);

  /// A pause has held it, or it has stored a step or suspended, so `misfire_max_age` no longer
  /// applies.
  public static final ExecutionNote<Boolean> RESUMED =
      declare("!resumed", NoteType.FLAG, Lifetime.EXECUTION);

  /// It is the first execution of a repeated run, for which the others already wait.
  public static final ExecutionNote<Boolean> REPEATS_RUN =
      declare("!repeats", NoteType.FLAG, Lifetime.EXECUTION);

  /// The running restore is going to end it.
  public static final ExecutionNote<Boolean> SELECTED_BY_RESTORE =
      declare("!restoring", NoteType.FLAG, Lifetime.EXECUTION);

  /// A restore has skipped this execution of a dependent job before its predecessors decided it.
  public static final ExecutionNote<Boolean> SKIPPED_BY_RESTORE =
      declare("!restored", NoteType.FLAG, Lifetime.DELIVERY);

  /// Its running attempt has an outdated payload, so that attempt's checkpoint must not be kept.
  public static final ExecutionNote<Boolean> OUTDATED_PAYLOAD =
      declare("!outdated", NoteType.FLAG, Lifetime.DELIVERY);

  /// The number of its attempts that a worker's shutdown has ended since its last progress.
  public static final ExecutionNote<Integer> SHUTDOWNS =
      declare("!shutdowns", NoteType.INTEGER, Lifetime.DELIVERY);

  /// How many of its last leases in a row have expired as they do if the worker crashes.
  public static final ExecutionNote<Integer> CRASHES =
      declare("!crashes", NoteType.INTEGER, Lifetime.DELIVERY);

  /// It shares no worker with another execution that has [#CRASHES].
  public static final ExecutionNote<Boolean> ISOLATED =
      declare("!isolated", NoteType.FLAG, Lifetime.DELIVERY);

  /// The fence of its lease that was granted ahead and has expired. That lease used no attempt, so
  /// the execution isn't leased ahead again.
  public static final ExecutionNote<Long> EXPIRED_AHEAD =
      declare("!expiredahead", NoteType.LONG, Lifetime.DELIVERY);

  /// The scheduled time of the execution that takes its place if its held lease is released.
  public static final ExecutionNote<Instant> SUCCESSOR =
      declare("!successor", NoteType.INSTANT, Lifetime.DELIVERY);

  /// The last checkpoint of an execution that has ended without completing.
  public static final ExecutionNote<String> CHECKPOINT =
      declare("!checkpoint", NoteType.TEXT, Lifetime.DELIVERY);

  /// The total size of its predecessors' results that exceed an excerpt, in bytes.
  public static final ExecutionNote<Integer> LARGE_INPUTS =
      declare("!large", NoteType.INTEGER, Lifetime.EXECUTION);

  /// The number of the last attempt before the one in which it last made progress.
  public static final ExecutionNote<Integer> PROGRESS =
      declare("!progress", NoteType.INTEGER, Lifetime.EXECUTION);

  /// The first step that has failed one of its attempts, and hasn't been stored since.
  public static final ExecutionNote<String> FAILED_STEP =
      declare("!failedstep", NoteType.TEXT, Lifetime.EXECUTION);

  /// The further polls that have been given its lease.
  public static final ExecutionNote<NoteType.RepeatedPolls> REPEATED_POLLS =
      declare("!polls", NoteType.REPEATED_POLLS, Lifetime.DELIVERY);

  /// The trace context of its trigger, or of the replacement that gave a one-time job this time.
  public static final ExecutionNote<TraceContext> REQUEST_TRACE =
      declare("!traceparent", NoteType.TRACE, Lifetime.EXECUTION);

  /// The state of its steps and suspensions.
  public static final ExecutionNote<String> STEPS =
      declare("!steps", NoteType.TEXT, Lifetime.EXECUTION);

  /// The log of the attempt that was last suspended.
  public static final ExecutionNote<NoteType.LogSoFar> SUSPENDED_LOG =
      declare("!suspended", NoteType.LOG_SO_FAR, Lifetime.DELIVERY);

  /// It is a child that was cancelled because of its parent, and so can be redelivered with it.
  public static final ExecutionNote<Boolean> ABANDONED =
      declare("!abandoned", NoteType.FLAG, Lifetime.DELIVERY);

  /// The fence of the last lease during which its children or a step were refused for lack of
  /// space.
  public static final ExecutionNote<Long> CHILDREN_REFUSED =
      declare("!refused", NoteType.LONG, Lifetime.EXECUTION);

  /// It is snoozed until there is room for a step.
  public static final ExecutionNote<NoteType.LackingRoom> AWAITS_ROOM =
      declare("!room", NoteType.LACKING_ROOM, Lifetime.DELIVERY);

  /// An explicit pause holds its waits and its children. The value is the time of the pause.
  public static final ExecutionNote<Instant> HELD_SINCE =
      declare("!held", NoteType.INSTANT, Lifetime.DELIVERY);

  /// The descendant to which it has lent its concurrency key.
  public static final ExecutionNote<NoteType.Borrower> BORROWER =
      declare("!lent", NoteType.BORROWER, Lifetime.EXECUTION);

  /// Its [#PAYLOAD] is the one that its job had before a replacement.
  public static final ExecutionNote<Boolean> KEPT_PAYLOAD =
      declare("!kept", NoteType.FLAG, Lifetime.EXECUTION);

  /// It is a child whose work a restart of one of its ancestors does again.
  public static final ExecutionNote<Boolean> REPLACED =
      declare("!replaced", NoteType.FLAG, Lifetime.EXECUTION);

  /// It belongs to a one-time job, and has been reported as overdue. While the job waits for
  /// predecessors, this note is at the epoch.
  public static final ExecutionNote<Boolean> OVERDUE =
      declare("!overdue", NoteType.FLAG, Lifetime.DELIVERY);

  /// It was missed as a failure, and its notification stands for this many scheduled times.
  public static final ExecutionNote<Integer> MISSED_TIMES =
      declare("!missed", NoteType.INTEGER, Lifetime.DELIVERY);

  /// The time to which a request has moved its retry.
  public static final ExecutionNote<Instant> MOVED_TO =
      declare("!moved", NoteType.INSTANT, Lifetime.DELIVERY);

  /// Begins the keys of the notes that a job has, at the epoch, while descendants of its executions
  /// are being cancelled. The history of a deleted job stays until they are gone.
  public static final String CANCELLATION_PREFIX = "!cancelling:";

  /// Begins the keys of the notes that a job has, at the epoch, for the children that wait for its
  /// outcome. They also keep the history of a deleted job.
  public static final String FOLLOWER_PREFIX = "!follower:";

  private static <T> ExecutionNote<T> declare(String key, NoteType<T> type, Lifetime lifetime) {
    ExecutionNote<T> note = new ExecutionNote<>(key, type, lifetime);
    DECLARED.add(note);
    return note;
  }

  /// Returns the notes that a redelivery removes.
  public static Stream<ExecutionNote<?>> ofOneDelivery() {
    return DECLARED.stream().filter(note -> note.lifetime == Lifetime.DELIVERY);
  }

  /// Returns a note with a computed key, which lasts as long as its execution.
  public static ExecutionNote<String> text(String key) {
    return new ExecutionNote<>(key, NoteType.TEXT, Lifetime.EXECUTION);
  }

  /// Returns the note for the failure of a predecessor, or of a job upstream of it.
  public static ExecutionNote<String> failureVia(String predecessor) {
    return text("!failure:" + predecessor);
  }

  /// Returns the notes for all parts of an [AttemptOutput].
  public static List<ExecutionNote<String>> output(int attempt) {
    return List.of(log(attempt), stackTrace(attempt), result(attempt));
  }

  /// Returns the note for [AttemptOutput#log].
  public static ExecutionNote<String> log(int attempt) {
    return text("!log:" + attempt);
  }

  /// Returns the note for [AttemptOutput#stackTrace].
  public static ExecutionNote<String> stackTrace(int attempt) {
    return text("!trace:" + attempt);
  }

  /// Returns the note for [AttemptOutput#result].
  public static ExecutionNote<String> result(int attempt) {
    return text("!result:" + attempt);
  }
}
