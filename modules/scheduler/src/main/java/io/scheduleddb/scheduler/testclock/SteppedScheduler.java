package io.scheduleddb.scheduler.testclock;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.service.TestClock.Move;
import io.scheduleddb.api.service.TestClock.Moved;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.TemporaryStores;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Simulator;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.policy.ExecutionTimes;
import io.scheduleddb.scheduler.simulation.JobSimulator;
import io.scheduleddb.scheduler.simulation.SingleNodeLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Runs a real [Scheduler] with a manually advanced clock, for users' tests. Its log is in memory,
/// so there is no cluster.
///
/// # Advancing the clock
///
/// The clock jumps from one due instant to the next, and stays at each until all due calls are
/// delivered and recorded. Calls are therefore made in order, no matter how long receivers take,
/// and requests that a receiver makes during a call take effect before time advances. While the
/// clock isn't being advanced, a job that is due now is delivered immediately.
///
/// # The internal clock
///
/// Queued and triggered attempts get a start time that is a millisecond or more after their due
/// time, so that no two entries have the same sort key. But a user who advances the clock exactly
/// to the due time expects those attempts to run. The scheduler therefore uses an internal clock,
/// which advances up to [#AHEAD] beyond the visible clock to start such attempts.
///
/// All work happens in [#work], on one thread. Requests may come from any thread.
public final class SteppedScheduler implements InstantSource, AutoCloseable {
  private static final Duration AHEAD = Duration.ofSeconds(1);

  private final JobStore store;
  private final Slots slots;
  private final SingleNodeLog log;
  private final TimedCallSender calls;
  private final AwaitedWorkers workers;
  private final BiFunction<JobId, Instant, Instant> firstFreeTime;
  private final StateMachine node;
  private final Scheduler.Running scheduler;
  private final Runnable wake;
  private volatile Instant visible;
  private volatile Instant now;
  private volatile boolean closed;
  private @Nullable ClockMove move;
  private boolean hasLeaseDeadline;

  /// The earliest stored attempt that starts after `now`, or null if there is none.
  private @Nullable DueJob nextAttempt;

  /// The dependencies of a scheduler.
  ///
  /// @param store an empty store
  /// @param self this node
  /// @param temporaryStores provides the stores for simulations; null disables them
  public record Parts(
      SchedulerOptions options,
      JobStore store,
      Telemetry.Deliveries telemetry,
      CallSender callSender,
      SecretCipher cipher,
      Peer self,
      @Nullable TemporaryStores temporaryStores) {}

  /// Creates a scheduler.
  ///
  /// @param start the initial time, in whole milliseconds
  /// @param wake signals that there is [#work]; it may run on any thread and must not block
  public SteppedScheduler(Parts parts, Instant start, Runnable wake) {
    this.store = parts.store;
    this.slots = parts.options.slots();
    this.wake = wake;
    this.visible = start;
    this.now = start;
    this.log = new SingleNodeLog(() -> now, parts.self, wake);
    this.calls = new TimedCallSender(parts.callSender, () -> now, wake);
    // A fixed seed makes test failures reproducible.
    Random random = new Random(1);
    Simulator simulator =
        parts.temporaryStores == null
            ? null
            : new JobSimulator(parts.options, parts.temporaryStores, store.reader(), this);
    Scheduler created =
        new Scheduler(parts.options, store, parts.telemetry, this, random, simulator);
    this.workers = new AwaitedWorkers(store.reader().leases(), wake);
    created.decorateLeases(workers::watching);
    this.firstFreeTime = created::firstFreeTime;
    this.node = created.stateMachine();
    this.scheduler =
        created.connect(log, calls, () -> null, Tracing.NONE, parts.cipher, CallExchange.NONE);
    scheduler.onWork(wake);
    log.elect(node);
  }

  /// Returns the time that users see.
  @Override
  public Instant instant() {
    return visible;
  }

  /// Returns the user-facing services.
  public Services services() {
    return scheduler.services();
  }

  public Replicator log() {
    return log;
  }

  /// See [io.scheduleddb.api.service.TestClock#callsTake].
  public void callsTake(String url, Duration duration) {
    calls.take(url, duration);
  }

  /// Makes the clock wait for workers as it does for calls; see [AwaitedWorkers]. These waits time
  /// out by `realTime`, so [#work] must be called regularly while [#isMoving] is true.
  public void awaitWorkers(InstantSource realTime) {
    workers.start(realTime);
  }

  /// Returns whether the clock is being advanced.
  public synchronized boolean isMoving() {
    return move != null;
  }

  /// Makes [#work] advance the clock. The future completes when the clock reaches its target.
  ///
  /// @throws ProblemException if the move is invalid, or another one is in progress
  public CompletableFuture<Moved> move(Move wanted) {
    CompletableFuture<Moved> end = begin(wanted);
    wake.run();
    return end;
  }

  private synchronized CompletableFuture<Moved> begin(Move wanted) {
    if (move != null) {
      throw move.busy();
    }
    move = new ClockMove(wanted, visible, calls.count() + workers.count());
    return move.end();
  }

  /// Does all work that is possible at the current instant and, during a move, up to the clock's
  /// target. Returns as soon as further progress depends on a receiver's response or a new request.
  public void work() {
    while (!closed && settle()) {
      if (!isMoving() || workers.isBusy(services().leases())) {
        return;
      }
      boolean hadDeadline = hasLeaseDeadline;
      hasLeaseDeadline = storeHasLeaseDeadline();
      if (workers.takeEnded() || (hadDeadline && !hasLeaseDeadline)) {
        // Otherwise the clock would stop many times on its way to a deadline that no longer exists.
        scheduler.refreshLeaseDeadline(now);
        continue;
      }
      ClockMove activeMove = activeMove();
      if (activeMove == null) {
        return;
      }
      Instant due = next();
      Instant wanted = activeMove.stop(due);
      Instant next =
          activeMove.isOutage() || !wanted.isAfter(now) ? wanted : scheduler.allowJump(now, wanted);
      if (next.isBefore(wanted) && !next.isAfter(now)) {
        continue;
      }
      // The stops at which the lease timer only watches a deadline are bounded by the leases.
      if (!hasLeaseDeadline || (nextAttempt != null && !nextAttempt.entry().at().isAfter(due))) {
        activeMove.countStop();
      }
      now = next.isAfter(now) ? next : now;
      visible = next;
    }
  }

  private boolean storeHasLeaseDeadline() {
    return !store.reader().leases().expiring(1).isEmpty()
        || !store.reader().leases().ticketDeadlines(1).isEmpty()
        || !store.reader().leases().waitDeadlines(1).isEmpty();
  }

  /// Returns the move in progress, or null if there is none or it has just ended.
  private synchronized @Nullable ClockMove activeMove() {
    if (move != null && move.isOver(visible, calls.count() + workers.count())) {
      move = null;
    }
    return move;
  }

  /// Does all work at this instant; returns false if calls are still in flight.
  private boolean settle() {
    while (true) {
      // Read `isBusy` before the step. If no call is in flight at this point, the step is certain
      // to see the results of all calls.
      boolean busy = calls.isBusy();
      long before = calls.actions();
      boolean responded = calls.respond();
      Instant wake = scheduler.step(now);
      boolean worked = log.work(node) || responded || !wake.isAfter(now);
      if (!worked && !busy && calls.actions() == before && !advanceInternalClock()) {
        return true;
      }
      if (!worked && calls.isBusy()) {
        return false;
      }
    }
  }

  /// Advances the internal clock to the start time of the next attempt, if that attempt is already
  /// due according to the visible clock. Returns whether the clock was advanced.
  private boolean advanceInternalClock() {
    nextAttempt = upcomingEntries();
    DueJob next = nextAttempt;
    if (next == null || next.entry().at().isAfter(visible.plus(AHEAD)) || !isDue(next)) {
      return false;
    }
    now = next.entry().at();
    return true;
  }

  private boolean isDue(DueJob next) {
    SlotEntry entry = next.entry();
    boolean scheduled = entry.cause().origin() == SlotEntry.Origin.SCHEDULED;
    return entry.isFirst()
        && (!scheduled || (wasRequestedByNow(next) && next.job().spec().jitter() == null));
  }

  /// Includes an execution that is later only because its job had used the milliseconds before it.
  private boolean wasRequestedByNow(DueJob next) {
    Instant due = next.entry().due();
    return !due.isAfter(visible)
        || (!next.job().spec().schedule().recurring()
            && due.isBefore(
                ExecutionTimes.firstFree(
                    store.reader(), next.job(), firstFreeTime.apply(next.job().id(), visible))));
  }

  private @Nullable DueJob upcomingEntries() {
    SlotEntry last =
        new SlotEntry(slots.of(now), now, Long.MAX_VALUE, PARKED.encoded(), Integer.MAX_VALUE);
    List<DueJob> nextAttempt = store.reader().upcomingEntries(last, 1, 1);
    return nextAttempt.isEmpty() ? null : nextAttempt.getFirst();
  }

  /// Returns the next instant that has work.
  private Instant next() {
    Instant due = nextAttempt == null ? ClockMove.LATEST : nextAttempt.entry().at();
    Instant next = earlier(due, earlier(scheduler.next(), calls.next()));
    return next.isAfter(now) ? next : now.plusMillis(1);
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /// Refuses further requests and ends the calls. [#work] returns shortly afterward.
  @Override
  public void close() {
    closed = true;
    log.close();
    synchronized (this) {
      if (move != null) {
        move.fail(new ProblemException(Problem.Kind.UNAVAILABLE, "this node has stopped"));
      }
    }
    calls.close();
  }
}
