package io.scheduleddb.api.delivery;

import java.util.List;

/// Names a text that is stored with one execution, because it must outlast changes to the job. Few
/// executions have any. Notes count toward the namespace's history, and are purged with it.
///
/// @param key a storage format. It is never a valid job ID, because the results of predecessors
///   share the table
public record ExecutionNote(String key) {
  /// The payload of its trigger, or the one that it has kept.
  public static final ExecutionNote PAYLOAD = new ExecutionNote("");

  /// It was cancelled while a call may have been in flight. The text is the reason, or empty.
  public static final ExecutionNote CANCELLED = new ExecutionNote("!cancelled");

  /// A call may have been made before the job got a handler.
  public static final ExecutionNote CALLED = new ExecutionNote("!called");

  /// Its job was paused while its first call may have been in flight. The text is [#LISTED] if that
  /// may have been the call of the leader at that time, and empty otherwise.
  public static final ExecutionNote PAUSED = new ExecutionNote("!paused");

  public static final String LISTED = "listed";

  /// A call may have been made before a pause held it.
  public static final ExecutionNote TRIED = new ExecutionNote("!tried");

  /// Its lease began while the job was at-most-once.
  public static final ExecutionNote AT_MOST_ONCE = new ExecutionNote("!once");

  /// It was triggered during the job's current pause.
  public static final ExecutionNote IGNORES_PAUSE = new ExecutionNote("!unpaused");

  /// The future start time that it had when a pause held it.
  public static final ExecutionNote NOT_BEFORE = new ExecutionNote("!start");

  /// A pause has held it, or it has stored a step or suspended, so `misfire_max_age` no longer
  /// applies.
  public static final ExecutionNote RESUMED = new ExecutionNote("!resumed");

  /// It is the first execution of a repeated run, for which the others already wait.
  public static final ExecutionNote REPEATS_RUN = new ExecutionNote("!repeats");

  /// Its running attempt has an outdated payload, so that attempt's checkpoint must not be kept.
  public static final ExecutionNote OUTDATED_PAYLOAD = new ExecutionNote("!outdated");

  /// The number of its attempts that a worker's shutdown has ended since its last progress.
  public static final ExecutionNote SHUTDOWNS = new ExecutionNote("!shutdowns");

  /// The last checkpoint of an execution that has ended without completing.
  public static final ExecutionNote CHECKPOINT = new ExecutionNote("!checkpoint");

  /// The total size of its predecessors' results that exceed an excerpt, in bytes.
  public static final ExecutionNote LARGE_INPUTS = new ExecutionNote("!large");

  /// The number of the last attempt before the one in which it last made progress.
  public static final ExecutionNote PROGRESS = new ExecutionNote("!progress");

  /// The first step that has failed one of its attempts, and hasn't been stored since.
  public static final ExecutionNote FAILED_STEP = new ExecutionNote("!failedstep");

  /// The leases that have ended in a suspension; see `Passes`.
  public static final ExecutionNote PASSES = new ExecutionNote("!passes");

  /// The `traceparent` of its trigger, or of the replacement that gave a one-time job this time.
  public static final ExecutionNote REQUEST_TRACE = new ExecutionNote("!traceparent");

  /// The state of its steps and suspensions.
  public static final ExecutionNote STEPS = new ExecutionNote("!steps");

  /// The number of the attempt that was last suspended, a colon, and its log at that time.
  public static final ExecutionNote SUSPENDED_LOG = new ExecutionNote("!suspended");

  /// It is a child that was cancelled because of its parent, and so can be redelivered with it.
  public static final ExecutionNote ABANDONED = new ExecutionNote("!abandoned");

  /// The fence of the last lease during which its children or a step were refused for lack of
  /// space.
  public static final ExecutionNote CHILDREN_REFUSED = new ExecutionNote("!refused");

  /// It is snoozed until there is room for a step. The text is [#DISK] or `max_bytes`.
  public static final ExecutionNote AWAITS_ROOM = new ExecutionNote("!room");

  public static final String DISK = "disk";

  /// An explicit pause holds its waits and its children. The text is the time of the pause.
  public static final ExecutionNote HELD_SINCE = new ExecutionNote("!held");

  /// The descendant to which it has lent its concurrency key.
  public static final ExecutionNote BORROWER = new ExecutionNote("!lent");

  /// Its [#PAYLOAD] is the one that its job had before a replacement.
  public static final ExecutionNote KEPT_PAYLOAD = new ExecutionNote("!kept");

  /// It is a child whose work a restart of one of its ancestors does again.
  public static final ExecutionNote REPLACED = new ExecutionNote("!replaced");

  /// It belongs to a one-time job, and has been reported as overdue.
  public static final ExecutionNote OVERDUE = new ExecutionNote("!overdue");

  /// Begins the keys of the notes that a job has, at the epoch, while descendants of its executions
  /// are being cancelled. The history of a deleted job stays until they are gone.
  public static final String CANCELLATION_PREFIX = "!cancelling:";

  /// The notes that a redelivery removes.
  public static final List<ExecutionNote> OF_ONE_DELIVERY =
      List.of(
          CANCELLED,
          CALLED,
          PAUSED,
          TRIED,
          AT_MOST_ONCE,
          IGNORES_PAUSE,
          HELD_SINCE,
          NOT_BEFORE,
          OUTDATED_PAYLOAD,
          SHUTDOWNS,
          ABANDONED,
          AWAITS_ROOM,
          SUSPENDED_LOG,
          OVERDUE,
          CHECKPOINT);

  /// Returns the note for the failure of a predecessor, or of a job upstream of it.
  public static ExecutionNote failureVia(String predecessor) {
    return new ExecutionNote("!failure:" + predecessor);
  }

  /// Returns the notes for all parts of an [AttemptOutput].
  public static List<ExecutionNote> output(int attempt) {
    return List.of(log(attempt), stackTrace(attempt), result(attempt));
  }

  /// Returns the note for [AttemptOutput#log].
  public static ExecutionNote log(int attempt) {
    return new ExecutionNote("!log:" + attempt);
  }

  /// Returns the note for [AttemptOutput#stackTrace].
  public static ExecutionNote stackTrace(int attempt) {
    return new ExecutionNote("!trace:" + attempt);
  }

  /// Returns the note for [AttemptOutput#result].
  public static ExecutionNote result(int attempt) {
    return new ExecutionNote("!result:" + attempt);
  }
}
