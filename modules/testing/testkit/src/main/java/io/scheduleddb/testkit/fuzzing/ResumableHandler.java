package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.testkit.promises.StepRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs one lease of a random handler. Its operations follow from the job's ID, but their order can
/// change between leases, as after a deployment. Its payload is its depth.
final class ResumableHandler {
  private static final int MAX_DEPTH = 2;

  private final SimulatedCluster cluster;
  private final Random random;
  private final Conditions conditions;
  private final boolean reliable;
  private final GrantedLease lease;
  private final Consumer<JobId> created;
  private final Map<String, StoredStep> stored = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private final int depth;
  private final StepRecorder recorder;

  /// Whether it sends only what a worker of release 1.2 would.
  private final boolean isLegacy;

  /// The waits that it has left pending while it continues in another branch.
  private final List<LeaseReport.Wait> pending = new ArrayList<>();

  /// @param reliable whether it keeps its order, never fails and never lets its lease expire
  ResumableHandler(
      SimulatedCluster cluster,
      Conditions conditions,
      boolean reliable,
      GrantedLease lease,
      Consumer<JobId> created,
      StepRecorder recorder) {
    this.recorder = recorder;
    this.cluster = cluster;
    this.random = cluster.random();
    this.conditions = conditions;
    this.reliable = reliable;
    this.lease = lease;
    this.created = created;
    this.depth = Integer.parseInt(Objects.requireNonNull(lease.payload()));
    this.isLegacy = Math.floorMod(lease.job().value().hashCode(), 5) == 0;
    if (lease.steps() != null) {
      lease.steps().steps().forEach(step -> stored.put(step.name(), step));
      SplittableRandom program = new SplittableRandom(lease.job().value().hashCode());
      for (int i = 0; i < 2 * (MAX_DEPTH - depth) - program.nextInt(3); i++) {
        String kind =
            List.of("step", "step", "sleep", "sleep", "group", "group", "event")
                .get(program.nextInt(isLegacy ? 6 : 7));
        names.add(
            kind.equals("event") || program.nextBoolean() ? kind + i : StepNames.of(kind, i + 1));
      }
    }
    if (!reliable && random.nextInt(6) == 0) {
      Collections.shuffle(names, random);
    }
  }

  /// Schedules the next operation. Sometimes it comes after the lease has expired.
  void proceed() {
    cluster.after(millis(!reliable && random.nextInt(25) == 0 ? 9_000 : 200), this::operate);
  }

  private void operate() {
    String name = names.isEmpty() ? null : names.removeFirst();
    StoredStep step = stored.get(name);
    if (!reliable && random.nextInt(6) == 0) {
      report(interruption());
    } else if (name == null) {
      // A handler that completes abandons the losers of a race.
      report(
          pending.isEmpty() || random.nextInt(4) == 0
              ? new LeaseReport.Complete("1")
              : new LeaseReport.AwaitAny(pending, null));
    } else if (name.startsWith("step")) {
      runStep(name);
    } else if (step != null && step.isExpiredEvent() && StepNames.use(name) < 3) {
      names.addFirst(StepNames.of(StepNames.plain(name), StepNames.use(name) + 1));
      proceed();
    } else if (step != null && step.isDone()) {
      if (step.group().counts().isComplete() || random.nextBoolean()) {
        proceed();
      } else {
        report(new LeaseReport.Fail("incomplete", true, null, null, null));
      }
    } else if (name.startsWith("sleep")) {
      await(
          new LeaseReport.Sleep(
              name, millis(15_000).multipliedBy(ResumableHistory.pace(conditions)), null));
    } else if (name.startsWith("event")) {
      // With its repetitions, it lasts no longer than a sleep.
      await(
          new LeaseReport.AwaitEvent(
              name, millis(5_000).multipliedBy(ResumableHistory.pace(conditions))));
    } else if (conditions.isEmpty() || (step != null && step.group().sealed())) {
      fanOut(name);
    } else {
      createAll(name, 0);
    }
  }

  /// Stores a step, or throws its error. A step may handle that error first.
  private void runStep(String name) {
    if (reliable || random.nextInt(3) > 0) {
      report(
          new LeaseReport.SaveStep(
              name, Integer.toString(random.nextInt()), random.nextInt(4) == 0));
      proceed();
      return;
    }
    if (random.nextBoolean()) {
      report(new LeaseReport.SaveStep("caught" + lease.attempt(), "1", true));
      report(new LeaseReport.SaveStep("undo" + lease.attempt(), "1"));
    }
    report(new LeaseReport.Fail("failed", false, null, null, null), StepNames.plain(name));
  }

  private LeaseReport.Action interruption() {
    return switch (random.nextInt(5)) {
      case 0 -> new LeaseReport.Release(millis(500), null);
      case 1 -> new LeaseReport.Snooze(millis(3_000).plusSeconds(1), null);
      case 2 ->
          isLegacy
              ? new LeaseReport.Snooze(Duration.ofSeconds(1), null)
              : new LeaseReport.AwaitAny(
                  pending,
                  new LeaseReport.Snooze(
                      random.nextBoolean() ? Duration.ZERO : millis(3_000), null));
      default -> new LeaseReport.Fail("failed", random.nextBoolean(), null, null, null);
    };
  }

  /// Creates children in several requests, so that some end before the group is sealed.
  private void fanOut(String group) {
    if (random.nextInt(3) == 0) {
      await(group);
      return;
    }
    var _ = create(group, random.nextInt(3));
    cluster.after(millis(700), () -> fanOut(group));
  }

  /// Creates a fixed number of children as the SDKs do, which snooze while a quota refuses one.
  /// Some handlers then complete without waiting for them.
  private void createAll(String group, int index) {
    if (index > Math.floorMod(lease.job().value().hashCode(), 3)) {
      if (depth > 0 && conditions.onceIn(2)) {
        report(new LeaseReport.Complete("1"));
      } else {
        await(group);
      }
      return;
    }
    Problem.Kind refusal = create(group, index);
    if (refusal == null) {
      cluster.after(millis(300), () -> createAll(group, index + 1));
    } else if (refusal == Problem.Kind.LIMITED) {
      report(new LeaseReport.Snooze(Duration.ofSeconds(10), null));
    } else {
      report(new LeaseReport.Release(millis(500), null));
    }
  }

  private void await(String group) {
    await(new LeaseReport.AwaitChildren(group, random.nextInt(3) == 0 ? millis(6_000) : null));
  }

  /// Suspends the execution, or continues in another branch.
  private void await(LeaseReport.Wait wait) {
    pending.add(wait);
    if (!isLegacy && !names.isEmpty() && random.nextBoolean()) {
      if (random.nextBoolean()) {
        report(new LeaseReport.BeginWaits(pending));
      }
      proceed();
    } else {
      report(
          pending.size() == 1 && wait instanceof LeaseReport.Suspend single
              ? single
              : new LeaseReport.AwaitAny(pending, null));
    }
  }

  /// Creates a child, and returns null, or the kind of problem that prevented it.
  private Problem.@Nullable Kind create(String group, int index) {
    SequencedMap<String, JobDraft> drafts = new TreeMap<>(Map.of("k" + index, child()));
    Object response =
        cluster
            .someNode()
            .<Object>await(services -> {
              try {
                return services
                    .steps()
                    .createChildren(lease.token(), NamespaceName.DEFAULT, group, drafts);
              } catch (ProblemException refusal) {
                return refusal.problem().kind();
              }
            });
    if (response instanceof Reply.ChildrenCreated reply) {
      reply.ids().forEach(created);
      return null;
    }
    return response instanceof Problem.Kind kind ? kind : Problem.Kind.UNAVAILABLE;
  }

  private JobDraft child() {
    JobValues job =
        ResumableHistory.job(depth + 1, random)
            .set(JobSchema.DELAY, random.nextBoolean() ? Duration.ZERO : millis(8_000));
    if (depth > 0 && conditions.onceIn(2)) {
      job.set(JobSchema.DELAY, millis(60_000).multipliedBy(ResumableHistory.pace(conditions)));
    }
    if (random.nextInt(4) == 0) {
      job.set(JobSchema.HANDLER, null)
          .set(JobSchema.WORK_TIMEOUT, null)
          .set(JobSchema.WEBHOOK_URL, "http://child.test/");
    }
    return new JobDraft(conditions.place(job), null, null, NamespaceName.DEFAULT);
  }

  private void report(LeaseReport.Action action) {
    report(action, null);
  }

  private void report(LeaseReport.Action action, @Nullable String failedStep) {
    Integer after = isLegacy || lease.steps() == null ? null : lease.steps().lastOrder();
    boolean takesMarks =
        action instanceof LeaseReport.SaveStep
            || action instanceof LeaseReport.BeginWaits
            || action instanceof LeaseReport.Suspend;
    List<String> marks =
        takesMarks && random.nextBoolean() ? List.of("m" + random.nextInt(5)) : List.of();
    LeaseReport report =
        after == null
            ? new LeaseReport(lease.token(), action)
            : new LeaseReport(lease.token(), action, AttemptOutput.NONE, after, failedStep, marks);
    List<ReportResult> results =
        cluster.someNode().await(services -> services.leases().report(List.of(report)));
    if (after != null
        && results != null
        && results.getFirst() instanceof ReportResult.StepSaved saved) {
      recorder.received(lease, after, saved);
    }
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1 + random.nextInt(below));
  }
}
