package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.dispatch.CallLimit.Admission;
import io.scheduleddb.scheduler.leader.BudgetPlanner;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.leader.LeaderTask;
import io.scheduleddb.scheduler.leader.QueueAdmitter;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.policy.DispatchRules;
import io.scheduleddb.scheduler.policy.Reservations;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Takes each due entry of the granted slots through three stages: [EntryDecider] decides whether
/// it makes a call, [CallLimiter] admits the call, and [CallStarter] starts it. [EntryState]
/// records what each entry is waiting for.
public final class DueEntryProcessor implements LeaderTask {
  /// How many entries are evaluated before the clock and the inbox are checked again.
  private static final int MAX_ENTRIES_PER_STEP = 256;

  /// How often a closed fence is polled. The fence opens when a majority responds, but the
  /// dispatcher gets no inbox message about that.
  private static final Duration FENCE_POLL = Duration.ofMillis(20);

  /// How often a busy log is polled. Recording backlog entries as missed makes no calls, so the
  /// call limits don't slow that work down. Instead, the backlog waits while the log is busy.
  private static final Duration BUSY_LOG_POLL = Duration.ofMillis(10);

  /// How long a call waits when this node lacks the key for one of its secrets.
  private static final Duration KEY_MISSING = Duration.ofSeconds(5);

  /// The value of `epoch` while this node isn't the leader.
  private static final long NO_EPOCH = -1;

  /// A longer gap between two steps means that the process was suspended or its clock has jumped.
  private static final Duration MAX_STEP_GAP = Duration.ofSeconds(5);

  private final LeaderContext context;
  private final SlotReader slotReader;
  private final InFlightCalls calls;
  private final DispatchRules rules;
  private final FenceTokens tokens;
  private final QueueGate queues = new QueueGate();
  private final NamespaceLimiter namespaces;
  private final CallLimiter callLimiter;
  private final DispatchEntries entries;
  private final SpilledEntries spilled;
  private final StorageGate storage;
  private final EntryDecider decider;
  private final CallClaims claims;
  private final CallStarter starter;
  private final AttemptEvaluator evaluator;
  private final AttemptRecorder recorder;
  private final FastHosts fastHosts = new FastHosts();
  private long epoch = NO_EPOCH;

  /// One of the entries that are locked until the key for lease tokens is logged, or null.
  private @Nullable SlotEntry awaitingLeaseKey;

  private Instant lastStep = Instant.EPOCH;

  public DueEntryProcessor(
      LeaderContext context,
      SlotReader slotReader,
      CallStarter starter,
      AttemptEvaluator evaluator,
      BudgetPlanner planner) {
    SchedulerOptions options = context.options();
    this.context = context;
    this.slotReader = slotReader;
    this.calls = context.jobLocks().calls();
    this.rules =
        new DispatchRules(context.reader(), context.dueTimes(), calls, context.fence().log());
    this.tokens = new FenceTokens(context.fence().log(), context.commandSender());
    this.namespaces = new NamespaceLimiter(context.reader().namespaces());
    this.callLimiter = new CallLimiter(options, queues, namespaces);
    this.entries = new DispatchEntries(options, slotReader, callLimiter, context.searches());
    this.spilled =
        new SpilledEntries(options, slotReader, entries, callLimiter, context.searches());
    this.storage =
        new StorageGate(planner, Reservations.in(context.reader()), callLimiter, entries, spilled);
    this.decider =
        new EntryDecider(context, rules, entries, spilled, storage, evaluator.failures());
    this.claims = new CallClaims(context);
    this.starter = starter;
    this.evaluator = evaluator;
    this.recorder = new AttemptRecorder(context);
  }

  @Override
  public void lead(Inbox.Message.Leading leading, Instant now) {
    epoch = leading.term();
    rules.lead(leading.since());
  }

  @Override
  public void begin(Instant now) {
    rules.begin(now);
  }

  /// Forgets all entries. Calls in flight count against the limits until they end, but their
  /// results are ignored.
  void clear() {
    epoch = NO_EPOCH;
    claims.clear(flight -> callLimiter.free(flight, _ -> {}));
    forgetEntries();
    context.jobLocks().clear();
    recorder.clear();
    queues.clear();
    fastHosts.clear();
    decider.clear();
    awaitingLeaseKey = null;
  }

  /// Adds an entry that was stored behind the read cursor of its slot.
  void take(SlotEntry entry, @Nullable Job job) {
    entries.take(entry, job);
  }

  /// Forgets the entries of the previewed slots, none of which has a call.
  void forgetEntries() {
    entries.clear();
    spilled.clear();
  }

  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    return step(now);
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (now.isAfter(lastStep.plus(MAX_STEP_GAP))) {
      rules.unavailableUntil(now);
    }
    lastStep = now;
    if (awaitingLeaseKey != null && !starter.lacksLeaseKey(awaitingLeaseKey)) {
      awaitingLeaseKey = null;
      entries.unlock();
    }
    boolean isReleasing = storage.release();
    Instant next = startDue(now);
    return awaitingLeaseKey == null && !isReleasing
        ? next
        : DispatchEntries.earliest(next, now.plus(BUSY_LOG_POLL));
  }

  /// Starts due entries while the fence is open. Returns when to call again, or null if no entry is
  /// waiting or a limit is reached. In the latter case, the end of a call triggers the next step.
  private @Nullable Instant startDue(Instant now) {
    fastHosts.step(now);
    for (int evaluated = 0; claims.hasReady() || callLimiter.isFree(); evaluated++) {
      entries.refill(now);
      if (!claims.hasReady() && !entries.isDue(now)) {
        return DispatchEntries.earliest(entries.nextAt(now), spilled.step(now));
      }
      if (!context.fence().isOpen(epoch) || !tokens.isReady()) {
        rules.unavailableUntil(now);
        return now.plus(FENCE_POLL);
      }
      if (evaluated == MAX_ENTRIES_PER_STEP) {
        return now;
      }
      if (claims.hasReady()) {
        resume(claims.poll(), now);
        continue;
      }
      if (context.commandSender().isSaturated()) {
        return now.plus(BUSY_LOG_POLL);
      }
      if (context.commandSender().isBusy() && !entries.hasOnTimeDue(now)) {
        return DispatchEntries.earliest(now.plus(BUSY_LOG_POLL), entries.first());
      }
      var _ = process(entries.next(now), now);
    }
    return null;
  }

  /// Processes an entry that has waited for its claim. Its permits are offered to other entries
  /// only after it has had the chance to take them again.
  private void resume(InFlightAttempt held, Instant now) {
    callLimiter.free(held, _ -> {});
    if (!process(entries.resume(held.entry()), now)) {
      claims.leave(held.entry());
    }
    entries.offerPermit(namespaces.scopeOf(held.job()));
    entries.offerPermit(held.host());
  }

  /// Processes an entry, and returns whether it has taken permits. If it was offered a permit and
  /// doesn't use it, the next entry gets the offer.
  private boolean process(DueQueue.Waiting due, Instant now) {
    SlotEntry entry = due.entry();
    String offered = callLimiter.admitted(entry);
    Job job = due.job() != null ? due.job() : context.reader().job(entry.job());
    Grant grant = slotReader.grant(entry.slot());
    InFlightAttempt admitted = null;
    try {
      if (job == null || grant == null) {
        settled(entry);
      } else if (grant.epoch() != epoch && DispatchRules.makesCalls(job, context.reader())) {
        // The slot is only previewed. It is read again once it has been granted.
        entries.remove(entry);
      } else if (!storage.holds(entry, job)) {
        EntryDecider.Cleared cleared = decider.decide(entry, job, grant, now);
        admitted = cleared == null ? null : admit(cleared, now);
      }
    } catch (SearchDeferredException deferred) {
      if (spilled.keepsForSearch(entry, deferred.job().namespace())) {
        entries.awaitSearch(entry, deferred);
      }
    }
    // The host differs if the job was replaced while the entry waited for the permit.
    if ((admitted == null || !admitted.host().equals(offered)) && !StorageGate.isHold(offered)) {
      entries.offerPermit(offered);
    }
    return admitted != null;
  }

  /// Returns the call if it has started or is being claimed. Otherwise makes its entry wait.
  private @Nullable InFlightAttempt admit(EntryDecider.Cleared cleared, Instant now) {
    SlotEntry entry = cleared.entry();
    Job job = cleared.job();
    Grant grant = cleared.grant();
    if (job.spec().target().lease() != null && starter.lacksLeaseKey(entry)) {
      awaitingLeaseKey = entry;
      entries.lock(entry);
      return null;
    }
    long token = tokens.next(grant);
    InFlightAttempt flight =
        new InFlightAttempt(
            entry,
            job,
            HostLimiter.host(job.spec().target()),
            DueQueue.bytes(job) + ExecutionInputs.bytes(context.reader().notes(), job, entry),
            token,
            epoch,
            cleared.waited(),
            cleared.queue(),
            CallClaims.applyTo(job, grant));
    Admission admission =
        starter.callSender().canDeliver(job)
            ? callLimiter.admit(flight, now)
            : new Admission.NotBefore(now.plus(KEY_MISSING));
    switch (admission) {
      case Admission.Admitted _ -> {
        if (claims.hold(flight, grant)) {
          entries.awaitClaim(entry);
          return flight;
        }
        return start(flight, grant, now) ? flight : null;
      }
      case Admission.NotBefore(Instant at) -> entries.delay(entry, at);
      case Admission.NoPermit(String scope) -> {
        if (spilled.keeps(entry, scope, job.id().namespace())) {
          entries.awaitPermit(entry, scope);
        }
      }
    }
    return null;
  }

  /// Starts an admitted call. If the job is locked or its schedule search is deferred, frees the
  /// call's permits instead.
  private boolean start(InFlightAttempt flight, Grant grant, Instant now) {
    SlotEntry entry = flight.entry();
    Job job = flight.job();
    Invariant.check(!now.isBefore(entry.at()), "a call started before its scheduled time", entry);
    List<Command> advance;
    boolean allowed = false;
    try {
      advance = recorder.advance(flight);
      allowed = context.jobLocks().start(job.id(), job.spec().placement().queue(), entry);
    } finally {
      if (!allowed) {
        callLimiter.free(flight, _ -> {});
      }
    }
    if (!allowed) {
      entries.lock(entry);
      return false;
    }
    recorder.started(flight, advance);
    starter.start(flight, grant, slotReader.trace(entry.slot()));
    entries.start(entry);
    storage.charge(job);
    callLimiter.started(flight, now);
    fastHosts.started(entry, flight.host());
    entries.offerPermit(namespaces.scopeOf(job));
    return true;
  }

  void handle(Inbox.Message.ForEntries message, Instant now) {
    switch (message) {
      case Inbox.Message.Ended call -> ended(call, now);
      case Inbox.Message.Removed(SlotEntry entry) -> settled(entry);
      case Inbox.Message.Advanced(long job, Instant due) -> recorder.advanced(job, due);
      case Inbox.Message.Decided(SlotEntry entry) -> {
        decider.decided(entry);
        claims.decided(entry);
      }
      case Inbox.Message.Sent(InFlightAttempt flight, Instant at) -> sent(flight, at);
      case Inbox.Message.Withheld(InFlightAttempt flight) -> withheld(flight);
      case Inbox.Message.Lost(InFlightAttempt flight) -> lost(flight, now);
      case Inbox.Message.Changed(SlotEntry entry) -> {
        entries.changed(entry);
        spilled.changed(entry);
      }
      case Inbox.Message.Settled(var command) -> {
        context.jobLocks().unlock(command);
        entries.unlock();
      }
      case Inbox.Message.NamespacesChanged _ -> {
        namespaces.refresh().forEach(entries::endDelay);
        entries.offerPermit(callLimiter.nextNamespace());
      }
    }
  }

  private void sent(InFlightAttempt flight, Instant at) {
    queues.sent(flight, at);
    if (flight.epoch() == epoch) {
      claims.leave(flight.entry());
    }
  }

  /// Frees the permits of a call that has ended, and returns whether it belongs to this epoch.
  /// Other hosts get an offer too, because a host's share grows with the number of free permits.
  private boolean free(InFlightAttempt flight) {
    entries.catchUp().ended(flight.entry());
    callLimiter.free(flight, entries::offerPermit);
    entries.offerPermit(callLimiter.next());
    entries.offerPermit(callLimiter.nextNamespace());
    if (flight.epoch() != epoch) {
      return false;
    }
    claims.leave(flight.entry());
    return true;
  }

  /// Requeues an entry whose call was never sent. That is safe even for an at-most-once job.
  private void withheld(InFlightAttempt flight) {
    if (free(flight)) {
      fastHosts.abandoned(flight.entry());
      if (calls.withheld(flight.entry())) {
        entries.schedule(flight.entry());
      }
    }
  }

  /// Requeues an entry whose delegate was lost. The entry is now uncertain.
  private void lost(InFlightAttempt flight, Instant now) {
    if (free(flight)) {
      fastHosts.abandoned(flight.entry());
      if (calls.lost(flight.entry(), now)) {
        tokens.lost(flight);
        entries.schedule(flight.entry());
      }
    }
  }

  /// Sends the result of a call to the log.
  private void ended(Inbox.Message.Ended call, Instant now) {
    SlotEntry entry = call.flight().entry();
    Attempt attempt = evaluator.attempt(call);
    if (free(call.flight())) {
      ExecutionCommand.RecordAttempt record = evaluator.evaluate(call, attempt, now);
      fastHosts.completed(entry, call.result().responseTime());
      if (calls.isStarted(entry)) {
        calls.handle(entry, null);
        entries.settle(entry);
        recorder.ended(call.flight(), record);
      } else if (call.flight().job().spec().target().lease() != null) {
        // A heartbeat may have opened the lease before the response arrived.
        recorder.send(record);
      }
    }
  }

  /// Forgets an entry that the log has settled or removed.
  private void settled(SlotEntry entry) {
    queues.settled(entry);
    entries.offerPermit(namespaces.settled(entry));
    if (entries.remove(entry)) {
      entries.offerPermit(callLimiter.admitted(entry));
    }
    InFlightAttempt held = claims.settled(entry);
    if (held != null) {
      var _ = free(held);
    }
    entries.unblock(entry);
    calls.settled(entry);
    if (recorder.settled(entry)) {
      entries.unlock();
    }
  }

  public int inFlight() {
    return callLimiter.inFlight() - claims.size();
  }

  /// Returns whether so many on-time entries are due that queues should admit no more.
  public boolean isCrowded(Instant now) {
    return entries.hasDue(QueueAdmitter.MAX_WAITING, now);
  }

  /// Returns the number of entries in memory that haven't started.
  int buffered() {
    return entries.waiting();
  }

  /// Returns the earliest start time among the entries that are waiting for the cluster rather than
  /// for a slow receiver.
  @Nullable Instant firstReady() {
    Instant first = entries.first();
    if (callLimiter.waiting() + entries.catchUp().waiting() > 0) {
      for (String host : fastHosts.names()) {
        first = DispatchEntries.earliest(first, callLimiter.oldestWaiting(host));
        first = DispatchEntries.earliest(first, entries.catchUp().oldestUnpaced(host));
      }
    }
    return first;
  }
}
