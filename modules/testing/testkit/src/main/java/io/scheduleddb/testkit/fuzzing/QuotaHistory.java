package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.promises.QuotaRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One random history of a namespace that runs into its quotas while nodes fail. It has its own
/// cluster, because deleting a namespace removes its jobs, which the promises of [RandomHistory]
/// don't allow for.
final class QuotaHistory {
  private static final NamespaceName TEAM = new NamespaceName("limited");
  private static final int STEPS = 30;
  private static final int MAX_IDLE_ROUNDS = 60;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final Quota callLimits;
  private final QuotaRecorder recorder;
  private final boolean deletesNamespace;
  private int jobs;

  QuotaHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    cluster = setup.start(false);
    callLimits = new Quota(0, null, maybeRate(), random.nextInt(3));
    deletesNamespace = random.nextInt(3) == 0;
    recorder = new QuotaRecorder(cluster, trace, TEAM, callLimits);
    cluster.observer = recorder;
    cluster.receiver =
        (node, delivery) -> {
          Duration duration = Duration.ofMillis(1 + random.nextInt(1_500));
          recorder.arrived(node, delivery, duration);
          return new SimulatedCallSender.Response(200, duration);
        };
  }

  void play() {
    NodeFaults faults = new NodeFaults(cluster);
    cluster.advance(Duration.ofMillis(1_500));
    submit(limits());
    for (int i = 0; i < STEPS; i++) {
      act();
      faults.step();
      cluster.advance(Duration.ofMillis(random.nextInt(3_000)));
    }
    setup.operator().endFaults();
    cluster.advance(Duration.ofSeconds(40));
    // Leave the quotas in place, to check that they delay notifications but don't block them.
    for (int round = 0; round < MAX_IDLE_ROUNDS && !isIdle(); round++) {
      cluster.advance(Duration.ofSeconds(10));
    }
    recorder.end(Objects.requireNonNull(cluster.leader()).reader());
  }

  private boolean isIdle() {
    SimulatedNode leader = cluster.leader();
    return leader != null
        && leader.reader().notifications().recipients(1).isEmpty()
        && leader.reader().jobs(JobFilter.ALL, 0, Integer.MAX_VALUE).stream()
            .allMatch(job -> job.status().isFinal() || job.id().name().startsWith("later"));
  }

  private void act() {
    switch (random.nextInt(12)) {
      case 0, 1 -> submit(limits());
      case 2 -> submit(job("later" + random.nextInt(3), Duration.ofDays(1)));
      case 3 ->
          submit(new JobCommand.DeleteJob(new JobId(TEAM.qualify("later" + random.nextInt(3)))));
      case 4, 5 ->
          submit(
              new CalendarCommand.PutCalendar(
                  TEAM.qualify("c" + random.nextInt(2)),
                  Exclusions.parse("zone UTC\ndates 2026-06-02"),
                  "x".repeat(1 + random.nextInt(2_000))));
      case 6 ->
          submit(deletesNamespace ? new NamespaceCommand.DeleteNamespace(TEAM, true) : limits());
      default -> {
        for (int burst = random.nextInt(3); burst >= 0; burst--) {
          submit(job("job" + jobs++, Duration.ofSeconds(random.nextInt(3))));
        }
      }
    }
  }

  private Command limits() {
    long maxJobs = random.nextBoolean() ? 0 : 1 + random.nextInt(30);
    long maxBytes = random.nextBoolean() ? 0 : 1 + random.nextInt(12_000);
    return new NamespaceCommand.PutNamespace(
        TEAM,
        new Quota(maxJobs, maybeRate(), callLimits.callRate(), callLimits.concurrency(), maxBytes));
  }

  private Queue.@Nullable Rate maybeRate() {
    return random.nextBoolean()
        ? null
        : new Queue.Rate(2 + random.nextInt(6), Duration.ofSeconds(10));
  }

  private Command job(String id, Duration delay) {
    Instant due = cluster.now().plus(delay).truncatedTo(ChronoUnit.MILLIS);
    JobSpec spec =
        new JobSpec(
            new JobId(TEAM.qualify(id)),
            new Schedule.Once(due),
            Bounds.NONE,
            new Policies(
                Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE),
            new Target.Http(
                "http://work.test/",
                "POST",
                List.of(),
                "{}",
                Target.Body.RAW,
                Duration.ofSeconds(30),
                Target.Proof.NONE),
            new RetryPolicy(
                20, Duration.ofSeconds(1), 1, Duration.ofSeconds(1), false, Duration.ofHours(2)),
            new JobMetadata(null, null, new TreeMap<>()),
            null,
            JobExclusions.NOTHING,
            setup.conditions.place(new JobValues().set(JobSchema.ID, TEAM.qualify(id))).line(),
            JobNotifications.of(
                null, new NotificationRule("http://done.test/" + random.nextInt(2))));
    return new JobCommand.CreateJob(spec, due, null, null);
  }

  private void submit(Command command) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      var _ = node.submit(command);
    }
  }
}
