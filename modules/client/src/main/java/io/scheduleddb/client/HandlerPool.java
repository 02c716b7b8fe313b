package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs handlers under their leases: it sends their heartbeats, stops them on request and reports
 * how they ended. The caller limits the number of jobs, so a job never waits for a thread.
 */
final class HandlerPool {
  private static final long IDLE_THREAD_SECONDS = 60;

  /** How long interrupted handlers have to end during a shutdown. */
  private static final long INTERRUPTED_SECONDS = 5;

  private final PayloadCodec codec;
  private final ThreadPoolExecutor threads;
  private final Set<LeaseState> running = ConcurrentHashMap.newKeySet();

  /**
   * The leases that need heartbeats: those of the running handlers, and those whose outcome no node
   * has confirmed. Otherwise finished work would run again if its report was slow.
   */
  private final Set<LeaseState> held = ConcurrentHashMap.newKeySet();

  private final HeartbeatLoop heartbeats;
  private final ReportQueue reports;

  /** Starts the pool. {@code requests} must have no namespace, because tokens need none. */
  HandlerPool(Requests requests, int concurrency, ThreadFactory factory) {
    codec = requests.codec();
    threads =
        new ThreadPoolExecutor(
            concurrency,
            concurrency,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            factory);
    threads.allowCoreThreadTimeOut(true);
    heartbeats = new HeartbeatLoop(requests, held);
    reports = new ReportQueue(requests, () -> !running.isEmpty());
    heartbeats.start();
    reports.start();
  }

  static ThreadFactory platformThreads() {
    AtomicInteger count = new AtomicInteger();
    return work -> new Thread(work, "scheduled-db-handler-" + count.incrementAndGet());
  }

  /**
   * Starts a handler, unless the pool is closed.
   *
   * @param whenDone runs after the handler has ended, before its report is created
   * @return whether the handler was started
   */
  boolean start(JsonObject lease, LeaseState state, WorkHandler handler, Runnable whenDone) {
    running.add(state);
    held.add(state);
    try {
      threads.execute(() -> run(new LeasedJob(lease, codec, state), state, handler, whenDone));
      return true;
    } catch (RejectedExecutionException closed) {
      running.remove(state);
      held.remove(state);
      return false;
    }
  }

  private void run(JobContext job, LeaseState state, WorkHandler handler, Runnable whenDone) {
    Throwable failure = null;
    try {
      if (!state.begin()) {
        job.throwIfStopped();
      }
      handler.handle(job);
    } catch (Throwable e) {
      // An Error is reported too. Otherwise the job would wait until its lease expires.
      failure = e;
    }
    running.remove(state);
    whenDone.run();
    reports.add(state.end(failure), job.webhookId(), () -> held.remove(state));
    if (failure != null) {
      boolean isExpected = state.stopReason() != null || failure instanceof JobFailedException;
      ConnectionStatus.LOG.log(
          isExpected ? Level.DEBUG : Level.WARNING, "The handler failed in " + job, failure);
    }
  }

  /** Gives back a lease whose handler has not started. This costs the job no attempt. */
  void release(JsonObject lease) {
    reports.add(
        LeaseReport.release(lease.string("token").orElseThrow()),
        lease.string("webhook_id").orElse(""),
        () -> {});
  }

  /** Returns whether the handler of this lease is running, or its outcome is being reported. */
  boolean holds(String token) {
    return held.stream().anyMatch(each -> each.token().equals(token));
  }

  int running() {
    return running.size();
  }

  /** Returns whether so many reports are unanswered that no more work should start. */
  boolean isBackedUp() {
    return reports.isFull();
  }

  /** Waits for the running handlers, and interrupts those that remain after the timeout. */
  void drain(Duration timeout) throws InterruptedException {
    threads.shutdown();
    try {
      threads.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } finally {
      running.forEach(each -> each.stop(StopReason.SHUTDOWN));
    }
    if (!threads.awaitTermination(INTERRUPTED_SECONDS, TimeUnit.SECONDS)) {
      ConnectionStatus.LOG.log(
          Level.WARNING, running() + " handlers ignored the interrupt; their leases will expire");
    }
  }

  /** Sends the remaining reports and stops the background threads. */
  void close() {
    try {
      reports.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    heartbeats.close();
  }
}
