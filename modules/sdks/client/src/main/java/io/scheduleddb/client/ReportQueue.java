package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Sends the final reports of handlers from its own thread. Reports that arrive during one request
 * form the next batch, and each is resent until a node has answered it.
 */
final class ReportQueue {
  /** No new work starts while this many reports are unanswered, which bounds the queue. */
  private static final int MAX_BACKLOG = 2 * ReportSender.MAX_REPORTS;

  private static final long RETRY_PAUSE_MS = 250;

  /**
   * How long a report waits for those of the handlers that are still running. Short handlers end
   * almost together, and the first report would otherwise cost a request and a log entry of its
   * own.
   */
  private static final long LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /**
   * How long a report waits for others while leases are held. A crash repeats the jobs that have
   * finished in this time.
   */
  private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final ReportSender sender;
  private final BooleanSupplier expectsMore;
  private final Duration timeLimit;
  private final Thread thread = new Thread(this::run, "scheduled-db-reports");
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private int unanswered;

  /** The {@link System#nanoTime} until which a new batch waits for more reports. */
  private long delayedUntil = System.nanoTime();

  /** The same for the waiting batch, which a later delay doesn't extend. */
  private long sendAt = delayedUntil;

  /**
   * A report that waits to be sent.
   *
   * @param execution names the execution in log messages
   * @param whenAnswered runs when a node has accepted or rejected the report
   */
  private record Entry(LeaseReport report, Object execution, Runnable whenAnswered) {}

  /**
   * Creates the queue.
   *
   * @param expectsMore returns whether a handler is running
   */
  ReportQueue(Requests requests, BooleanSupplier expectsMore) {
    this.expectsMore = expectsMore;
    sender = new ReportSender(requests, new ConnectionStatus("Reporting outcomes"));
    timeLimit = requests.timeLimit();
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  synchronized void add(LeaseReport report, Object execution, Runnable whenAnswered) {
    if (waiting.isEmpty()) {
      long now = System.nanoTime();
      sendAt = now + Math.min(MAX_DELAY_NANOS, delayedUntil - now);
    }
    waiting.add(new Entry(report, execution, whenAnswered));
    unanswered++;
    if (report.isRateLimit() || report.isRelease()) {
      flush();
    } else if (waiting.size() == 1 || (!expectsMore.getAsBoolean() && !isDelayed())) {
      notifyAll();
    }
  }

  /** Puts the reports that an action adds into one batch. */
  synchronized void together(Runnable action) {
    action.run();
  }

  synchronized void delayUntil(long deadline) {
    delayedUntil = deadline;
  }

  /** Ends a delay. */
  synchronized void flush() {
    delayedUntil = System.nanoTime();
    sendAt = delayedUntil;
    notifyAll();
  }

  private boolean isDelayed() {
    return sendAt - System.nanoTime() > 0;
  }

  synchronized int unanswered() {
    return unanswered;
  }

  synchronized boolean isFull() {
    return unanswered >= MAX_BACKLOG;
  }

  /** Waits up to the client's time limit for the remaining reports, and stops the thread. */
  synchronized void close() throws InterruptedException {
    flush();
    try {
      long deadline = System.nanoTime() + timeLimit.toNanos();
      while (unanswered > 0 && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } finally {
      thread.interrupt();
      if (unanswered > 0) {
        BackgroundLog.log(
            Level.WARNING, unanswered + " outcomes were not reported; their leases will expire");
      }
    }
  }

  private void run() {
    try {
      while (true) {
        if (!send(take())) {
          Thread.sleep(RETRY_PAUSE_MS);
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized List<Entry> take() throws InterruptedException {
    while (waiting.isEmpty()) {
      wait();
    }
    while (isDelayed()) {
      TimeUnit.NANOSECONDS.timedWait(this, sendAt - System.nanoTime());
    }
    long deadline = System.nanoTime() + LINGER_NANOS;
    while (expectsMore.getAsBoolean() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    List<Entry> entries = new ArrayList<>(waiting);
    waiting.clear();
    return entries;
  }

  /** Sends reports and returns whether all were answered. */
  private boolean send(List<Entry> entries) {
    List<JsonObject> results = sender.send(entries.stream().map(Entry::report).toList(), timeLimit);
    List<Entry> again = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (ReportSender.isRetryable(results.get(i))) {
        again.add(entries.get(i));
      } else {
        entries.get(i).whenAnswered.run();
        warnIfNotKept(entries.get(i), results.get(i));
      }
    }
    synchronized (this) {
      waiting.addAll(again);
      unanswered -= entries.size() - again.size();
      notifyAll();
    }
    return again.isEmpty();
  }

  private static void warnIfNotKept(Entry entry, JsonObject result) {
    Object execution = entry.execution;
    if (ReportSender.status(result) != 200) {
      // An attempt whose lease has ended has already failed, so nothing is lost. A repeated
      // suspension is rejected once the execution has resumed.
      boolean isExpected =
          (entry.report.isFailure() || entry.report.isSuspension())
              && ReportSender.isLeaseLost(result);
      BackgroundLog.log(
          isExpected ? Level.DEBUG : Level.WARNING,
          "The outcome of " + execution + " was not recorded: " + ReportSender.problem(result));
    } else if (Boolean.TRUE.equals(result.value("result_truncated"))) {
      BackgroundLog.log(
          Level.WARNING,
          "The result of "
              + execution
              + " was too large and has been truncated; callers and dependent jobs can't read it");
    }
  }
}
