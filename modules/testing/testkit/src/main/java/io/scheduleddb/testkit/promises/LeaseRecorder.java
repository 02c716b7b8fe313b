package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.Outages;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.model.SeenLease.State;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Follows the committed log, maintains a [LeaseModel] and passes the events to the checkers.
public final class LeaseRecorder {
  private final LeaseModel model = new LeaseModel();
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final ReferenceReplica replica;
  private final Outages outages;
  private final List<LeasePromise> promises;

  /// The terms of each job's callbacks, by the log index at which they were stored.
  private final Map<Long, TreeMap<Long, LeaseTerms>> callbackTerms = new HashMap<>();

  /// The fence of the latest call of each callback's attempt.
  private final Map<LeaseId, Long> callFences = new HashMap<>();

  /// The log index at which each job was created.
  private final Map<Long, Long> creationIndexes = new HashMap<>();

  /// The format of the entry that is being applied.
  private int format;

  /// Creates a recorder.
  ///
  /// @param calm whether the history has no faults, which allows stricter checks
  public LeaseRecorder(SimulatedCluster cluster, SimulationTrace trace, boolean calm) {
    this.cluster = cluster;
    this.trace = trace;
    replica = new ReferenceReplica(cluster);
    outages = new Outages(cluster);
    promises =
        List.of(
            new OneLeaseAtATime(model),
            new RepeatsChangeNothing(model),
            new LeasesSurvive(model, outages, calm),
            new LeasesFollowPolicies(model),
            new OnlySafeJobsAreLeasedAhead(model),
            new PausedJobsGetNoLease(model, calm),
            new PostponedWorkRunsOnce(model),
            new CancelIsFinal(model),
            new CheckpointsFollowPayloads(model),
            new BusyWorkersAreNotAbsent(model, calm),
            new MisfiresGetNoLease(model),
            new LeaseLimitsHold(model, calm),
            new LeasesGoInOrder(model),
            new NewWorkIsQueuedWhenDue(model),
            new EveryLeaseEnds(model));
  }

  /// Checks the entries that were committed since the last call, and returns the updated model.
  public LeaseModel catchUp() {
    replica.catchUp(this::applied);
    return model;
  }

  /// Returns the store with everything that was committed.
  public JobStore.Reader store() {
    catchUp();
    return replica.reader();
  }

  /// Returns the job of a call, or null if it has been deleted. Another job may have its ID by the
  /// time that the call arrives.
  public @Nullable Job jobOf(CallSender.Delivery call) {
    Job job = store().job(call.job());
    boolean isLater = job != null && creationIndexes.getOrDefault(job.number(), 0L) > call.fence();
    return isLater ? null : job;
  }

  /// Records a call whose receiver responds after `takes`.
  public void called(CallSender.Delivery call, Duration takes) {
    Job job = jobOf(call);
    trace.note(cluster.now(), "call", call.job(), call.due(), call.attempt(), call.fence(), takes);
    if (job != null) {
      ExecutionKey key = new ExecutionKey(job.number(), call.due());
      if (call.callback() != null) {
        callFences.merge(
            new LeaseId(job.number(), call.due(), call.attempt(), 0), call.fence(), Math::max);
      }
      promises.forEach(promise -> promise.called(key, call, cluster.now(), takes));
    }
  }

  /// Records that a node is about to fail, or has changed its role.
  public void nodeChanged() {
    outages.endIfAvailable();
  }

  /// Runs the final checks.
  public void finish() {
    promises.forEach(promise -> promise.finished(store()));
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    model.now = entry.time();
    format = entry.format();
    model.purged.add(entry);
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      Reply reply = replies.get(i);
      trace.note(entry.time(), "log", entry.position(), command, "->", reply);
      if (!(reply instanceof Reply.Refused || reply instanceof Reply.Stale)) {
        applied(command, reply, entry.position().index());
      }
    }
    promises.forEach(promise -> promise.afterEntry(entry, replies, replica.reader()));
  }

  private void applied(Command command, Reply reply, long index) {
    LoggedCommand.stored(reply).forEach(job -> creationIndexes.putIfAbsent(job.number(), index));
    if (reply instanceof Reply.Stored(Job job, _, _)
        && job.spec().target() instanceof Target.Http http
        && http.lease() != null) {
      callbackTerms.computeIfAbsent(job.number(), _ -> new TreeMap<>()).put(index, http.lease());
    }
    switch (command) {
      case LeaseCommand.TakeLeases take -> taken(take.request(), (Reply.LeasesTaken) reply, index);
      case LeaseCommand.ReportLeases(var reports) -> {
        for (int i = 0; i < reports.size(); i++) {
          reported(reports.get(i), ((Reply.LeasesReported) reply).results().get(i));
        }
      }
      case LeaseCommand.ExpireLease expire -> {
        SeenLease lease = Objects.requireNonNull(model.find(expire.lease()), "an unknown lease");
        promises.forEach(promise -> promise.expired(lease));
        expired(lease, expire.verdict());
      }
      case ExecutionCommand.RecordAttempt(var entry, var call, var verdict, _) -> {
        LeaseId id = new LeaseId(entry.job(), entry.due(), call.number(), 0);
        SeenLease early = model.find(id);
        if (early == null && verdict instanceof Verdict.Leased(var terms)) {
          begin(id, terms, null);
        } else if (early != null && verdict instanceof Verdict.Leased(var terms)) {
          early.terms = terms;
          early.otherTerms = List.of();
        } else if (early != null) {
          early.state = State.DROPPED;
        }
      }
      default -> {
        promises.forEach(promise -> promise.changed(command, reply));
        model.change(command, reply);
      }
    }
  }

  private void expired(SeenLease lease, Verdict verdict) {
    lease.expiredAhead =
        lease.mayBeUnstarted
            && model.job(lease.id.job()).spec().policies().delivery() != Guarantee.AT_MOST_ONCE;
    lease.state = lease.expiredAhead ? State.RELEASED : State.EXPIRED;
    lease.notAgainBefore =
        !lease.expiredAhead && verdict instanceof Verdict.Retry(var at) ? at : Instant.MIN;
  }

  private void taken(LeaseRequest request, Reply.LeasesTaken reply, long index) {
    List<StoredLease> leases = reply.leases().stream().map(Reply.LeasesTaken.Taken::lease).toList();
    promises.forEach(promise -> promise.polled(request, leases, index));
    for (StoredLease lease : leases) {
      if (model.find(lease.id()) == null) {
        begin(lease.id(), termsOf(lease.job()), request);
        Objects.requireNonNull(model.find(lease.id())).mayBeUnstarted =
            leases.indexOf(lease) >= request.max() && LogFeature.EXPIRY_RELEASES_AHEAD.isIn(format);
      }
    }
  }

  private LeaseTerms termsOf(long job) {
    return Objects.requireNonNull(model.job(job).spec().target().lease(), "a job without leases");
  }

  /// Begins the lease of a callback whose call isn't recorded, with the terms of that call.
  private void beginEarly(LeaseId id) {
    TreeMap<Long, LeaseTerms> terms = Objects.requireNonNull(callbackTerms.get(id.job()));
    long fence = Objects.requireNonNull(callFences.get(id), "a report without a call");
    begin(id, Objects.requireNonNull(terms.floorEntry(fence)).getValue(), null);
    Objects.requireNonNull(model.find(id)).otherTerms = List.copyOf(terms.values());
  }

  private void begin(LeaseId id, LeaseTerms terms, @Nullable LeaseRequest request) {
    SeenLease previous = model.latest.get(ExecutionKey.of(id));
    SeenLease lease = new SeenLease(id, model.job(id.job()).spec(), terms, request, model.now);
    lease.checkpoint = previous == null ? null : previous.checkpoint;
    lease.shutdowns = previous == null ? 0 : previous.shutdowns;
    promises.forEach(promise -> promise.leased(lease, previous));
    model.latest.put(ExecutionKey.of(id), lease);
  }

  private void reported(LeaseCommand.Report report, ReportResult result) {
    LeaseId id = report.lease();
    boolean counts =
        result instanceof ReportResult.Extended || result instanceof ReportResult.Accepted;
    if (counts && !id.isOfWorker() && model.find(id) == null) {
      // The report has overtaken the record of its call, or completes a call that was given up.
      beginEarly(id);
    }
    promises.forEach(promise -> promise.reported(report, result));
    SeenLease lease = model.find(id);
    if (counts && lease != null) {
      update(lease, report.action(), result);
    }
  }

  private void update(SeenLease lease, LeaseReport.Action action, ReportResult result) {
    String checkpoint = null;
    switch (action) {
      case LeaseReport.SaveStep _, LeaseReport.BeginWaits _, LeaseReport.Suspend _ ->
          throw new IllegalStateException("only StepRecorder follows " + action);
      case LeaseReport.Heartbeat heartbeat -> {
        lease.lastSignOfLife = model.now;
        lease.mayBeUnstarted = false;
        checkpoint = heartbeat.checkpoint();
      }
      case LeaseReport.Complete _ -> lease.state = State.COMPLETED;
      case LeaseReport.Fail fail -> {
        Instant next = ((ReportResult.Accepted) result).nextAttemptAt();
        lease.state = State.FAILED;
        lease.shutdowns += fail.isShutdown() ? 1 : 0;
        lease.notAgainBefore = next == null ? Instant.MIN : next;
        checkpoint = fail.checkpoint();
      }
      case LeaseReport.Release release -> {
        lease.state = State.RELEASED;
        lease.notAgainBefore = model.now.plus(release.delay());
        checkpoint = release.checkpoint();
      }
    }
    lease.checkpoint = checkpoint == null ? lease.checkpoint : checkpoint;
  }
}
