package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.OccurrenceCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.leader.CalendarRescheduler;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.DeliveryPauseWatch;
import io.scheduleddb.scheduler.leader.LeaderTasks;
import io.scheduleddb.scheduler.leader.NoticeSender;
import io.scheduleddb.scheduler.leader.PauseTimer;
import io.scheduleddb.scheduler.leader.QueueReleaser;
import io.scheduleddb.scheduler.leader.SlotGranter;
import io.scheduleddb.scheduler.leader.TakeoverDelay;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.sharing.CallSharing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Delivers due occurrences while this node is the leader.
///
/// One thread calls [#step] whenever the inbox has a message, and no later than the time that the
/// previous step returned. A step handles messages, requests grants and starts due calls. It never
/// waits for the log or for a receiver.
public final class Dispatcher {
  private static final Duration PURGE_EVERY = Duration.ofMinutes(1);
  private static final int PURGE_LIMIT = 1_000;

  /// Records the version of this node's time zone data. The log rejects this command until all
  /// members support it, so the leader sends it periodically.
  private static final Command ZONE_DATA = new CalendarCommand.NoteZoneData(ZoneData.VERSION);

  /// How long an idempotency key is honored.
  private static final Duration KEY_RETENTION = Duration.ofHours(24);

  /// The longest time between two steps, in case the system clock is changed.
  public static final Duration IDLE = Duration.ofSeconds(1);

  private final SchedulerOptions options;
  private final Inbox inbox;
  private final CommandSender commandSender;
  private final AttemptEvaluator evaluator;
  private final TakeoverDelay takeover;
  private final SlotGranter granter;
  private final DueEntryProcessor processor;
  private final CalendarRescheduler rescheduler;
  private final QueueReleaser queues;
  private final PauseTimer pauseEnds;
  private final NoticeSender notices;
  private final DeliveryPauseWatch deliveryPause;
  private final CallSharing sharing;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean leading;
  private boolean granting;
  private boolean stopping;
  private boolean releasingGrants;
  private boolean releasing;
  private final FailureReporter failures = new FailureReporter();
  private Instant purgeAt = Instant.MIN;
  private long purgedRows;
  private Instant next = Instant.MAX;
  private volatile boolean settled = true;
  private volatile Telemetry.Vitals vitals;
  private volatile @Nullable Instant stepStartedAt;

  public Dispatcher(
      SchedulerOptions options,
      Inbox inbox,
      CommandSender commandSender,
      LeaderTasks tasks,
      SlotGranter granter,
      DueEntryProcessor processor,
      AttemptEvaluator evaluator,
      CallSharing sharing) {
    this.options = options;
    this.sharing = sharing;
    this.inbox = inbox;
    this.commandSender = commandSender;
    this.granter = granter;
    this.processor = processor;
    this.evaluator = evaluator;
    this.takeover = new TakeoverDelay(options);
    this.rescheduler = tasks.rescheduler();
    this.queues = tasks.queues();
    this.pauseEnds = tasks.pauseEnds();
    this.notices = tasks.notices();
    this.deliveryPause = tasks.deliveryPause();
    this.vitals = currentVitals();
  }

  /// Does the work that is due at `clock`. Returns when to call again if no message arrives first.
  public Instant step(Instant clock) {
    stepStartedAt = clock;
    // Stored times are whole milliseconds, so truncating doesn't change which entries are due.
    Instant now = clock.truncatedTo(ChronoUnit.MILLIS);
    for (Inbox.Message message = inbox.poll(); message != null; message = inbox.poll()) {
      receive(message, now);
    }
    Instant wake = now.plus(IDLE);
    next = Instant.MAX;
    if (leading) {
      wake = earlier(wake, commandSender.sendAgain(now));
    }
    if (leading && !stopping) {
      wake = earlier(wake, deliver(now));
    }
    wake = earlier(wake, sharing.step(now));
    failures.step(now);
    finishStop();
    settled = processor.calls().allSettled();
    vitals = currentVitals();
    stepStartedAt = null;
    return wake;
  }

  private Telemetry.Vitals currentVitals() {
    return new Telemetry.Vitals(
        processor.inFlight(),
        options.maxInFlight(),
        processor.buffered(),
        granter.slots(),
        oldestDue(),
        sharing.forLeader(),
        processor.searches(),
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

  private @Nullable Instant deliver(Instant now) {
    if (!granting) {
      if (!takeover.isOver(now)) {
        return takeover.next(now);
      }
      granting = true;
      begin(now);
      if (deliveryPause.isPaused()) {
        granter.takeOver();
      }
      commandSender.sendOnce(ZONE_DATA);
      notices.replicateDefaults();
    }
    if (deliveryPause.isPaused()) {
      return whilePaused(now);
    }
    takeover.calling(now);
    Instant slots = granter.step(now);
    next =
        earlier(
            next,
            queues.step(
                now, () -> processor.hasDue(QueueReleaser.MAX_WAITING, now), processor.inFlight()));
    next = earlier(next, pauseEnds.step(now));
    next = earlier(next, notices.step(now));
    next = earlier(next, processor.start(now, granter.epoch()));
    next = earlier(next, rescheduler.step(now));
    return earlier(earlier(slots, next), purge(now));
  }

  /// Starts working through the entries in the store, after a failover or a delivery pause.
  private void begin(Instant now) {
    granter.begin(now);
    queues.begin(now);
    processor.begin(now);
  }

  /// Does the work that continues during a delivery pause. No new slot is granted, so a failover
  /// can't make the entries that become due uncertain.
  private Instant whilePaused(Instant now) {
    next = earlier(next, pauseEnds.step(now));
    next = earlier(next, notices.step(now));
    return earlier(next, purge(now));
  }

  private void deliveryStateChanged(Instant now) {
    if (leading && deliveryPause.refresh(now) && granting) {
      begin(now);
    }
  }

  private void receive(Inbox.Message message, Instant now) {
    switch (message) {
      case Inbox.Message.Leading leads -> lead(leads, now);
      case Inbox.Message.Following _ -> becomeFollower();
      case Inbox.Message.Granted(Grant grant) -> granter.granted(grant);
      case Inbox.Message.Added added -> added(added, now);
      case Inbox.Message.Removed(SlotEntry entry) -> processor.settled(entry);
      case Inbox.Message.Changed(SlotEntry entry) -> processor.changed(entry);
      case Inbox.Message.Settled(Command command) -> processor.released(command);
      case Inbox.Message.Decided(SlotEntry entry) -> processor.decided(entry);
      case Inbox.Message.Paused(Instant until) -> pauseEnds.paused(until);
      case Inbox.Message.PausedFor(JobId job, String reason) -> paused(job, reason, now);
      case Inbox.Message.DeliveryStateChanged _ -> deliveryStateChanged(now);
      case Inbox.Message.NoticesWait _ -> notices.requestScan();
      case Inbox.Message.Unsent(Command command, long sentIn) -> unsent(command, sentIn, now);
      case Inbox.Message.Broken(Command command, Throwable failure) ->
          throw new IllegalStateException(
              "cannot append the command to the log: " + command, failure);
      case Inbox.Message.Purged(int rows, boolean all) -> purged(rows, all, now);
      case Inbox.Message.NamespacesChanged _ -> processor.namespacesChanged();
      case Inbox.Message.CalendarsChanged _, Inbox.Message.JobsBehind _ ->
          rescheduler.requestScan();
      case Inbox.Message.Rescheduled(Command command, Reply reply) ->
          rescheduler.replied(command, reply);
      case Inbox.Message.Advanced(long job, Instant due) -> processor.calls().advanced(job, due);
      case Inbox.Message.Waiting(String queue, Instant at) -> queues.waiting(queue, at);
      case Inbox.Message.Ended call -> ended(call, now);
      case Inbox.Message.Sent(InFlightAttempt flight, Instant at) -> processor.sent(flight, at);
      case Inbox.Message.Withheld(InFlightAttempt flight) -> withheld(flight);
      case Inbox.Message.Lost(InFlightAttempt flight) -> lost(flight, now);
      case Inbox.Message.GrantsReleased _ -> stopped.complete(null);
      case Inbox.Message.Stop _ -> stop();
      case Inbox.Message.GiveBack _ -> releasingGrants = true;
    }
  }

  private void lead(Inbox.Message.Leading leads, Instant now) {
    becomeFollower();
    leading = true;
    commandSender.begin(leads.term());
    sharing.lead(leads.term());
    purgeAt = now.plus(PURGE_EVERY);
    granter.lead(leads.term());
    processor.lead(leads.since());
    rescheduler.begin();
    pauseEnds.lead();
    notices.lead();
    deliveryPause.lead(now);
    takeover.begin(leads.term(), granter.grants(), sharing.stillStarting(), now);
  }

  private void becomeFollower() {
    leading = false;
    granting = false;
    releasing = false;
    sharing.becomeFollower();
    commandSender.forget();
    granter.becomeFollower();
    processor.clear();
  }

  private void added(Inbox.Message.Added added, Instant now) {
    // Entries that are added before granting begins are read from the store once granting begins.
    if (!granting || stopping) {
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
    if (leading) {
      failures.paused(job, reason, now);
    }
  }

  private void unsent(Command command, long sentIn, Instant now) {
    if (leading) {
      commandSender.unsent(command, sentIn, now);
    }
  }

  private void ended(Inbox.Message.Ended call, Instant now) {
    InFlightAttempt flight = call.flight();
    Attempt.Result result = call.result();
    processor.ended(flight);
    Attempt attempt = evaluator.attempt(call, deliveryPause.state());
    if (leading && flight.epoch() == granter.epoch()) {
      OccurrenceCommand.Verdict verdict =
          processor.calls().verdict(flight, result, evaluator.verdict(call));
      failures.ended(flight, attempt, verdict, now);
      queues.ended(flight.job().spec(), result);
      processor.record(
          flight,
          new OccurrenceCommand.RecordAttempt(
              flight.entry(), attempt, verdict, RetryRules.isGone(result, verdict)));
    }
  }

  private void withheld(InFlightAttempt flight) {
    processor.ended(flight);
    if (leading && flight.epoch() == granter.epoch()) {
      processor.withheld(flight);
    }
  }

  private void lost(InFlightAttempt flight, Instant now) {
    processor.ended(flight);
    if (leading && flight.epoch() == granter.epoch()) {
      processor.lost(flight, now);
    }
  }

  private @Nullable Instant purge(Instant now) {
    if (!now.isBefore(purgeAt)) {
      purgeAt = now.plus(PURGE_EVERY);
      commandSender.sendOnce(ZONE_DATA);
      notices.replicateDefaults();
      commandSender.send(
          new HistoryCommand.PurgeHistory(
              now.minus(options.retention()),
              now.minus(KEY_RETENTION),
              PURGE_LIMIT,
              now.minus(options.auditRetention())));
    }
    return purgeAt;
  }

  /// Handles the result of a purge command. A purge can take several commands, and writes one log
  /// message when it is complete.
  private void purged(int rows, boolean all, Instant now) {
    purgeAt = all ? now : now.plus(PURGE_EVERY);
    purgedRows += rows;
    if (!all && purgedRows > 0) {
      Event.of("purged").with("rows", purgedRows).info("purged expired data");
      purgedRows = 0;
    }
  }

  private void stop() {
    stopping = true;
    sharing.stop();
    commandSender.stopGranting();
  }

  /// Releases the grants once the last call is settled or the grace period has ended, so that the
  /// next leader has to treat as few entries as possible as uncertain. A follower has no grants,
  /// but waits until it has reported its delegated calls to the leader.
  private void finishStop() {
    if (!stopping || releasing) {
      return;
    }
    if (!leading) {
      if (sharing.isDone()) {
        stopped.complete(null);
      }
    } else if ((releasingGrants && !sharing.isStarting()) || processor.calls().allSettled()) {
      releasing = true;
      commandSender.send(
          new SlotCommand.ReleaseGrants(granter.epoch(), processor.calls().inFlight()));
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
