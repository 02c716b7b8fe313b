package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.StoredStep;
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

/// Runs one lease of a random handler. Its operations follow from the job's ID, but their order can
/// change between leases, as after a deployment. Its payload is its depth.
final class ResumableHandler {
  private static final int MAX_DEPTH = 2;

  private final SimulatedCluster cluster;
  private final Random random;
  private final GrantedLease lease;
  private final Consumer<JobId> created;
  private final Map<String, StoredStep> stored = new HashMap<>();
  private final List<String> names = new ArrayList<>();
  private final int depth;

  ResumableHandler(SimulatedCluster cluster, GrantedLease lease, Consumer<JobId> created) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.lease = lease;
    this.created = created;
    this.depth = Integer.parseInt(Objects.requireNonNull(lease.payload()));
    if (lease.steps() != null) {
      lease.steps().steps().forEach(step -> stored.put(step.name(), step));
      SplittableRandom program = new SplittableRandom(lease.job().value().hashCode());
      for (int i = 0; i < 2 * (MAX_DEPTH - depth) - program.nextInt(3); i++) {
        names.add(List.of("step", "sleep", "group").get(program.nextInt(3)) + i);
      }
    }
    if (random.nextInt(6) == 0) {
      Collections.shuffle(names, random);
    }
  }

  /// Schedules the next operation. Sometimes it comes after the lease has expired.
  void proceed() {
    cluster.after(millis(random.nextInt(25) == 0 ? 9_000 : 200), this::operate);
  }

  private void operate() {
    String name = names.isEmpty() ? null : names.removeFirst();
    StoredStep step = stored.get(name);
    if (random.nextInt(6) == 0) {
      report(interruption());
    } else if (name == null) {
      report(new LeaseReport.Complete("1"));
    } else if (name.startsWith("step")) {
      report(
          new LeaseReport.SaveStep(
              name, Integer.toString(random.nextInt()), random.nextInt(4) == 0));
      proceed();
    } else if (step != null && step.isDone()) {
      if (step.group().counts().isComplete() || random.nextBoolean()) {
        proceed();
      } else {
        report(new LeaseReport.Fail("incomplete", true, null, null, null));
      }
    } else if (name.startsWith("sleep")) {
      report(new LeaseReport.Sleep(name, millis(15_000), null));
    } else {
      fanOut(name);
    }
  }

  private LeaseReport.Action interruption() {
    return switch (random.nextInt(4)) {
      case 0 -> new LeaseReport.Release(millis(500), null);
      case 1 -> new LeaseReport.Snooze(millis(3_000).plusSeconds(1), null);
      default -> new LeaseReport.Fail("failed", random.nextBoolean(), null, null, null);
    };
  }

  /// Creates children in several requests, so that some end before the group is sealed.
  private void fanOut(String group) {
    if (random.nextInt(3) == 0) {
      report(new LeaseReport.AwaitChildren(group, random.nextInt(3) == 0 ? millis(6_000) : null));
      return;
    }
    SequencedMap<String, JobDraft> drafts = new TreeMap<>(Map.of("k" + random.nextInt(3), child()));
    Reply.ChildrenCreated reply =
        cluster
            .someNode()
            .await(services ->
                services
                    .steps()
                    .createChildren(lease.token(), NamespaceName.DEFAULT, group, drafts));
    if (reply != null) {
      reply.ids().forEach(created);
    }
    cluster.after(millis(700), () -> fanOut(group));
  }

  private JobDraft child() {
    JobValues job =
        ResumableHistory.job(depth + 1, random)
            .set(JobSchema.DELAY, random.nextBoolean() ? Duration.ZERO : millis(8_000));
    if (random.nextInt(4) == 0) {
      job.set(JobSchema.HANDLER, null)
          .set(JobSchema.WORK_TIMEOUT, null)
          .set(JobSchema.WEBHOOK_URL, "http://child.test/");
    }
    return new JobDraft(job, null, null, NamespaceName.DEFAULT);
  }

  private void report(LeaseReport.Action action) {
    var _ =
        cluster
            .someNode()
            .await(services ->
                services.leases().report(List.of(new LeaseReport(lease.token(), action))));
  }

  private Duration millis(int below) {
    return Duration.ofMillis(1 + random.nextInt(below));
  }
}
