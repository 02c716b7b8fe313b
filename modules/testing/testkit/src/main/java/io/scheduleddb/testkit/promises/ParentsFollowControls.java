package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// No descendant of a cancelled execution gets a lease. A pause holds suspended executions, their
/// new children and their group timeouts. Only descendants use a key that an execution holds.
/// Children have their parent's priority, and the steps of an execution see one payload.
public final class ParentsFollowControls extends Promise {
  /// The name of the step that stores the payload.
  public static final String PAYLOAD_STEP = "payload";

  /// What the log shows of an execution that has had a lease.
  private static final class Started {
    private final StoredLease first;
    private final boolean holdsKey;
    private boolean isSuspended;
    private boolean isCancelled;
    private @Nullable Instant heldSince;
    private Instant awaitedAt = Instant.EPOCH;
    private @Nullable Instant groupDeadline;

    Started(StoredLease first, boolean holdsKey) {
      this.first = first;
      this.holdsKey = holdsKey;
    }
  }

  private final ReferenceReplica replica;
  private final JobStore.Reader store;
  private final SimulationTrace trace;
  private final int keyLimit;
  private final Map<List<Object>, Started> started = new LinkedHashMap<>();
  private final Map<JobId, Started> parents = new HashMap<>();
  private final Set<LeaseId> taken = new HashSet<>();
  private final Map<Long, JobId> ids = new HashMap<>();

  /// @param keyLimit the limit of the only key, or 0 if there is none or it can change
  public ParentsFollowControls(SimulatedCluster cluster, int keyLimit, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.store = replica.reader();
    this.keyLimit = keyLimit;
    this.trace = trace;
  }

  /// Checks the entries that have been committed since the last call.
  public void catchUp() {
    replica.catchUp((entry, replies) -> {
      for (int i = 0; i < replies.size(); i++) {
        Command command = entry.commands().get(i).unwrapped();
        trace.note(entry.time(), "log", entry.position(), command, "->", replies.get(i));
        applied(command, replies.get(i), entry.time());
      }
      long leases = started.values().stream().filter(this::hasLeaseWithKey).count();
      check(keyLimit == 0 || leases <= keyLimit, "a key has too many leases", leases);
    });
  }

  /// Checks a lease that a worker has received.
  public void received(GrantedLease lease) {
    catchUp();
    StepList list = Objects.requireNonNull(lease.steps());
    String seen = list.values().get(PAYLOAD_STEP);
    check(
        seen == null || seen.equals(lease.payload()), "an execution saw two payloads", lease, seen);
    Job job = store.job(lease.job());
    Started execution =
        job == null ? null : started.get(List.<Object>of(job.number(), lease.due()));
    Instant deadline = execution == null ? null : execution.groupDeadline;
    for (StoredStep step : list.steps()) {
      check(
          !step.group().timedOut() || (deadline != null && !deadline.isAfter(step.endedAt())),
          "a group timed out early",
          lease,
          step,
          deadline);
    }
  }

  private void applied(Command command, Reply reply, Instant now) {
    switch (command) {
      case LeaseCommand.TakeLeases _ when reply instanceof Reply.LeasesTaken(var leases) ->
          leases.forEach(each -> taken(each.lease()));
      case LeaseCommand.ReportLeases(var reports)
          when reply instanceof Reply.LeasesReported(var results) && !results.isEmpty() -> {
        if (results.getFirst() instanceof ReportResult.Accepted
            && reports.getFirst().action() instanceof LeaseReport.Suspend wait) {
          suspended(of(reports.getFirst().lease()), wait, now);
        }
      }
      case JobCommand.CreateChildren create when reply instanceof Reply.ChildrenCreated created ->
          created(create, created);
      case JobCommand.CancelJob _ when reply instanceof Reply.Cancelled(Job job, _) ->
          of(job)
              .forEach(each ->
                  each.isCancelled |=
                      isOpen(each)
                          || store.outcome(job.number(), each.first.due()) == Outcome.CANCELLED);
      case PauseCommand.PauseJob _ when reply instanceof Reply.Changed(Job job) ->
          of(job).forEach(each -> each.heldSince = Objects.requireNonNullElse(each.heldSince, now));
      case PauseCommand.EndPause _
          when reply instanceof Reply.Changed(Job job) && job.status() != JobStatus.PAUSED ->
          of(job).forEach(each -> resumed(each, now));
      default -> {}
    }
  }

  private void taken(StoredLease lease) {
    Job job = store.job(lease.job());
    Started own = started.get(List.<Object>of(lease.job(), lease.due()));
    if (job == null || !taken.add(lease.id())) {
      return;
    }
    ids.put(job.number(), job.id());
    List<Started> ancestors = new ArrayList<>();
    for (Started each = parents.get(job.id());
        each != null;
        each = parents.get(ids.get(each.first.job()))) {
      ancestors.add(each);
    }
    check(
        ancestors.stream().noneMatch(each -> each.isCancelled),
        "a descendant of a cancelled execution started",
        job.id());
    Started controlled = own != null ? own : ancestors.stream().findFirst().orElse(null);
    check(
        controlled == null
            || controlled.heldSince == null
            || !isOpen(controlled)
            || (own != null && !own.isSuspended),
        "a pause didn't hold an execution",
        job.id());
    boolean hasKey = job.spec().placement().key() != null;
    for (Started other : hasKey && keyLimit == 1 ? started.values() : List.<Started>of()) {
      check(
          !other.holdsKey || !isOpen(other) || other.equals(own) || ancestors.contains(other),
          "an execution took a key that another holds",
          job.id(),
          other.first);
    }
    Started current =
        started.computeIfAbsent(
            List.of(lease.job(), lease.due()), _ -> new Started(lease, hasKey && holdsKey(job)));
    current.isSuspended = false;
  }

  private boolean holdsKey(Job job) {
    Queue queue = store.queues().queue(job.spec().placement().name());
    return Objects.requireNonNullElse(
        job.spec().policies().holdKey(),
        queue == null || queue.keyBackoff() != Queue.KeyBackoff.RELEASE);
  }

  private static void suspended(Started execution, LeaseReport.Suspend wait, Instant now) {
    execution.isSuspended = true;
    if (wait instanceof LeaseReport.AwaitChildren group
        && group.timeout() != null
        && execution.groupDeadline == null) {
      execution.awaitedAt = now;
      execution.groupDeadline = now.plus(group.timeout());
    }
  }

  private static void resumed(Started execution, Instant now) {
    Instant since = execution.heldSince;
    execution.heldSince = null;
    if (since != null
        && execution.groupDeadline != null
        && since.isBefore(execution.groupDeadline)) {
      Instant from = since.isAfter(execution.awaitedAt) ? since : execution.awaitedAt;
      execution.groupDeadline = execution.groupDeadline.plus(Duration.between(from, now));
    }
  }

  private void created(JobCommand.CreateChildren create, Reply.ChildrenCreated reply) {
    Job parent = store.job(create.parent());
    for (int index : reply.created()) {
      parents.put(reply.ids().get(index), of(create.lease()));
      check(
          parent == null
              || create.jobs().get(index).spec().placement().priority()
                  == parent.spec().placement().priority(),
          "a child lacks its parent's priority",
          create);
    }
  }

  private Started of(LeaseId lease) {
    return Objects.requireNonNull(started.get(List.<Object>of(lease.job(), lease.due())));
  }

  private Stream<Started> of(Job job) {
    return started.values().stream().filter(each -> each.first.job() == job.number());
  }

  private boolean isOpen(Started execution) {
    return store.openExecutions().entry(execution.first.job(), execution.first.due()) != null;
  }

  private boolean hasLeaseWithKey(Started execution) {
    StoredLease lease = store.leases().lease(execution.first.job(), execution.first.due());
    Job job = lease == null || !lease.phase().isOpen() ? null : store.job(lease.job());
    return job != null && job.spec().placement().key() != null;
  }
}
