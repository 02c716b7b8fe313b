package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.testkit.promises.ReferenceReplica;
import io.scheduleddb.testkit.promises.RepairsAreSafe;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/// A random history in which jobs fail and pile up in a queue, while users trigger them, redeliver
/// the failures and empty the queue. Some commands arrive seconds after their selection was read.
final class RepairsHistory {
  private static final int STEPS = 50;
  private static final int JOBS = 12;
  private static final String QUEUE = "shop";
  private static final LeaseRequest POLL = new LeaseRequest(QUEUE, List.of("run"), "w", 1, null);
  private static final QueueBacklog.Selection BACKLOG =
      new QueueBacklog.Selection(QUEUE, ContentFilter.ANY, QueueBacklog.Position.START);
  private static final HistoryEntry.Filter FAILED =
      new HistoryEntry.Filter(Set.of(Outcome.FAILED), null, Map.of(), null, null);

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final ReferenceReplica replica;
  private final RepairsAreSafe promise = new RepairsAreSafe();

  RepairsHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    cluster = setup.start(random.nextBoolean());
    replica = new ReferenceReplica(cluster);
    cluster.receiver =
        (_, call) -> {
          trace.note(cluster.now(), "call", call.job(), call.due());
          catchUp();
          promise.called(call);
          return new SimulatedCallSender.Response(
              List.of(200, 400, 500).get(random.nextInt(3)), millis(2_000));
        };
  }

  void play() {
    LeaseUsers.insist(
        cluster,
        new QueueCommand.PutQueue(new Queue(QUEUE, null, random.nextInt(4), 1, false, null), true));
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      run(random.nextInt(JOBS));
      repair();
      if (random.nextInt(4) == 0) {
        faults.step();
      }
      cluster.advance(millis(2_000));
      catchUp();
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(30));
    var _ = new SimulatedWorker(cluster, POLL, false, this::complete);
    setup.awaitExecutions();
    catchUp();
  }

  private void complete(GrantedLease lease) {
    LeaseReport report = new LeaseReport(lease.token(), new LeaseReport.Complete(null));
    ask(services -> services.leases().report(List.of(report)));
  }

  private void catchUp() {
    replica.catchUp((entry, replies) -> {
      trace.note(entry.time(), "log", entry.commands(), "->", replies);
      promise.afterEntry(entry, replies, replica.reader());
    });
  }

  /// Creates a job, or triggers it if it exists.
  private void run(int index) {
    JobId id = new JobId("job-" + index);
    if (replica.reader().job(id) != null) {
      ask(services -> services.jobs().trigger(id, null, null, null, Precondition.none()));
      return;
    }
    JobValues job = new JobValues().set(JobSchema.ID, id.value()).set(JobSchema.QUEUE, QUEUE);
    job.set(JobSchema.MAX_ATTEMPTS, 2L).set(JobSchema.CONCURRENCY_KEY, index % 5 == 0 ? "k" : null);
    switch (index) {
      case 0, 1 ->
          job.set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(7)))
              .set(JobSchema.OVERLAP_POLICY, Policies.Overlap.QUEUE);
      case 2 -> job.set(JobSchema.FIXED_DELAY, Duration.ofSeconds(5));
      default -> job.set(JobSchema.DELAY, Duration.ZERO);
    }
    if (index % 3 == 1) {
      job.set(JobSchema.HANDLER, "run").set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(4));
    } else {
      job.set(JobSchema.WEBHOOK_URL, "http://shop.test/");
    }
    setup.conditions.place(job);
    ask(services -> services.jobs().create(new JobDraft(job, null, null, NamespaceName.DEFAULT)));
  }

  private void repair() {
    switch (random.nextInt(12)) {
      case 0 -> ask(services -> services.executions().emptyQueue(BACKLOG, null, null, () -> true));
      case 1 ->
          replica
              .reader()
              .openExecutions()
              .backlog(BACKLOG, cluster.now(), JOBS)
              .items()
              .forEach(item ->
                  submitLater(
                      new ManualRunCommand.CancelExecution(
                          item.id(), item.entry().due(), "emptied", List.of(), QUEUE)));
      case 2 ->
          ask(services ->
              services
                  .redeliveries()
                  .redeliver(FAILED, null, JOBS, RedeliveryOptions.because(null)));
      case 3, 4 -> submitLater(new ManualRunCommand.RedeliverExecutions(failures(), null, false));
      default -> submitLater(new LeaseCommand.TakeLeases(POLL, "node"));
    }
  }

  private List<HistoryCommand.Recorded> failures() {
    return replica.reader().settled(FAILED, null, JOBS, Long.MAX_VALUE).page().items().stream()
        .map(HistoryEntry::place)
        .map(place -> new HistoryCommand.Recorded(place.job(), place.due(), place.recordedAt()))
        .toList();
  }

  private void submitLater(Command command) {
    cluster.after(
        millis(3_000),
        () -> {
          var _ = cluster.someNode().submit(command);
        });
  }

  private void ask(Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      node.ask(request);
    }
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1L + random.nextInt(below));
  }
}
