package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.promises.StorageIsSteady;
import io.scheduleddb.testkit.promises.UniqueKeysHold;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;

/// A random history of a worker queue with `keep_completed`, unique keys and audit summaries, in
/// which nodes fail and clients retry their creates after the jobs were purged.
final class SteadyStateHistory implements SimulationObserver {
  private static final int STEPS = 90;
  private static final String QUEUE = "q";
  private static final AuditedRequest CLIENT =
      new AuditedRequest("app", "k", "10.0.0.1", "POST /jobs");

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final UniqueKeysHold uniqueKeys = new UniqueKeysHold();
  private final StorageIsSteady storage;
  private final List<JobDraft> drafts = new ArrayList<>();
  private final List<Job> uniqueJobs = new ArrayList<>();
  private long appliedIndex;

  SteadyStateHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    storage =
        new StorageIsSteady(
            setup.conditions.purges(),
            setup.conditions.has(Conditions.Condition.HEADROOM)
                || setup.conditions.has(Conditions.Condition.QUOTAS));
    cluster = setup.start(false);
    cluster.observer = this;
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    var _ =
        new SimulatedWorker(
            cluster, new LeaseRequest(QUEUE, List.of("h"), "w", 1, null), false, this::work);
    for (int i = 0; i < STEPS; i++) {
      if (i % 10 == 0) {
        configure();
      }
      cluster.advance(Duration.ofMillis(random.nextInt(5_000)));
      act(i);
      if (i % 3 == 0) {
        faults.step();
      }
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofMinutes(1));
    configure();
    cluster.advance(Duration.ofMinutes(13));
    storage.ended(Objects.requireNonNull(cluster.leader()).reader());
    LeftoverCheck.checkEqual(cluster);
  }

  private void configure() {
    submit(
        new QueueCommand.PutQueue(
            new Queue(
                QUEUE,
                null,
                0,
                1,
                false,
                null,
                null,
                JobNotifications.NONE,
                null,
                Queue.Order.OLDEST,
                null,
                StorageIsSteady.KEEP,
                Queue.KeyBackoff.BY_LIMIT,
                KeyOverrides.NONE),
            false));
    submit(
        new NamespaceCommand.PutNamespace(
            new NamespaceName("team"), new Quota(0, null, null, 0, 1)));
    // The leader ends the summaries again, because its disk is unlimited.
    submit(new HistoryCommand.SetAuditMode(AuditMode.SUMMARIES));
  }

  private void work(GrantedLease lease) {
    LeaseReport report =
        new LeaseReport(
            lease.token(),
            random.nextInt(5) == 0
                ? new LeaseReport.Fail("failed", true, null, null, null)
                : new LeaseReport.Complete(null));
    cluster.after(
        Duration.ofMillis(1 + random.nextInt(8_000)),
        () -> ask("report", it -> it.leases().report(List.of(report))));
  }

  private void act(int step) {
    SimulatedNode leader = cluster.leader();
    int choice = random.nextInt(10);
    if (choice < 4 || drafts.isEmpty()) {
      drafts.add(draw());
      create(drafts.getLast());
    } else if (choice < 7) {
      create(drafts.get(random.nextInt(drafts.size())));
    } else if (choice < 9 && !uniqueJobs.isEmpty()) {
      change(
          uniqueJobs.get(uniqueJobs.size() - 1 - random.nextInt(Math.min(4, uniqueJobs.size()))));
    } else if (leader != null
        && leader.isRunning()
        && leader.reader().namespaces().namespace(new NamespaceName("team")) != null) {
      submit(
          new JobCommand.UseKey(
              new IdempotencyKey(
                  "team\"" + step + "x".repeat(StorageIsSteady.LARGE_KEY_LENGTH), "step " + step)));
    }
  }

  private JobValues job() {
    return setup
        .conditions
        .place(new JobValues())
        .set(JobSchema.QUEUE, QUEUE)
        .set(JobSchema.HANDLER, "h")
        .set(JobSchema.DELAY, Duration.ofSeconds(3))
        .set(JobSchema.MAX_ATTEMPTS, 1L);
  }

  private JobDraft draw() {
    String name = "request-" + drafts.size();
    JobValues job = job();
    if (random.nextInt(3) == 0) {
      return new JobDraft(
          job.set(JobSchema.ID, name),
          name,
          null,
          NamespaceName.DEFAULT,
          random.nextBoolean(),
          false,
          false);
    }
    job.set(JobSchema.UNIQUE_KEY, "key-" + random.nextInt(2))
        .set(
            JobSchema.UNIQUE_FOR,
            random.nextInt(5) == 0 ? Duration.ofSeconds(20 + random.nextInt(120)) : null);
    return new JobDraft(
        job, name, (random.nextBoolean() ? "sdb-retry.10s." : "") + name, NamespaceName.DEFAULT);
  }

  private void create(JobDraft draft) {
    ask(
        "create " + draft.fingerprint(),
        it ->
            ScopedValue.where(AuditedRequest.CURRENT, CLIENT).call(() -> it.jobs().create(draft)));
  }

  private void change(Job job) {
    JobId id = job.id();
    JobValues values =
        job()
            .set(JobSchema.ID, id.value())
            .set(JobSchema.UNIQUE_KEY, JobSchema.UNIQUE_KEY.of(job.spec()))
            .set(JobSchema.UNIQUE_FOR, JobSchema.UNIQUE_FOR.of(job.spec()));
    switch (random.nextInt(5)) {
      case 0 -> submit(new JobCommand.DeleteJob(id));
      case 1 -> ask("cancel " + id, it -> it.jobs().cancel(id, null, Precondition.none()));
      case 2 ->
          ask("trigger " + id, it -> it.jobs().trigger(id, null, null, null, Precondition.none()));
      case 3 ->
          submit(
              new ManualRunCommand.RedeliverExecution(
                  id,
                  Objects.requireNonNull(job.nextDue()),
                  new RedeliveryOptions(null, false, false),
                  null));
      default ->
          ask(
              "replace " + id,
              it ->
                  it.jobs()
                      .replace(
                          new JobDraft(values, "put", null, NamespaceName.DEFAULT),
                          Precondition.none()));
    }
  }

  private void ask(String what, Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      trace.note(cluster.now(), what, node);
      var _ = node.ask(request);
    }
  }

  private void submit(Command command) {
    SimulatedNode leader = cluster.leader();
    if (leader != null && leader.isRunning() && !leader.isFrozen()) {
      var _ = leader.submit(command);
    }
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() <= appliedIndex) {
      return;
    }
    appliedIndex = entry.position().index();
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      uniqueKeys.logged(command, replies.get(i), entry.time());
      storage.logged(command, replies.get(i), entry.time());
      LoggedCommand.stored(replies.get(i)).stream()
          .filter(job -> job.spec().policies().unique() != null)
          .forEach(uniqueJobs::add);
    }
  }

  @Override
  public void caughtUp(SimulatedNode node) {
    uniqueKeys.observe(node.reader());
  }
}
