package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.HistoryIsPurgedInOrder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;

/// A random history of worker jobs that succeed, fail with output or are cancelled, under long
/// periods of disk pressure. An outbox creates them, and resends each row until it confirms it.
final class PurgeOrderHistory implements SimulationObserver {
  private static final int STEPS = 90;
  private static final String QUEUE = "q";

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final HistoryIsPurgedInOrder promise;
  private final List<JobDraft> rows = new ArrayList<>();
  private long appliedIndex;

  PurgeOrderHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    promise = new HistoryIsPurgedInOrder(!setup.conditions.purges());
    cluster = setup.start(false);
    cluster.purgesAllHistory = true;
    cluster.observer = this;
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    var _ =
        new SimulatedWorker(
            cluster, new LeaseRequest(QUEUE, List.of("h"), "w", 1, null), false, this::work);
    for (int i = 0; i < STEPS; i++) {
      cluster.advance(Duration.ofMillis(random.nextInt(5_000)));
      cluster.diskPressure = i > STEPS / 3 && i % 40 > 0;
      act(i);
      if (i % 6 == 0) {
        faults.step();
      }
    }
    setup.operator().endFaults();
    cluster.diskPressure = true;
    cluster.advance(Duration.ofMinutes(13));
    promise.ended(Objects.requireNonNull(cluster.leader()).reader());
    LeftoverCheck.checkEqual(cluster);
  }

  private void work(GrantedLease lease) {
    LeaseReport report =
        random.nextInt(5) < 3
            ? new LeaseReport(
                lease.token(),
                new LeaseReport.Fail("failed", false, null, null, null),
                new AttemptOutput("log", "trace", null))
            : new LeaseReport(lease.token(), new LeaseReport.Complete(null));
    cluster.after(
        Duration.ofMillis(1 + random.nextInt(2_000)),
        () -> ask("report", it -> it.leases().report(List.of(report))));
  }

  private void act(int step) {
    int choice = random.nextInt(10);
    if (choice < 4 || rows.isEmpty()) {
      rows.add(draw("row-" + step));
      send(rows.getLast());
    } else if (choice < 7) {
      // Without its key, a row is like one that is resent after the key has expired.
      JobDraft row = rows.get(random.nextInt(rows.size()));
      send(new JobDraft(row.values(), row.fingerprint(), null, row.namespace()));
    } else if (choice < 9) {
      String key = Objects.requireNonNull(rows.removeLast().idempotencyKey());
      ask(
          "confirm " + key,
          it -> {
            it.jobs().confirm(List.of(key));
            return key;
          });
    } else {
      JobId id = Objects.requireNonNull(rows.getLast().id());
      ask("cancel " + id, it -> it.jobs().cancel(id, null, Precondition.none()));
    }
  }

  private JobDraft draw(String id) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "h")
            .set(JobSchema.DELAY, Duration.ofSeconds(3))
            .set(JobSchema.MAX_ATTEMPTS, 2L);
    String key =
        IdempotencyKey.OUTBOX_PREFIX
            + "%011x%014x".formatted(cluster.now().toEpochMilli(), id.hashCode() & 0xfffffff);
    return new JobDraft(setup.conditions.place(job), id, key, NamespaceName.DEFAULT);
  }

  private void send(JobDraft row) {
    ask("send " + row.id(), it -> it.jobs().create(row));
  }

  private void ask(String what, Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      setup.trace.note(cluster.now(), what, node);
      var _ = node.ask(request);
    }
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() > appliedIndex) {
      appliedIndex = entry.position().index();
      for (int i = 0; i < replies.size(); i++) {
        promise.logged(entry.commands().get(i).unwrapped(), replies.get(i), node.reader());
      }
    }
  }
}
