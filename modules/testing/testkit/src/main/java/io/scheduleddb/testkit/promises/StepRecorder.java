package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.ReferenceReplica;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Follows the steps and children in the log, and checks that each is stored once, only by the
/// current lease, and reaches every later lease unchanged.
public final class StepRecorder extends Promise {
  private final ReferenceReplica replica;
  private final JobStore.Reader store;
  private final SimulationTrace trace;
  private final WaitsEndOnTime waits;
  private final ResumableExecutionsEnd endings;
  private final Map<List<Object>, SeenSteps> executions = new LinkedHashMap<>();
  private final Set<JobId> children = new HashSet<>();

  public StepRecorder(SimulatedCluster cluster, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.store = replica.reader();
    this.trace = trace;
    this.waits = new WaitsEndOnTime(store);
    this.endings = new ResumableExecutionsEnd(store);
  }

  /// Returns the committed state, after checking it.
  public JobStore.Reader store() {
    replica.catchUp(this::applied);
    return store;
  }

  /// Checks the steps that a worker has received, unless its lease has ended since.
  public void received(GrantedLease lease) {
    Job job = store().job(lease.job());
    StoredLease current = job == null ? null : store.leases().lease(job.number(), lease.due());
    StepList list = lease.steps();
    if (list == null
        || current == null
        || !current.phase().isOpen()
        || current.fence() != lease.fence()) {
      return;
    }
    SeenSteps seen = seen(current.job(), current.due());
    check(seen.values.equals(list.values()), "a lease lacks the acknowledged steps", lease, list);
    for (StoredStep step : list.steps()) {
      check(
          (step.kind() == StoredStep.Kind.FAILURE) == seen.failures.contains(step.name()),
          "a step's failure and result were confused",
          lease,
          step);
      if (step.kind() == StoredStep.Kind.CHILDREN && step.isDone()) {
        ChildCounts counts = step.group().counts();
        check(
            seen.deadlines.containsKey(step.name()), "a group resolved before it was sealed", step);
        check(
            counts.equals(seen.resolved.computeIfAbsent(step.name(), _ -> counts)),
            "a group resolved twice",
            step);
        waits.checkCounts(seen, step);
      }
    }
  }

  /// Checks that no record is left, once all jobs have been purged.
  public void checkPurged() {
    for (SeenSteps seen : List.copyOf(executions.values())) {
      var left = store().notes().range(seen.job, seen.due, "", "~", 1);
      check(left.isEmpty(), "a purge left a record behind", seen, left);
    }
  }

  private SeenSteps seen(long job, Instant due) {
    return executions.computeIfAbsent(List.of(job, due), _ -> new SeenSteps(job, due));
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    boolean isRedelivering = false;
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      trace.note(entry.time(), "log", entry.position(), command, "->", replies.get(i));
      applied(command, replies.get(i), entry.time());
      isRedelivering |= command instanceof ManualRunCommand.RedeliverExecution;
    }
    waits.applied(entry.time(), children, isRedelivering);
    endings.applied(executions.values(), isRedelivering);
  }

  private void applied(Command command, Reply reply, Instant now) {
    switch (command) {
      case LeaseCommand.TakeLeases take when reply instanceof Reply.LeasesTaken(var leases) ->
          leases.forEach(each -> taken(each.lease(), take.request()));
      case LeaseCommand.ReportLeases(var reports)
          when reply instanceof Reply.LeasesReported(var results) ->
          IntStream.range(0, reports.size())
              .forEach(i -> reported(reports.get(i), results.get(i), now));
      case LeaseCommand.ExpireLease expire when reply instanceof Reply.Done ->
          seen(expire.lease().job(), expire.lease().due()).lease = null;
      case JobCommand.CreateChildren create when reply instanceof Reply.ChildrenCreated created ->
          created(create, created);
      case ManualRunCommand.RetryJob retry
          when !retry.keepsSleeps() && reply instanceof Reply.Changed(Job job) ->
          waits.retried(job.number());
      case ManualRunCommand.RedeliverExecution redeliver
          when reply instanceof Reply.Placed placed ->
          redelivered(seen(placed.job().number(), placed.due()), redeliver.options().steps());
      default -> {}
    }
  }

  private void taken(StoredLease lease, LeaseRequest request) {
    SeenSteps seen = seen(lease.job(), lease.due());
    check(
        seen.lease == null || seen.lease.equals(lease.id()), "an execution has two leases", lease);
    check(
        request.isResumable() || !seen.hasSteps(),
        "steps went to a worker that repeats them",
        lease);
    seen.lease = lease.id();
  }

  private SeenSteps holder(LeaseId lease) {
    SeenSteps seen = seen(lease.job(), lease.due());
    check(lease.equals(seen.lease), "an ended lease changed the steps", lease);
    return seen;
  }

  private void reported(LeaseCommand.Report report, ReportResult result, Instant now) {
    if (result instanceof ReportResult.StepSaved saved
        && report.action() instanceof LeaseReport.SaveStep(var name, var value, var isFailure)) {
      check(
          saved.applied() == (holder(report.lease()).values.putIfAbsent(name, value) == null),
          "the first value of a step didn't win",
          report);
      if (saved.applied() && isFailure) {
        holder(report.lease()).failures.add(name);
      }
    } else if (result instanceof ReportResult.Accepted accepted) {
      SeenSteps seen = seen(report.lease().job(), report.lease().due());
      if (report.action() instanceof LeaseReport.Suspend wait && accepted.outcome() == null) {
        waits.suspended(holder(report.lease()), report.lease(), wait, now);
      }
      seen.lease = null;
      seen.isCompleted = accepted.outcome() == Outcome.COMPLETED;
    }
  }

  private void created(JobCommand.CreateChildren create, Reply.ChildrenCreated reply) {
    SeenSteps seen = holder(create.lease());
    endings.created(create.parent(), reply.ids());
    Map<String, JobId> group = seen.groups.computeIfAbsent(create.group(), _ -> new TreeMap<>());
    for (int i = 0; i < reply.ids().size(); i++) {
      JobId id = reply.ids().get(i);
      JobId known = group.putIfAbsent(create.keys().get(i), id);
      check(
          reply.created().contains(i) ? known == null && children.add(id) : id.equals(known),
          "a key created two jobs",
          create);
      check(
          known != null || !seen.deadlines.containsKey(create.group()),
          "a sealed group grew",
          create);
      if (known == null) {
        seen.latestChildren.merge(
            create.group(),
            create.jobs().get(i).firstDue(),
            BinaryOperator.maxBy(Instant::compareTo));
      }
    }
  }

  private void redelivered(SeenSteps seen, RedeliveryOptions.Steps steps) {
    if (steps == RedeliveryOptions.Steps.RESTART
        || (steps == RedeliveryOptions.Steps.KEEP && seen.isCompleted)) {
      executions.remove(List.<Object>of(seen.job, seen.due));
    } else {
      reopen(seen, steps == RedeliveryOptions.Steps.REDELIVER_CHILDREN);
    }
  }

  private void reopen(SeenSteps seen, boolean withChildren) {
    seen.resolved.clear();

    if (withChildren) {
      seen.children()
          .flatMap(id -> Stream.ofNullable(store.job(id)))
          .flatMap(job -> executions.values().stream().filter(each -> each.job == job.number()))
          .forEach(child -> reopen(child, true));
    }
  }
}
