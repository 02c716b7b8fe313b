package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs handlers under their leases: it sends their heartbeats, stops them on request and reports
 * how they ended. The caller limits the number of jobs, so a job never waits for a thread.
 *
 * <p>A timer thread enforces the work and stop timeouts. It uses neither the network nor the log's
 * output, so it also works during an outage. This object's lock orders the end of a handler and its
 * abandonment, so that each slot is freed once.
 */
final class HandlerPool {
  static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(5);

  private static final long TICK_MS = 50;
  private static final long IDLE_THREAD_SECONDS = 60;

  /**
   * How long the failure of a timed-out attempt is held back. The server normally expires the lease
   * first, so that the outcome is {@code timeout} instead of depending on a race.
   */
  private static final long EXPIRY_WAIT_MS = 3000;

  private final int concurrency;
  private final Runnable freeSlot;
  private final List<HandlerInterceptor> interceptors;
  private final RunningExecutions executions;
  private final AbandonedHandlers abandoned;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("scheduled-db-timeouts").daemon().factory());
  private final PayloadCodec codec;
  private final @Nullable StepOrigin origin;
  private final ThreadPoolExecutor threads;
  private final Map<LeaseState, JobContext> running = new ConcurrentHashMap<>();
  private final Map<LeaseState, Runnable> onLeave = new HashMap<>();

  /**
   * The leases that need heartbeats: those of the running handlers, and those whose outcome no node
   * has confirmed. Otherwise finished work would run again if its report was slow.
   */
  private final Set<LeaseState> held = ConcurrentHashMap.newKeySet();

  /** Those of them whose handler has reported a rate limit. */
  private final Set<LeaseState> rateLimited = ConcurrentHashMap.newKeySet();

  private final AtomicLong rateLimits = new AtomicLong();

  /** Polls wait for the releases of held leases, because later jobs would overtake theirs. */
  private final AtomicInteger unansweredReleases = new AtomicInteger();

  private final HeartbeatLoop heartbeats;
  private final ReportQueue reports;

  /**
   * Starts the pool.
   *
   * @param requests must have no namespace, because tokens need none
   * @param origin null for callbacks
   * @param freeSlot runs once for each started handler, when another can take its place. It must
   *     not block
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The task runs until the timer is shut down.
  HandlerPool(
      Requests requests,
      @Nullable StepOrigin origin,
      int concurrency,
      ThreadFactory factory,
      List<HandlerInterceptor> interceptors,
      Runnable freeSlot) {
    this.interceptors = List.copyOf(interceptors);
    this.concurrency = concurrency;
    this.freeSlot = freeSlot;
    executions = new RunningExecutions(requests.nodes());
    abandoned = new AbandonedHandlers(concurrency);
    codec = requests.codec();
    this.origin = origin;
    threads =
        new ThreadPoolExecutor(
            concurrency,
            Integer.MAX_VALUE,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            factory);
    threads.allowCoreThreadTimeOut(true);
    heartbeats = new HeartbeatLoop(requests, held);
    reports = new ReportQueue(requests, () -> !running.isEmpty());
    heartbeats.start();
    reports.start();
    timer.scheduleWithFixedDelay(this::enforceTimeouts, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  static ThreadFactory platformThreads() {
    return Thread.ofPlatform().name("scheduled-db-handler-", 1).factory();
  }

  /**
   * Starts a handler, unless the pool is closed or an earlier handler is in its way.
   *
   * @param isTooLate is asked on the handler's thread. If true, the lease is released instead
   * @param whenDone runs after the handler has ended, before its report is created
   * @param whenLeft runs once, when the handler has ended or is abandoned. It must not block
   * @return empty if the handler was started, or else the report with which a worker declines the
   *     lease
   */
  synchronized Optional<LeaseReport> start(
      JsonObject lease,
      LeaseState state,
      WorkHandler handler,
      BooleanSupplier isTooLate,
      Runnable whenDone,
      Runnable whenLeft) {
    Optional<LeaseReport> overLimit = refusalOverLimit(lease);
    if (overLimit.isPresent()) {
      return overLimit;
    }
    LeasedJob job = new LeasedJob(lease, codec, state, origin);
    LeaseState earlier = executions.claim(job.executionId(), state);
    if (earlier != null) {
      // The earlier handler may not know yet that its lease has ended.
      earlier.requestHeartbeat();
      return Optional.of(AbandonedHandlers.refusalBehind(earlier, state.token(), 0));
    }
    running.put(state, job);
    held.add(state);
    try {
      threads.execute(() -> {
        if (isTooLate.getAsBoolean()) {
          releaseUnstarted(lease, job, state);
        } else {
          run(job, state, handler, whenDone);
        }
      });
      onLeave.put(state, whenLeft);
      return Optional.empty();
    } catch (RejectedExecutionException closed) {
      running.remove(state);
      held.remove(state);
      executions.remove(job.executionId(), state);
      return Optional.of(LeaseReport.release(state.token()));
    }
  }

  /** Returns the report that declines a lease if too many handlers of its job hang. */
  Optional<LeaseReport> refusalOverLimit(JsonObject lease) {
    return abandoned.refusal(lease, running.values());
  }

  private synchronized void releaseUnstarted(JsonObject lease, JobContext job, LeaseState state) {
    held.remove(state);
    running.remove(state);
    executions.remove(job.executionId(), state);
    releaseHeld(List.of(lease));
    updateCapacity(state, abandoned.remove(state, job.jobId()));
  }

  private void run(LeasedJob job, LeaseState state, WorkHandler handler, Runnable whenDone) {
    Throwable failure = null;
    LeaseReport suspension = null;
    try {
      if (!state.begin()) {
        job.throwIfStopped();
      }
      suspension = job.run(interceptors, handler);
    } catch (Throwable e) {
      // An Error is reported too. Otherwise the job would wait until its lease expires.
      failure = JobFailedException.unwrap(e);
    }
    whenDone.run();
    LeaseReport report = state.end(failure, suspension);
    ended(job, state, report);
    if (state.isTimedOut()) {
      BackgroundLog.log(Level.WARNING, "The handler exceeded its work_timeout in " + job);
    }
    if (failure != null && !report.isFailure()) {
      BackgroundLog.log(
          Level.WARNING,
          "The handler was stopped after it had committed its work in " + job,
          failure);
    } else if (failure != null) {
      boolean isExpected =
          state.stopReason() != null
              || (failure instanceof JobFailedException e
                  && (!e.isPermanent() || e.isOnlyMessage()));
      BackgroundLog.log(
          isExpected ? Level.DEBUG : Level.WARNING, "The handler failed in " + job, failure);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // If the pool closes first, the lease expires.
  private synchronized void ended(JobContext job, LeaseState state, LeaseReport report) {
    running.remove(state);
    executions.remove(job.executionId(), state);
    if (report.isRateLimit() && !state.isReportedEarly()) {
      rateLimited.add(state);
      rateLimits.incrementAndGet();
    }
    updateCapacity(state, abandoned.remove(state, job.jobId()));
    Runnable send =
        () ->
            reports.add(
                report,
                job,
                () -> {
                  held.remove(state);
                  rateLimited.remove(state);
                });
    if (report.isFailure() && state.isExpiring() && !timer.isShutdown()) {
      timer.schedule(send, EXPIRY_WAIT_MS, TimeUnit.MILLISECONDS);
    } else if (!state.isReportedEarly()) {
      send.run();
    }
  }

  private void enforceTimeouts() {
    running.forEach((state, job) -> {
      boolean isOverdue = state.abandonIfOverdue();
      LeaseReport early = state.takeEarlyReport();
      if (early != null) {
        if (early.isSuspension()) {
          // The next try may overlap with the one that hangs.
          executions.remove(job.executionId(), state);
        }
        reports.add(early, job, () -> held.remove(state));
      }
      LeaseReport hang = state.takeHangReport();
      if (hang != null) {
        reports.add(hang, job, () -> {});
      }
      if (isOverdue) {
        abandon(job, state);
      }
    });
  }

  private synchronized void abandon(JobContext job, LeaseState state) {
    if (!running.containsKey(state)) {
      return;
    }
    StopReason reason = job.stopReason().orElseThrow();
    boolean freesSlot =
        abandoned.add(
            state,
            new AbandonedHandler(
                job.jobId(),
                job.handler(),
                job.executionId(),
                job.attempt(),
                reason,
                Instant.now()));
    BackgroundLog.log(
        freesSlot ? Level.WARNING : Level.ERROR,
        "The handler in %s ignored its stop signal (%s) and was abandoned%s"
            .formatted(
                job,
                job.isTimedOut() ? "work_timeout" : EnumNames.of(reason),
                freesSlot ? "" : ". Too many are abandoned to free its slot; restart the process"),
        state.stack("The handler's current stack"));
    updateCapacity(state, freesSlot);
  }

  private synchronized void updateCapacity(LeaseState state, boolean freesSlot) {
    Runnable whenLeft = onLeave.remove(state);
    if (whenLeft != null) {
      whenLeft.run();
    }
    threads.setCorePoolSize(
        (int) Math.min(Integer.MAX_VALUE, (long) concurrency + abandoned.count()));
    if (freesSlot) {
      freeSlot.run();
    }
    notifyAll();
  }

  /** Gives back a lease whose handler has not started. This costs the job no attempt. */
  void release(JsonObject lease) {
    decline(lease, LeaseReport.release(lease.string("token").orElseThrow()));
  }

  /** Releases held leases in one request. The lock keeps them behind the report of a rate limit. */
  synchronized void releaseHeld(Collection<JsonObject> leases) {
    unansweredReleases.addAndGet(leases.size());
    reports.together(() -> {
      for (JsonObject lease : leases) {
        reports.add(
            LeaseReport.release(lease.string("token").orElseThrow()),
            lease.string("execution_id").orElse(""),
            unansweredReleases::decrementAndGet);
      }
    });
  }

  /** Lets outcomes wait briefly for others until this {@link System#nanoTime}, or until a flush. */
  void delayOutcomes(long deadline) {
    reports.delayUntil(deadline);
  }

  /** Ends that wait. The lock includes the outcome of a handler that has just freed its slot. */
  synchronized void flushOutcomes() {
    reports.flush();
  }

  /** Sends the report for a lease whose handler has not started. */
  void decline(JsonObject lease, LeaseReport report) {
    reports.add(report, lease.string("execution_id").orElse(""), () -> {});
  }

  AbandonedHandlers abandoned() {
    return abandoned;
  }

  /** Returns whether the handler of this lease is running, or its outcome is being reported. */
  boolean holds(String token) {
    return held.stream().anyMatch(each -> each.token().equals(token));
  }

  int running() {
    return running.size();
  }

  /** Returns whether no more work should be fetched until some reports have been answered. */
  boolean isBackedUp() {
    return isReportingRateLimit() || unansweredReleases.get() > 0 || reports.isFull();
  }

  int unansweredReports() {
    return reports.unanswered();
  }

  /** Returns how many handlers have reported a rate limit so far. */
  long rateLimits() {
    return rateLimits.get();
  }

  /** Returns whether a handler has hit a rate limit that the server doesn't enforce yet. */
  boolean isReportingRateLimit() {
    return !rateLimited.isEmpty();
  }

  /**
   * Waits until each handler has ended or is abandoned, and stops those that outlast the timeout.
   */
  synchronized void drain(Duration timeout) throws InterruptedException {
    threads.shutdown();
    long start = System.nanoTime();
    long limit = TimeUnit.NANOSECONDS.convert(timeout);
    try {
      while (isBusy() && System.nanoTime() - start < limit) {
        wait(TICK_MS);
      }
    } finally {
      running.keySet().forEach(each -> each.stop(StopReason.SHUTDOWN));
    }
    while (isBusy()) {
      wait(TICK_MS);
    }
  }

  private boolean isBusy() {
    return running.size() > abandoned.count() && !timer.isShutdown();
  }

  /** Sends the remaining reports and stops the background threads. */
  void close() {
    synchronized (this) {
      timer.shutdownNow();
    }
    try {
      reports.close();
      BackgroundLog.flush();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    heartbeats.close();
  }
}
