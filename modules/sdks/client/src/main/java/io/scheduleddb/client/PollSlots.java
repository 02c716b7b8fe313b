package io.scheduleddb.client;

import java.time.Duration;

/**
 * The slots of a worker, as one polling thread sees them. A slot is the right to run one handler.
 */
interface PollSlots {
  /** Waits until the thread may poll, and returns how many leases to ask for, or 0 once closed. */
  int take() throws InterruptedException;

  /** Returns how long the poll may wait for work. */
  default Duration maxWait(Duration longest) {
    return longest;
  }

  /** Records that the poll will take a while, because it has failed. */
  default void pollFailed() {}

  /**
   * Returns the number of slots for the leases of a poll. The caller must use them or give them
   * back.
   */
  default int admit(int asked, int leases) throws InterruptedException {
    return asked;
  }

  /** Records that the lease of an execution was released, because it got no slot. */
  default void released(String executionId) {}

  /** Returns whether the poll may use the worker's {@link PrefetchLimit}. */
  default boolean mayPrefetch() {
    return true;
  }

  /** Gives this thread's held leases priority over new polls, until {@link #endHeldLeases}. */
  void beginHeldLeases();

  /** Takes a slot for a held lease. Returns false after the timeout, or once closed. */
  boolean takeForHeldLease(long timeoutNanos) throws InterruptedException;

  void endHeldLeases();

  /** Gives back slots in which no handler has started. */
  void give(int count);

  /** Records that a handler has ended or was abandoned. The pool frees its slot separately. */
  default void handlerLeft() {}

  /** Ends all waits. */
  void close();
}
