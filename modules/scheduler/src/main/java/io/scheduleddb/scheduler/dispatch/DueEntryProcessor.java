package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.OccurrenceCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.QueueStore.Standing;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.policy.DispatchDecision;
import io.scheduleddb.scheduler.policy.DispatchRules;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Starts each entry of the granted slots when it is due, within the limits. [EntryState] records
/// what each entry is waiting for.
public final class DueEntryProcessor {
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

  private final JobStore.Reader reader;
  private final SlotReader slotReader;
  private final DueTimes dueTimes;
  private final DeferredSearches searches;
  private final JobLocks jobLocks;
  private final DispatchRules rules;
  private final CommandSender commandSender;
  private final DeliveryFence fence;
  private final FenceTokens tokens;
  private final DispatchEntries entries;
  private final NamespaceLimiter namespaces;
  private final CallLimiter callLimiter;
  private final SpilledEntries spilled;
  private final CallTracker calls;
  private final QueueGate gate;
  private final FastHosts fastHosts = new FastHosts();

  /// The entries for which a command, rather than a call, is in flight. They aren't evaluated again
  /// until the command is applied. Before that happens, pausing and resuming the job can remove
  /// such an entry and store an equal one. The command then applies to the new entry.
  private final Set<SlotEntry> deciding = new HashSet<>();

  public DueEntryProcessor(
      SchedulerOptions options,
      SlotReader slotReader,
      DueTimes dueTimes,
      DeferredSearches searches,
      JobLocks jobLocks,
      DeliveryFence fence,
      CommandSender commandSender,
      CallTracker calls) {
    this.reader = slotReader.store();
    this.slotReader = slotReader;
    this.dueTimes = dueTimes;
    this.searches = searches;
    this.jobLocks = jobLocks;
    this.rules = new DispatchRules(reader, dueTimes, jobLocks, fence.log());
    this.commandSender = commandSender;
    this.fence = fence;
    this.tokens = new FenceTokens(fence.log(), commandSender);
    this.namespaces = new NamespaceLimiter(reader.namespaces());
    this.callLimiter = new CallLimiter(options, namespaces);
    this.entries = new DispatchEntries(options, slotReader, callLimiter, searches);
    this.spilled = new SpilledEntries(options, slotReader, entries, callLimiter, searches);
    this.calls = calls;
    this.gate = new QueueGate(reader.queues());
  }

  /// Starts a new epoch. Jobs that were stored after `since` are unknown to earlier leaders.
  void lead(Instant since) {
    rules.lead(since);
  }

  /// Notes that calls can start from `now` on.
  void begin(Instant now) {
    rules.begin(now);
  }

  /// Forgets all entries. Calls in flight count against the limits until they end.
  void clear() {
    entries.clear();
    spilled.clear();
    calls.clear();
    gate.clear();
    fastHosts.clear();
    deciding.clear();
  }

  /// Adds an entry that was stored behind the read cursor of its slot.
  void take(SlotEntry entry, @Nullable Job job) {
    entries.take(entry, job);
  }

  /// Forgets an entry that the log has settled or removed.
  void settled(SlotEntry entry) {
    gate.settled(entry);
    entries.offerPermit(namespaces.settled(entry));
    rules.settled(entry);
    if (entries.remove(entry)) {
      entries.offerPermit(callLimiter.admitted(entry));
    }
    entries.unblock(entry);
    if (calls.settled(entry)) {
      entries.unlock();
    }
  }

  /// Releases the permits of a call that has ended. Permits are also offered to other hosts,
  /// because a host's share grows with the number of free permits.
  void ended(InFlightAttempt flight) {
    String namespace = callLimiter.leave(flight);
    entries.catchUp().ended(flight.entry());
    entries.offerPermit(namespace);
    entries.offerPermit(flight.host());
    entries.offerPermit(callLimiter.next());
    entries.offerPermit(callLimiter.nextNamespace());
  }

  /// Notes that the request of a call was written at `at`.
  void sent(InFlightAttempt flight, Instant at) {
    gate.sent(flight, at);
  }

  /// Requeues an entry whose call was started in this epoch but never sent. The entry starts again
  /// when the fence reopens. That is safe even for an at-most-once job, because the receiver got
  /// nothing.
  void withheld(InFlightAttempt flight) {
    fastHosts.abandoned(flight.entry());
    gate.ended(flight.entry());
    if (calls.withheld(flight)) {
      rules.withheld(flight.entry());
      entries.schedule(flight.entry());
    }
  }

  /// Requeues an entry whose call was delegated in this epoch to a node that was then lost. The
  /// entry is marked as uncertain.
  void lost(InFlightAttempt flight, Instant now) {
    fastHosts.abandoned(flight.entry());
    gate.ended(flight.entry());
    if (calls.lost(flight)) {
      tokens.lost(flight);
      rules.lost(flight.entry(), now);
      entries.schedule(flight.entry());
    }
  }

  /// Sends the result of a call to the log.
  void record(InFlightAttempt flight, OccurrenceCommand.RecordAttempt attempt) {
    fastHosts.completed(flight.entry(), attempt.attempt().result().responseTime());
    gate.ended(flight.entry());
    if (calls.isInFlight(flight.entry())) {
      entries.settle(flight.entry());
      calls.record(flight, attempt);
    }
  }

  CallTracker calls() {
    return calls;
  }

  /// Called when the job of an entry changes.
  void changed(SlotEntry entry) {
    entries.changed(entry);
    spilled.changed(entry);
  }

  /// Called when namespace limits change.
  void namespacesChanged() {
    namespaces.refresh().forEach(entries::endDelay);
    entries.offerPermit(callLimiter.nextNamespace());
  }

  /// Releases the lock of a command that the log has settled.
  void released(Command command) {
    jobLocks.release(command);
    entries.unlock();
  }

  /// Called when the log has applied a command that was sent in place of an entry's call.
  void decided(SlotEntry entry) {
    if (deciding.remove(entry) && entries.isHeld(entry)) {
      entries.unlock();
    }
  }

  /// Starts due entries while the fence is open. Returns when to call again, or null if no entry is
  /// waiting or a limit is reached. In the latter case, the end of a call triggers the next step.
  @Nullable Instant start(Instant now, long epoch) {
    fastHosts.step(now);
    for (int evaluated = 0; callLimiter.isFree(); evaluated++) {
      entries.refill(now);
      if (!entries.isDue(now)) {
        return DispatchEntries.earliest(entries.nextAt(now), spilled.step(now));
      }
      if (!fence.isOpen(epoch) || !tokens.isReady()) {
        return now.plus(FENCE_POLL);
      }
      if (evaluated == MAX_ENTRIES_PER_STEP) {
        return now;
      }
      if (commandSender.isBusy() && !entries.hasOnTimeDue(now)) {
        return DispatchEntries.earliest(now.plus(BUSY_LOG_POLL), entries.first());
      }
      start(entries.next(now), now, epoch);
    }
    return null;
  }

  private void start(DueQueue.Waiting due, Instant now, long epoch) {
    String scope = callLimiter.admitted(due.entry());
    String taken = null;
    try {
      taken = process(due, now, epoch);
    } catch (SearchDeferredException deferred) {
      if (spilled.keepsForSearch(due.entry(), deferred.job().namespace())) {
        entries.awaitSearch(due.entry(), deferred);
      }
    }
    if (scope != null && !scope.equals(taken)) {
      entries.offerPermit(scope);
    }
  }

  /// Evaluates an entry and acts on the decision. Returns the host that is called, or null if no
  /// call starts. If the job was replaced while the entry waited for a permit, the result can
  /// differ from the host that the entry waited for.
  private @Nullable String process(DueQueue.Waiting due, Instant now, long epoch) {
    SlotEntry entry = due.entry();
    Job job = due.job() != null ? due.job() : reader.job(entry.job());
    Grant grant = slotReader.grant(entry.slot());
    if (job == null || grant == null) {
      settled(entry);
      return null;
    }
    if (now.isBefore(entry.at())) {
      // The clock was set back while the entry waited in the catch-up queue.
      entries.catchUp().ended(entry);
      entries.schedule(entry);
      return null;
    }
    if (deciding.contains(entry)) {
      entries.lock(entry);
      return null;
    }
    long index = dueTimes.index();
    Standing standing = gate.standing(entry, job);
    QueueTicket ticket = standing == null ? null : standing.ticket();
    DispatchDecision decision = rules.evaluate(entry, job, grant, ticket, now);
    if (decision instanceof DispatchDecision.Wait
        && ticket != null
        && ticket.stage() == QueueTicket.Stage.UP) {
      // This occurrence holds queue capacity that earlier occurrences may be waiting for. To avoid
      // a deadlock, it waits only if another call of the job is in flight.
      decision = calls.hasOtherCallInFlight(entry, job) ? decision : new DispatchDecision.Deliver();
    }
    boolean delivers =
        decision instanceof DispatchDecision.Deliver
            || decision instanceof DispatchDecision.CatchUp;
    if (delivers && job.spec().target() instanceof Target.Worker) {
      entries.block(entry);
    } else if (delivers && standing != null && !QueueGate.isAdmitted(standing, job, now)) {
      enqueue(entry, job, grant, index);
    } else if (delivers && job.spec().target() instanceof Target.None) {
      complete(entry, job, grant, index);
    } else if (delivers
        && (decision instanceof DispatchDecision.Deliver || entries.catchUp().isReleased(entry))) {
      Instant start =
          calls.canDeliver(job) ? gate.start(standing, entry, now) : now.plus(KEY_MISSING);
      start = start.isAfter(now) ? start : namespaces.start(job, entry, now);
      if (start.isAfter(now)) {
        entries.delay(entry, start);
        return null;
      }
      Duration waited = ticket == null ? Duration.ZERO : ticket.waited(entry.at());
      long token = tokens.next(grant);
      InFlightAttempt flight =
          new InFlightAttempt(
              entry,
              job,
              host(job),
              DueQueue.bytes(job),
              token,
              tokens.recorded(token, grant),
              epoch,
              waited,
              QueueGate.isPaced(standing));
      return deliver(flight, grant, now);
    } else {
      applyDecision(decision, entry, job, grant, index);
    }
    return null;
  }

  private void enqueue(SlotEntry entry, Job job, Grant grant, long index) {
    if (jobLocks.isHeld(job.id())) {
      // Wait for the pending command, which may be a trigger. The overlap policy must take the
      // trigger into account now, because the policy isn't checked again later.
      entries.lock(entry);
      return;
    }
    Instant next = rules.next(job, entry);
    decide(entry, job, index, new QueueCommand.LineUp(entry, grant.fence(), next), next);
  }

  /// Completes the occurrence of a job without a URL, which makes no call.
  private void complete(SlotEntry entry, Job job, Grant grant, long index) {
    Instant next = rules.next(job, entry);
    Command end =
        new OccurrenceCommand.SkipOccurrences(
            entry, grant.fence(), List.of(), Outcome.COMPLETED, null, next);
    decide(entry, job, index, end, next);
  }

  /// Carries out a decision other than a call.
  ///
  /// @param index the log index from before `decision` was computed; see
  ///   [DueTimes#withCalendarCheck]
  private void applyDecision(
      DispatchDecision decision, SlotEntry entry, Job job, Grant grant, long index) {
    long fence = grant.fence();
    switch (decision) {
      case DispatchDecision.Skip(var others, var outcome, var reason, var next) -> {
        Command skip =
            new OccurrenceCommand.SkipOccurrences(entry, fence, others, outcome, reason, next);
        decide(entry, job, index, skip, next);
      }
      case DispatchDecision.Defer(var reason, var next) -> {
        Command defer = new OccurrenceCommand.DeferOccurrence(entry, fence, reason, next);
        decide(entry, job, index, defer, next);
      }
      case DispatchDecision.Replace(var reason) -> {
        entries.block(entry);
        endEarlier(entry, job, fence, reason);
      }
      case DispatchDecision.CatchUp(boolean isPaced) -> {
        String host = host(job);
        if (spilled.keeps(entry, host, job.id().namespace())) {
          entries.catchUp(entry, host, job.id().namespace(), isPaced);
        }
      }
      case DispatchDecision.Later(Instant at) -> {
        // Free this entry's catch-up permit, because the execution that it waits for may need one.
        entries.catchUp().ended(entry);
        entries.delay(entry, at);
      }
      case DispatchDecision.Wait _ -> entries.block(entry);
      case DispatchDecision.Deliver _ ->
          Invariant.check(false, "unexpected decision to deliver", entry);
    }
  }

  /// Sends a command for an entry instead of making its call. The job continues at `next`.
  private void decide(
      SlotEntry entry, Job job, long index, Command command, @Nullable Instant next) {
    entries.settle(entry);
    deciding.add(entry);
    commandSender.send(dueTimes.withCalendarCheck(index, job.spec(), command));
    if (UnknownZones.stays(entry.due(), next)) {
      commandSender.send(UnknownZones.pause(job));
    }
  }

  /// Ends the job's earlier occurrences. If an occurrence has a call in flight, the call is
  /// aborted, and recording its result ends the occurrence, so the attempt appears in the ledger.
  /// The other occurrences are ended by a command.
  private void endEarlier(SlotEntry entry, Job job, long fence, String reason) {
    List<SlotEntry> earlier = rules.replacedBy(entry, job);
    earlier.forEach(each -> calls.replace(each, reason));
    if (!earlier.stream().allMatch(calls::isInFlight)) {
      commandSender.send(
          new OccurrenceCommand.ReplaceOccurrences(job.id(), entry, fence, List.of(), reason));
    }
  }

  private @Nullable String deliver(InFlightAttempt flight, Grant grant, Instant now) {
    SlotEntry entry = flight.entry();
    Invariant.check(!now.isBefore(entry.at()), "a call started before its scheduled time", entry);
    String full = callLimiter.enter(flight);
    if (full != null) {
      if (spilled.keeps(entry, full, flight.job().id().namespace())) {
        entries.awaitPermit(entry, full);
      }
      return null;
    }
    if (!startCall(flight, grant)) {
      entries.lock(entry);
      return null;
    }
    entries.start(entry);
    gate.started(flight, now);
    fastHosts.started(entry, flight.host());
    String namespace = namespaces.scopeOf(flight.job());
    if (namespace != null) {
      namespaces.started(namespace, entry, now);
      entries.offerPermit(namespace);
    }
    return flight.host();
  }

  /// Starts a call. If the job is locked or its schedule search is deferred, releases the call's
  /// permits instead.
  private boolean startCall(InFlightAttempt flight, Grant grant) {
    boolean started = false;
    try {
      started = calls.start(flight, grant, slotReader.trace(flight.entry().slot()));
      return started;
    } finally {
      if (!started) {
        var _ = callLimiter.leave(flight);
      }
    }
  }

  /// Returns the number of background searches that are queued or running.
  int searches() {
    return searches.size();
  }

  private static String host(Job job) {
    return HostLimiter.host(job.spec().target());
  }

  int inFlight() {
    return callLimiter.inFlight();
  }

  /// Returns whether at least `count` on-time entries are due.
  boolean hasDue(int count, Instant now) {
    return entries.hasDue(count, now);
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
