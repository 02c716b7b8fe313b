package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.delegation.CallDelegation;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.DeliveryPauseWatch;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.leader.LeaderTask;
import io.scheduleddb.scheduler.leader.SlotGranter;
import io.scheduleddb.scheduler.leader.TakeoverDelay;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Delivers due executions while this node is the leader.
///
/// One thread calls [#step] whenever the inbox has a message, and no later than the time that the
/// previous step returned. A step handles messages, requests grants and starts due calls. It never
/// waits for the log or for a receiver.

public final class Dispatcher {
  /// The longest time between two steps, in case the system clock is changed.
  public static final Duration IDLE = Duration.ofSeconds(1);

  /// What this node does in the current epoch.
  private enum Role {
    FOLLOWER,
    /// It waits until earlier leaders can't start calls anymore.
    TAKING_OVER,
    /// It is still taking over, but already does the work that needs no call.
    PREVIEWING,
    DELIVERING,
    /// It is shutting down, and has asked the log to relinquish its grants.
    RELINQUISHING
  }

  /// How far this node's shutdown has progressed. It outlasts a change of the role.
  private enum Shutdown {
    NONE,
    /// No call starts, and the grants are kept until all calls are settled.
    DRAINING,
    /// No call starts, and the grants are relinquished even if calls are in flight.
    HANDING_OVER
  }

  private final LeaderContext context;
  private final CommandSender commandSender;
  private final InFlightCalls calls;
  private final TakeoverDelay takeover;
  private final SlotGranter granter;
  private final DueEntryProcessor processor;
  private final List<LeaderTask> tasks;
  private final DeliveryPauseWatch deliveryPause;
  private final FailureReporter failures;
  private final CallDelegation delegation;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private Role role = Role.FOLLOWER;
  private Shutdown shutdown = Shutdown.NONE;
  private Instant next = Instant.MAX;
  private volatile boolean settled = true;
  private volatile Telemetry.Vitals vitals;
  private volatile @Nullable Instant stepStartedAt;

  /// @param tasks the tasks in the order in which they run, including `processor`
  public Dispatcher(
      LeaderContext context,
      SlotGranter granter,
      DueEntryProcessor processor,
      List<LeaderTask> tasks,
      DeliveryPauseWatch deliveryPause,
      FailureReporter failures,
      CallDelegation delegation) {
    this.context = context;
    this.commandSender = context.commandSender();
    this.calls = context.jobLocks().calls();
    this.takeover = new TakeoverDelay(context.options());
    this.granter = granter;
    this.processor = processor;
    this.tasks = tasks;
    this.deliveryPause = deliveryPause;
    this.failures = failures;
    this.delegation = delegation;
    this.vitals = currentVitals();
  }

  /// Does the work that is due at `clock`. Returns when to call again if no message arrives first.
  public Instant step(Instant clock) {
    stepStartedAt = clock;
    // Stored times are whole milliseconds, so truncating doesn't change which entries are due.
    Instant now = clock.truncatedTo(ChronoUnit.MILLIS);
    Inbox inbox = context.inbox();
    for (Inbox.Message message = inbox.poll(); message != null; message = inbox.poll()) {
      receive(message, now);
    }
    Instant wake = now.plus(IDLE);
    next = Instant.MAX;
    if (isLeading()) {
      wake = earlier(wake, commandSender.sendAgain(now));
    }
    if (isLeading() && shutdown == Shutdown.NONE) {
      wake = earlier(wake, deliver(now));
    }
    wake = earlier(wake, delegation.step(now));
    failures.step(now);
    finishStop();
    settled = calls.isEmpty();
    vitals = currentVitals();
    stepStartedAt = null;
    return wake;
  }

  private Telemetry.Vitals currentVitals() {
    return new Telemetry.Vitals(
        processor.inFlight(),
        context.options().maxInFlight(),
        processor.buffered(),
        granter.slots(),
        oldestDue(),
        delegation.forLeader(),
        context.searches().size(),
        null);
  }

  /// Returns the start time of the oldest entry that is ready, or null if there is none. Also
  /// returns null if that entry was delayed by a delivery pause, so that it isn't reported as late.
  private @Nullable Instant oldestDue() {
    Instant first = processor.firstReady();
    return first == null || deliveryPause.state().heldBack(first) ? null : first;
  }

  /// Returns the time of the next user-visible action as of the last step, or [Instant#MAX] if none
  /// is known. It covers only entries that have been read, and ignores periodic work such as
  /// granting slots. Dispatcher thread only.
  public Instant next() {
    return next;
  }

  /// See [LeaderTask#allowJump].
  public Instant allowJump(Instant now, Instant target) {
    Instant stop = target;
    for (LeaderTask task : tasks) {
      stop = task.allowJump(now, stop);
    }
    return stop;
  }

  private @Nullable Instant deliver(Instant now) {
    boolean paused = deliveryPause.isPaused();
    if (role != Role.DELIVERING) {
      if (!takeover.isOver(now)) {
        return earlier(takeover.next(now), preview(paused, now));
      }
      if (role == Role.PREVIEWING) {
        granter.endPreview();
        processor.forgetEntries();
      }
      role = Role.DELIVERING;
      begin(now);
      if (paused) {
        granter.takeOver();
      }
    }
    Instant wake = Instant.MAX;
    // No slot is granted during a pause, so a failover can't make the due entries uncertain.
    if (!paused) {
      takeover.calling(now);
      wake = granter.step(now);
    }
    return earlier(wake, stepTasks(paused, task -> task.step(now)));
  }

  /// Does the work that needs no grant, and returns when to call again.
  private @Nullable Instant preview(boolean paused, Instant now) {
    if (role == Role.TAKING_OVER) {
      role = Role.PREVIEWING;
      granter.preview();
      begin(now);
    }
    // After a restart, the format is known once the commands that `begin` sends are applied.
    if (!context.fence().log().knowsFormat()) {
      return null;
    }
    Instant wake = paused ? Instant.MAX : granter.step(now);
    return earlier(wake, stepTasks(paused, task -> task.stepDuringTakeover(now)));
  }

  private Instant stepTasks(boolean paused, Function<LeaderTask, @Nullable Instant> step) {
    Instant wake = Instant.MAX;
    for (LeaderTask task : tasks) {
      Instant again = !paused || task.runsWhilePaused() ? step.apply(task) : null;
      wake = earlier(wake, again);
      next = task.isPeriodic() ? next : earlier(next, again);
    }
    return wake;
  }

  /// Starts working through the entries in the store, after a failover or a delivery pause.
  private void begin(Instant now) {
    granter.begin(now);
    tasks.forEach(task -> task.begin(now));
  }

  private boolean isLeading() {
    return role != Role.FOLLOWER;
  }

  private boolean hasOpenSlots() {
    return role == Role.PREVIEWING || role == Role.DELIVERING;
  }

  private void receive(Inbox.Message message, Instant now) {
    switch (message) {
      case Inbox.Message.ForEntries event -> processor.handle(event, now);
      case Inbox.Message.Added added -> added(added, now);
      case Inbox.Message.ForTasks event -> tasks.forEach(task -> task.receive(event, now));
      case Inbox.Message.Leading leads -> lead(leads, now);
      case Inbox.Message.Following _ -> becomeFollower();
      case Inbox.Message.Granted(Grant grant) -> granter.granted(grant);
      case Inbox.Message.AbortCall(var entry, String reason) -> calls.abort(entry, reason);
      case Inbox.Message.PausedFor(JobId job, String reason) -> paused(job, reason, now);
      case Inbox.Message.LeaseFailed(var job, var entry, var attempt, var verdict) -> {
        if (isLeading()) {
          failures.ended(job, entry, attempt, verdict, now);
        }
      }
      case Inbox.Message.DeliveryStateChanged _ -> deliveryStateChanged(now);
      case Inbox.Message.Unsent(var command, long sentIn) -> unsent(command, sentIn, now);
      case Inbox.Message.Broken(var command, Throwable failure) ->
          throw new IllegalStateException(
              "cannot append the command to the log: " + command, failure);
      case Inbox.Message.GrantsRelinquished _ -> stopped.complete(null);
      case Inbox.Message.Stop _ -> stop();
      case Inbox.Message.GiveBack _ -> {
        stop();
        shutdown = Shutdown.HANDING_OVER;
      }
    }
  }

  private void lead(Inbox.Message.Leading leads, Instant now) {
    becomeFollower();
    role = Role.TAKING_OVER;
    commandSender.begin(leads.term());
    delegation.lead(leads.term());
    granter.lead(leads.term());
    tasks.forEach(task -> task.lead(leads, now));
    deliveryPause.lead(now);
    takeover.begin(leads.term(), granter.grants(), delegation.stillStarting(), now);
  }

  private void deliveryStateChanged(Instant now) {
    if (isLeading() && deliveryPause.refresh(now) && hasOpenSlots()) {
      begin(now);
    }
  }

  private void becomeFollower() {
    role = Role.FOLLOWER;
    delegation.becomeFollower();
    commandSender.forget();
    granter.becomeFollower();
    processor.clear();
  }

  private void added(Inbox.Message.Added added, Instant now) {
    // Entries that are added before granting begins are read from the store once granting begins.
    if (!hasOpenSlots() || shutdown != Shutdown.NONE) {
      return;
    }
    if (!deliveryPause.isPaused()) {
      granter.added(added.entry().slot(), now);
    }
    if (granter.hasPassed(added.entry()) || isReadAhead(added)) {
      processor.take(added.entry(), added.job());
    }
  }

  private boolean isReadAhead(Inbox.Message.Added added) {
    return granter.isAhead(added.entry())
        && added.job() != null
        && DispatchEntries.mayOvertake(added.job());
  }

  /// Writes a log message for a paused job. Every node applies the pause, but only the leader
  /// reports it.
  private void paused(JobId job, @Nullable String reason, Instant now) {
    if (isLeading()) {
      failures.paused(job, reason, now);
    }
  }

  private void unsent(Command command, long sentIn, Instant now) {
    if (isLeading()) {
      commandSender.unsent(command, sentIn, now);
    }
  }

  private void stop() {
    if (shutdown == Shutdown.NONE) {
      shutdown = Shutdown.DRAINING;
      delegation.stop();
      commandSender.stopGranting();
    }
  }

  /// Relinquishes the grants once the last call is settled or the grace period has ended, so that
  /// the next leader has to treat as few entries as possible as uncertain. A follower has no
  /// grants, but waits until it has reported its delegated calls to the leader.
  private void finishStop() {
    if (shutdown == Shutdown.NONE || role == Role.RELINQUISHING) {
      return;
    }
    if (!isLeading()) {
      if (delegation.isDone()) {
        stopped.complete(null);
      }
    } else if ((shutdown == Shutdown.HANDING_OVER && !delegation.isStarting()) || calls.isEmpty()) {
      role = Role.RELINQUISHING;
      commandSender.send(new SlotCommand.RelinquishGrants(granter.epoch(), calls.bySlot()));
    }
  }

  /// Returns a future that completes when nothing is left to record after [Inbox.Message.Stop].
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  /// Returns whether the log had settled every call at the end of the last step. Thread-safe.
  public boolean isSettled() {
    return settled;
  }

  public Telemetry.Vitals vitals() {
    return vitals.inStepSince(stepStartedAt);
  }

  private static Instant earlier(Instant one, @Nullable Instant other) {
    return other != null && other.isBefore(one) ? other : one;
  }
}
