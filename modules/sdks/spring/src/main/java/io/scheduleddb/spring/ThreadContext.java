package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerInterceptor;

/**
 * An interceptor that binds state to the handler's thread, which an {@code @Async} method needs
 * too.
 */
interface ThreadContext extends HandlerInterceptor {
  /** Captures the current thread's state. */
  Captured capture();

  /** The state of another thread. */
  interface Captured {
    /** Applies the state to the current thread, and returns the action that undoes that. */
    Runnable bind();
  }
}
