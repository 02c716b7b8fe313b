package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Acts as the handlers of jobs with children, on top of a [LeaseFixture].
record ParentFixture(Simulation simulation) {
  LeaseFixture workers() {
    return new LeaseFixture(simulation);
  }

  /// Returns a job of the queue `work` that is due now.
  static JobValues job(@Nullable String key) {
    return new JobValues()
        .set(JobSchema.DELAY, Duration.ZERO)
        .set(JobSchema.QUEUE, "work")
        .set(JobSchema.HANDLER, "run")
        .set(JobSchema.CONCURRENCY_KEY, key);
  }

  /// Returns sleeps of an hour with different names.
  static List<LeaseReport.Wait> sleeps(int count) {
    return IntStream.range(0, count)
        .<LeaseReport.Wait>mapToObj(i -> new LeaseReport.Sleep("s" + i, Duration.ofHours(1), null))
        .toList();
  }

  void create(String id, JobValues job) {
    simulation.ask(jobs -> jobs.create(draft(job.set(JobSchema.ID, id))));
    workers().advance(1);
  }

  void keepCompleted(Duration retention) {
    Queue queue = Queue.unlimited("work").copy(it -> it.keepCompleted = retention);
    simulation.apply(new QueueCommand.PutQueue(queue, true));
  }

  /// Adds a child to a group, and returns its ID.
  JobId createChild(GrantedLease parent, String group, String key, JobValues job) {
    SequencedMap<String, JobDraft> drafts = new TreeMap<>(Map.of(key, draft(job)));
    return simulation
        .askServices(
            it -> it.steps().createChildren(parent.token(), NamespaceName.DEFAULT, group, drafts))
        .ids()
        .getFirst();
  }

  /// Leases the jobs that can start within a second.
  List<GrantedLease> poll() {
    workers().advance(1);
    return workers()
        .poll(new LeaseRequest("work", ResumableHandlers.offered(List.of("run")), "w1", 10, null));
  }

  List<JobId> polledIds() {
    return poll().stream().map(GrantedLease::job).toList();
  }

  GrantedLease take() {
    List<GrantedLease> leases = poll();
    assertEquals(1, leases.size(), leases::toString);
    return leases.getFirst();
  }

  private static JobDraft draft(JobValues job) {
    return new JobDraft(job, null, null, NamespaceName.DEFAULT);
  }
}
