package io.scheduleddb.client.replay;

import java.util.Set;

/** The exception that a step has thrown in this pass, for consecutive tries that failed alike. */
final class StepFailure {
  enum Status {
    UNSTORED,
    /** Stored, but a note revokes it if the handler throws it or snoozes. */
    PROVISIONAL,
    /** Stored and followed by a wait, so only a restart runs the step again. */
    PERMANENT,
    /** Revoked, or followed by a success of its step. */
    OBSOLETE
  }

  final StepId id;
  StepCall call;
  Throwable error;
  Status status = Status.UNSTORED;
  long tries;
  boolean hasVaryingMessages;

  /** The number of steps that this pass had started when it was thrown. */
  int startedBefore;

  /** Whether an earlier attempt has stored it. */
  boolean isOld;

  /** Whether it was first thrown in the last attempt. */
  boolean isLast;

  /** Whether the handler has since been told that this is the last attempt. */
  boolean isReadAsLast;

  /** Whether its own thread or the handler's has continued, so that it isn't only in a future. */
  boolean isSeen;

  /** The threads that were in other calls beside a wait, until any other thread makes a call. */
  Set<Thread> siblings = Set.of();

  StepFailure(StepCall call, Throwable error) {
    this.id = call.id;
    this.call = call;
    this.error = error;
  }
}
