package io.scheduleddb.client.transaction;

import java.util.function.Consumer;

/** A kind of request that takes effect even if its caller's database transaction rolls back. */
public enum DirectSend {
  /** Creates, replaces or cancels a job, which an outbox could do atomically. */
  JOB,
  /** Sends an event. */
  EVENT;

  private static final ThreadLocal<Consumer<DirectSend>> OBSERVER = new ThreadLocal<>();

  /** Reports this thread's requests, through any client, until {@link #stopObserving}. */
  public static void observe(Consumer<DirectSend> observer) {
    OBSERVER.set(observer);
  }

  /** Removes this thread's observer. */
  public static void stopObserving() {
    OBSERVER.remove();
  }

  /** Reports a request that this thread is about to send. */
  public void report() {
    Consumer<DirectSend> observer = OBSERVER.get();
    if (observer != null) {
      observer.accept(this);
    }
  }
}
