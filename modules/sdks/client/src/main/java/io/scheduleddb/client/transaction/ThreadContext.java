package io.scheduleddb.client.transaction;

/**
 * State of a handler's thread, such as its logging context, that the threads which continue its
 * work need too.
 */
@FunctionalInterface
public interface ThreadContext {
  /** Captures the current thread's state. */
  Captured capture();

  /** The state of another thread. */
  @FunctionalInterface
  interface Captured {
    /** Applies the state to the current thread, and returns the action that undoes that. */
    Runnable bind();
  }
}
