package io.scheduleddb.client.replay;

import org.jspecify.annotations.Nullable;

/** Knows the handler's own threads. Besides them, only branches can make calls. */
public final class HandlerThreads {
  private volatile @Nullable Thread handler;
  private volatile @Nullable Thread workThread;

  /** Makes the current thread the handler's, and returns the action that undoes that. */
  public Runnable bind() {
    Thread outer = handler;
    handler = Thread.currentThread();
    return () -> handler = outer;
  }

  /** Names the thread that continues the handler. */
  public void workThread(@Nullable Thread thread) {
    workThread = thread;
  }

  boolean contains(Thread thread) {
    return thread.equals(handler) || thread.equals(workThread);
  }
}
