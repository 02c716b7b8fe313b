package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.RedeliveryService.Backfill;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.testkit.promises.EarlyPurgeIsSafe;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A random history in which disk pressure comes and goes, nodes fail, and users repeat their
/// requests after the execution history of their jobs was purged. It is separate from
/// [RandomHistory], whose checkers need the complete execution history.
final class DiskPressureHistory {
  private static final int STEPS = 50;
  private static final NamespaceName TEAM = new NamespaceName("team");

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final EarlyPurgeIsSafe promise = new EarlyPurgeIsSafe();
  private final List<JobDraft> drafts = new ArrayList<>();
  private final Set<JobId> ids = new LinkedHashSet<>();

  DiskPressureHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    cluster = setup.start(true);
    cluster.purgesAllHistory = true;
    cluster.receiver = (_, call) -> receive(call);
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      cluster.advance(Duration.ofMillis(random.nextInt(8_000)));
      observe();
      cluster.diskPressure = random.nextInt(4) > 0;
      act();
      faults.step();
    }
    setup.operator().endFaults();
    cluster.diskPressure = true;
    cluster.advance(Duration.ofSeconds(60));
    promise.ended(Objects.requireNonNull(cluster.leader()).reader(), cluster.now());
    LeftoverCheck.checkEqual(cluster);
  }

  private void observe() {
    SimulatedNode leader = cluster.leader();
    if (leader != null && leader.isRunning()) {
      promise.observe(leader.reader(), ids, cluster.now());
    }
  }

  /// Responds to a call. Whether it fails depends only on its scheduled time, so all attempts of an
  /// execution get the same result.
  private SimulatedCallSender.Response receive(CallSender.Delivery call) {
    trace.note(cluster.now(), "call", call.job(), call.due());
    boolean fails = call.due().getEpochSecond() % 7 < 2;
    promise.arrived(call, !fails, cluster.now());
    return new SimulatedCallSender.Response(
        fails ? 400 : 200, Duration.ofMillis(random.nextInt(300)));
  }

  private void act() {
    if (drafts.size() < 8 || random.nextInt(6) == 0) {
      ask("put", TEAM, services -> services.namespaces().put(TEAM, Quota.NONE));
      JobDraft draft = draw();
      drafts.add(draft);
      ask("create", draft.id(), services -> services.jobs().create(draft));
      return;
    }
    JobDraft draft = drafts.get(random.nextInt(drafts.size()));
    JobId id = Objects.requireNonNull(draft.id());
    if (draft.values().get(JobSchema.INTERVAL) != null) {
      // The time must be in the past on every node's clock.
      Instant past = cluster.now().minusMillis(SimulationSettings.CLOCK_OFF_MS);
      Backfill all = new Backfill(SimulatedCluster.START, past, null, false, null);
      ask("backfill", id, it -> it.redeliveries().backfill(id, all, Precondition.none()));
    } else if (random.nextBoolean()) {
      ask("create again", id, services -> services.jobs().create(draft));
    } else {
      ask("replace", id, services -> services.jobs().replace(draft, Precondition.none()));
    }
  }

  private JobDraft draw() {
    String id = (random.nextBoolean() ? "team/" : "") + "job-" + drafts.size();
    ids.add(new JobId(id));
    JobValues job = new JobValues();
    job.set(JobSchema.ID, id);
    job.set(JobSchema.WEBHOOK_URL, "http://receiver.test/");
    job.set(JobSchema.MAX_ATTEMPTS, 1L);
    if (drafts.size() < 2) {
      job.set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(10)));
      job.set(JobSchema.ANCHOR, SimulatedCluster.START);
    } else {
      Instant due = cluster.now().plusSeconds(random.nextInt(10));
      job.set(JobSchema.TIMESTAMP, due.truncatedTo(ChronoUnit.SECONDS));
    }
    return new JobDraft(setup.conditions.place(job), "print of " + id, null, NamespaceName.of(id));
  }

  private void ask(String what, @Nullable Object subject, Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      trace.note(cluster.now(), what, String.valueOf(subject), node);
      ProblemException refusal = node.ask(request).refusal();
      if (refusal != null) {
        trace.note(cluster.now(), "refused", refusal.problem());
        Invariant.check(
            refusal.problem().kind() != Problem.Kind.INVALID_REQUEST,
            "the history sent an invalid request",
            refusal.problem());
      }
    }
  }
}
