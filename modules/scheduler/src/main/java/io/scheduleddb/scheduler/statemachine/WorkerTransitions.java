package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Reservations;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.queue.KeyPromoter;
import io.scheduleddb.scheduler.statemachine.queue.QueuePromoter;
import io.scheduleddb.scheduler.statemachine.queue.QuotaLine;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Leases queued executions to workers.
///
/// A worker's execution is queued like any other, but is never admitted: its ticket stays `READY`
/// until a worker asks. The limits of the queue and its namespace apply at that moment.
public final class WorkerTransitions {
  /// One response holds payloads, results and checkpoints of at most this many characters, or a
  /// single lease.
  private static final int MAX_RESPONSE_CHARACTERS = 1 << 20;

  private WorkerTransitions() {}

  /// Returns the open leases that an earlier request with the same ID has taken. Two workers may
  /// choose the same ID, and neither must get a job for a handler that it lacks.
  public static List<StoredLease> repeated(LeaseRequest request, LeaseStore.View leases) {
    return request.requestId() == null
        ? List.of()
        : leases.requested(request.queue(), request.requestId()).stream()
            .filter(lease -> Objects.equals(lease.holder().worker(), request.worker()))
            .filter(lease -> request.handlers().contains(lease.holder().handler()))
            .toList();
  }

  /// Takes leases.
  ///
  /// @param answers whether this node answers the worker, and therefore needs the jobs
  static Reply take(LeaseCommand.TakeLeases command, boolean answers, ApplyContext context) {
    LeaseRequest request = command.request();
    context
        .events()
        .activeWorkers
        .add(new Inbox.Message.WorkerActive(request.queue(), request.worker(), request.handlers()));
    LeaseStore.Writer leases = context.writer().leases();
    List<Reply.LeasesTaken.Taken> taken = new ArrayList<>();
    repeated(request, leases).stream()
        .filter(lease ->
            request.isResumable()
                || Stream.ofNullable(context.steps(lease.job(), lease.due()))
                    .noneMatch(records -> records.state().hasSteps()))
        .forEach(lease -> taken.add(new Reply.LeasesTaken.Taken(lease, null, true)));
    if (!taken.isEmpty()) {
      taken.forEach(each -> UndeliveredLeases.repeated(each.lease(), context));
      if (taken.size() > request.max()) {
        PrefetchRules.order(taken, context);
      }
      return new Reply.LeasesTaken(taken);
    }
    LeaseLimits limits =
        leases.limits(request.queue(), context.quota(NamespaceName.of(request.queue())));
    int allowed = Math.min(request.total(), limits.allowed(context.now()));
    long characters = 0;
    KeyPromoter promoter = new KeyPromoter(request.queue(), context);
    CrashIsolation isolation = new CrashIsolation(request, context);
    ReadyTickets ready = new ReadyTickets(request, context);
    Reservations reservations = Reservations.in(context.writer());
    WriteBudget budget = context.writer().writeBudget();
    boolean isResumable = request.isResumable();
    long reserved = 0;
    boolean mayLeaseAhead = request.prefetch() > 0;
    for (int left = allowed; left > 0 && ready.hasNext(left); left--) {
      QueueTicket ticket = ready.next();
      Job job = Objects.requireNonNull(context.writer().job(ticket.job()));
      if (budget.isLimited()
          && !budget.minus(reserved).allowsStart(reservations.isPreferred(job, ticket))) {
        left++;
        continue;
      }
      SlotEntry entry = context.entry(job, ticket.due());
      boolean isAhead = taken.size() >= request.max();
      if (entry != null
          && isAhead
          && !(mayLeaseAhead && PrefetchRules.allows(job, entry, context))) {
        break;
      }
      // Missing an earlier execution of this batch may have ended or moved this one.
      if (entry == null
          || entry.state() != QUEUED
          || ChildStarts.stop(job, entry, context)
          || !promoter.canStart(ticket)
          || !isolation.admits(job, entry, ticket)) {
        continue;
      }
      boolean hasSteps =
          ResumableHandlers.isMarked(Objects.requireNonNull(ticket.work()).handler())
              || (isResumable && StepRecords.stateOf(context.notes(), entry).hasOnlyEvents);
      // An execution that has been leased before may have kept an earlier payload.
      boolean mayHaveInputs =
          hasSteps
              || ExecutionInputs.mayBeTriggered(entry)
              || leases.lease(entry.job(), entry.due()) != null;
      int size =
          (hasSteps ? stepBytes(entry, context) : 0)
              + job.spec().length()
              + ExecutionInputs.bytes(context.writer().notes(), job, entry);
      if (characters > 0 && characters + size > MAX_RESPONSE_CHARACTERS) {
        break;
      }
      boolean allowsLaterLeases =
          mayLeaseAhead && (isAhead || PrefetchRules.allowsLaterLeases(job, entry, context));
      StoredLease lease = lease(job, entry, ticket, command, isAhead, context);
      if (lease != null) {
        mayLeaseAhead = allowsLaterLeases;
        ready.update(promoter.started(ticket, context.now()));
        if (!mayHaveInputs || !RefusedSteps.snoozeAgain(lease, context)) {
          reserved += budget.isLimited() ? reservations.of(job) : 0;
          characters += size + Objects.toString(lease.progress().checkpoint(), "").length();
          taken.add(new Reply.LeasesTaken.Taken(lease, answers ? job : null, mayHaveInputs));
        }
      }
    }
    WriteBudgetTransitions.charge(reserved, context);
    charge(request.queue(), limits, taken.size(), context);
    QuotaLine.polled(limits, taken.size(), context);
    context.offer(request.queue());
    return new Reply.LeasesTaken(taken);
  }

  private static int stepBytes(SlotEntry entry, ApplyContext context) {
    StepState state = StepRecords.stateOf(context.notes(), entry);
    String kept = context.note(entry, ExecutionNote.PAYLOAD);
    return (kept == null ? 0 : kept.length())
        + state.valueBytes
        + state.marks * StepMarks.RECORD_BYTES
        + state.steps * LeasedSteps.RECORD_BYTES;
  }

  /// Leases an execution. Returns null if it can no longer be leased.
  private static @Nullable StoredLease lease(
      Job job,
      SlotEntry entry,
      QueueTicket ticket,
      LeaseCommand.TakeLeases command,
      boolean isAhead,
      ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker target)
        || QueuePromoter.endIfTooOld(job, entry, ticket, context)) {
      return null;
    }
    LeaseRequest request = command.request();
    StoredLease.Holder holder =
        new StoredLease.Holder(
            command.node(),
            request.queue(),
            ResumableHandlers.plain(Objects.requireNonNull(ticket.work()).handler()),
            request.worker(),
            request.requestId(),
            false,
            isAhead && context.has(LogFeature.EXPIRY_RELEASES_AHEAD));
    StoredLease.Timing timing =
        StoredLease.Timing.starting(
            context.now(), target.lease(), Duration.ZERO, ticket.waited(context.now()));
    StoredLease lease =
        Leases.create(job, entry, context.position().index(), holder, timing, context);
    context.executions().handOver(job, entry);
    Leases.begin(job, lease, ticket, context);
    context.telemetry().leased(timing.waited());
    context.counts().expect(job);
    return lease;
  }

  private static void charge(String queue, LeaseLimits limits, int count, ApplyContext context) {
    if (count > 0 && limits.queueRate() != null) {
      context
          .writer()
          .queues()
          .settings()
          .nextStart(queue, limits.queueRate().after(count, context.now()));
    }
    if (count > 0 && limits.namespace().rate() != null) {
      context
          .writer()
          .leases()
          .nextStart(
              NamespaceName.of(queue), limits.namespace().rate().after(count, context.now()));
    }
  }

  /// Called after each log entry. Wakes the pollers of the queues in which it may have made a lease
  /// possible. If only a rate limit or a hold is in the way, the leader sends `Proceed` when that
  /// ends, which brings the queue here again on every node.
  static void announce(Set<String> offered, ApplyContext context) {
    LeaseStore.Writer leases = context.writer().leases();
    Set<String> queues = new TreeSet<>(offered);
    Map<NamespaceName, LeaseLimits.Share> quotas = new HashMap<>();
    for (NamespaceName namespace : offered.stream().map(NamespaceName::of).distinct().toList()) {
      Quota quota = context.quota(namespace);
      if (quota.limitsCalls()) {
        queues.addAll(
            context.has(LogFeature.QUEUES_TAKE_TURNS)
                ? QuotaLine.advance(namespace, quota, context)
                : leases.readyQueues(namespace));
        quotas.put(namespace, leases.limits(namespace.qualify(""), quota).namespace());
      }
    }
    for (String queue : queues) {
      if (context.writer().queues().count(queue, QueueTicket.Stage.READY, 1) > 0) {
        LeaseLimits own = leases.limits(queue, Quota.NONE);
        LeaseLimits limits =
            own.within(quotas.getOrDefault(NamespaceName.of(queue), own.namespace()), queue);
        Instant at = limits.opensAt(context.now());
        if (limits.allowed(context.now()) > 0 || limits.joinsLine(context.now())) {
          context
              .effects()
              .add(
                  new Inbox.Message.WorkReady(queue, context.now(), isNew(queue, limits, context)));
        }
        if (at != null) {
          context.proceedAt(queue, at);
        }
      }
    }
  }

  /// Returns whether a poll may have been waiting for the work that a queue has now. A poll waits
  /// if its handlers have no ready ticket, or if a limit is closed, which any entry can open.
  private static boolean isNew(String queue, LeaseLimits limits, ApplyContext context) {
    return context.events().queuesWithFirstTicket.contains(queue)
        || !limits.isUnlimited()
        || context.writer().writeBudget().isLimited();
  }

  /// Called when the quota of a namespace is changed or removed.
  static void quotaChanged(
      NamespaceName namespace, Quota before, Quota after, ApplyContext context) {
    if (!Objects.equals(before.callRate(), after.callRate())) {
      context.writer().leases().nextStart(namespace, 0);
    }
    QuotaLine.clear(namespace, context);
    context.writer().leases().readyQueues(namespace).forEach(context::offer);
  }
}
