package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.coordination.QueuedRetries;
import io.scheduleddb.scheduler.coordination.StandbyPolls;
import io.scheduleddb.scheduler.coordination.WorkSignal;
import io.scheduleddb.scheduler.policy.HoldProbes;
import io.scheduleddb.scheduler.policy.MovedFrom;
import io.scheduleddb.scheduler.policy.Reservations;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.policy.ShutdownReturns;
import io.scheduleddb.scheduler.statemachine.WorkerTransitions;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes leases and reports through the log. Any node can serve them.
public final class ReplicatedLeaseService implements LeaseService {
  private final String node;
  private final CommandClient commandClient;
  private final JobStore.Reader reader;
  private final LeaseTokens tokens;
  private final StandbyPolls polls;
  private final QueuedRetries queuedRetries;
  private final WorkSignal signal;
  private final LeaseReporter reporter;
  private final RetryRules retries;

  private final InstantSource clock;

  public ReplicatedLeaseService(
      String node,
      LeaseReporter reporter,
      StandbyPolls polls,
      QueuedRetries queuedRetries,
      WorkSignal signal) {
    this.node = node;
    this.commandClient = reporter.commandClient();
    this.reader = commandClient.reader();
    this.tokens = reporter.tokens();
    this.polls = polls;
    this.queuedRetries = queuedRetries;
    this.signal = signal;
    this.reporter = reporter;
    this.retries = reporter.retries().retries();

    this.clock = reporter.clock();
  }

  @Override
  public boolean hasWork(LeaseRequest request, Consistency consistency) {
    if (isWorthLogging(request)) {
      return true;
    }
    if (consistency == Consistency.LOCAL) {
      return false;
    }
    // This node may lag behind one that has answered the same request. Catching up also fails on
    // a node that has lost contact with the leader, so that its workers move to another node.
    commandClient.catchUp(consistency);
    return isWorthLogging(request);
  }

  @Override
  public StandbyPoll standBy(LeaseRequest request, BooleanSupplier isOpen) {
    // The first ordinary poll creates the key.
    boolean hasKey = tokens.hasKey();
    return polls.add(
        request, () -> hasKey && isOpen.getAsBoolean(), reply -> granted(request, reply));
  }

  @Override
  public @Nullable String passOnRetry(LeaseRequest request) {
    QueueTicket retry = queuedRetries.ownRetry(request);
    if (retry == null) {
      return null;
    }
    String handler = Objects.requireNonNull(retry.work()).handler();
    boolean isPassed =
        polls.passOn(
            new LeaseCommand.QueueHandler(request.queue(), handler),
            Objects.requireNonNull(request.worker()),
            commandClient.replicator()::submit);
    return isPassed ? null : handler;
  }

  @Override
  public List<GrantedLease> lease(LeaseRequest request) {
    if (!hasWork(request, Consistency.LINEARIZABLE)) {
      return List.of();
    }
    return take(request);
  }

  @Override
  public List<GrantedLease> take(LeaseRequest request) {
    if (!tokens.hasKey()) {
      commandClient.submit(LeaseTokens.newKey());
      Invariant.check(tokens.hasKey(), "the key was applied", node);
    }
    return granted(request, commandClient.submit(new LeaseCommand.TakeLeases(request, node)));
  }

  private List<GrantedLease> granted(LeaseRequest request, Reply.LeasesTaken reply) {
    return reply.leases().stream()
        .flatMap(taken -> Stream.ofNullable(granted(taken, request.isResumable())))
        .toList();
  }

  private boolean isWorthLogging(LeaseRequest request) {
    return (reader.leases().hasReady(request.queue(), request.handlers())
            && leasesOrJoinsLine(request.queue())
            && fitsBudget(request))
        || !WorkerTransitions.repeated(request, reader.leases()).isEmpty();
  }

  private boolean fitsBudget(LeaseRequest request) {
    if (allowsOrdinaryStart(reader.writeBudget(), request)) {
      return true;
    }
    signal.awaitBudget(request.queue());
    WriteBudget budget = reader.writeBudget();
    return allowsOrdinaryStart(budget, request)
        || (budget.allowsStart(true)
            && Reservations.in(reader)
                .preferred(request, LeaseRequest.MAX_LEASES, reader.leases(), reader::job)
                .findAny()
                .isPresent());
  }

  private boolean allowsOrdinaryStart(WriteBudget budget, LeaseRequest request) {
    return budget.allowsStart(false)
        && (!budget.isHeld()
            || !new HoldProbes(reader.leases(), reader.statistics())
                .front(request, 1, clock.instant())
                .isEmpty());
  }

  private boolean allowsLease(String queue) {
    return limits(queue).allowed(signal.notBeforeSignal(clock.instant())) > 0;
  }

  private boolean leasesOrJoinsLine(String queue) {
    LeaseLimits limits = limits(queue);
    Instant now = signal.notBeforeSignal(clock.instant());
    return limits.allowed(now) > 0 || limits.joinsLine(now);
  }

  private LeaseLimits limits(String queue) {
    Namespace namespace = reader.namespaces().namespace(NamespaceName.of(queue));
    return reader.leases().limits(queue, namespace == null ? Quota.NONE : namespace.quota());
  }

  /// Returns null if the job has since been deleted, or has lost the handler and didn't keep the
  /// execution's payload. Its lease then expires.
  private @Nullable GrantedLease granted(Reply.LeasesTaken.Taken taken, boolean isResumable) {
    StoredLease lease = taken.lease();
    Job job = taken.job() == null ? reader.job(lease.job()) : taken.job();
    if (job == null
        || !(job.spec().target() instanceof Target.Worker target)
        || !(target.handler().equals(lease.holder().handler())
            || StepRecords.of(reader.notes(), lease.job(), lease.due()) != null
            || reader.notes().payload(lease.job(), lease.due()) != null)) {
      return null;
    }
    ExecutionInputs inputs =
        ExecutionInputs.of(reader, job.number(), job.spec(), lease.due(), taken.mayBeTriggered());
    SlotEntry entry = entry(taken);
    Instant leasedAt = lease.timing().leasedAt();
    return new GrantedLease(
        tokens.of(lease.id()),
        job.id(),
        Objects.requireNonNull(lease.holder().handler()),
        lease.due(),
        lease.attempt(),
        lease.fence(),
        inputs.payload() != null ? inputs.payload() : target.payload(),
        lease.progress().checkpoint(),
        lease.timing().expiresAt(),
        lease.timing().terms(),
        inputs.after(),
        reporter.traces().context(job, lease.id()),
        ShutdownReturns.left(reader.notes(), job.spec(), lease),
        isResumable ? steps(taken, job) : null,
        entry != null && retries.isLastAttempt(job.spec(), entry, leasedAt),
        entry == null ? 0 : retries.failuresWith(entry, leasedAt) - 1,
        job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE,
        job.spec().placement(),
        entry == null ? null : MovedFrom.of(job.spec(), lease.due(), entry.cause().origin()));
  }

  private @Nullable SlotEntry entry(Reply.LeasesTaken.Taken taken) {
    StoredLease lease = taken.lease();
    // The entry of an ordinary first attempt is known without a query.
    return lease.attempt() == 1 && !taken.mayBeTriggered()
        ? new SlotEntry(0, lease.due(), lease.job(), lease.due(), 1)
        : reader.openExecutions().entry(lease.job(), lease.due());
  }

  private StepList steps(Reply.LeasesTaken.Taken taken, Job job) {
    // A dependent job can restart without being redelivered itself.
    StepRecords records =
        taken.mayBeTriggered() || job.spec().schedule() instanceof Schedule.After
            ? StepRecords.of(reader.notes(), job.number(), taken.lease().due())
            : null;
    StepList list = records == null ? StepList.EMPTY : records.list();
    StoredLease lease = taken.lease();
    StepList.Replay replay =
        new StepList.Replay(
            records == null ? List.of() : records.marks(),
            lease.attempt() == 1
                ? null
                : reader.notes().note(lease.job(), lease.due(), ExecutionNote.FAILED_STEP));
    return list.forLease(records == null ? 0 : records.state().lastOrder(), replay);
  }

  @Override
  public void onWork(Consumer<String> listener) {
    signal.listen(listener);
  }

  @Override
  public List<ReportResult> report(List<LeaseReport> reports, boolean isDeferrable) {
    return reporter.report(reports, isDeferrable);
  }

  @Override
  public ResultPage<LeaseStatus, LeaseStatus.Position> leases(
      LeaseStatus.Filter filter,
      LeaseStatus.@Nullable Position after,
      int limit,
      Consistency consistency) {
    commandClient.catchUp(consistency);
    return new LeaseLister(reader).page(filter, after, limit);
  }

  @Override
  public QueueLeases leasesOf(String queue) {
    QueueTicket first = reader.leases().firstReady(queue);
    Instant readySince = first != null && allowsLease(queue) ? first.asked() : null;
    long leased = reader.leases().count(queue);
    return new QueueLeases(
        leased, leased == 0 ? List.of() : new LeaseLister(reader).holders(queue), readySince);
  }
}
