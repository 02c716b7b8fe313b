package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.time.Duration;
import java.util.List;

/// Acts as the workers of a [Simulation]. Jobs use the queue `work` and the handler `run`, have
/// three attempts ten seconds apart, and leases of at most an hour with a heartbeat every minute.
record LeaseFixture(Simulation simulation) {
  static final LeaseTerms TERMS = new LeaseTerms(Duration.ofHours(1), Duration.ofMinutes(1));
  static final QueuePlacement WORK =
      new QueuePlacement("work", QueuePlacement.USUAL_PRIORITY, null);
  static final LeaseReport.Action HEARTBEAT = new LeaseReport.Heartbeat(null, null, null);
  static final LeaseReport.Action COMPLETE = new LeaseReport.Complete("42");
  static final LeaseReport.Action FAIL = new LeaseReport.Fail("broken", false, null, null, null);
  static final LeaseReport.Action RELEASE = new LeaseReport.Release(Duration.ZERO, null);

  private static final RetryPolicy RETRY =
      new RetryPolicy(3, Duration.ofSeconds(10), 1, Duration.ofSeconds(10), false, null);

  static JobCommand.CreateJob with(
      Target target, QueuePlacement placement, JobCommand.CreateJob create) {
    JobSpec spec = create.spec();
    JobSpec changed =
        spec.copy(it -> {
          it.target = target;
          it.retry = RETRY;
          it.placement = placement;
        });
    return new JobCommand.CreateJob(changed, create.firstDue(), null, null);
  }

  static Target worker(String handler) {
    return new Target.Worker(handler, "{\"size\":3}", TERMS);
  }

  void create(JobCommand.CreateJob create) {
    create(WORK, create);
  }

  void create(QueuePlacement placement, JobCommand.CreateJob create) {
    simulation.apply(with(worker("run"), placement, create));
  }

  /// Creates a job as a request would, with the server's defaults. Without a schedule, it is due
  /// now.
  void request(String id, JobValues fields) {
    JobValues job = fields.copy().set(JobSchema.ID, id);
    if (JobSchema.SCHEDULES.stream().allMatch(field -> job.get(field) == null)) {
      job.set(JobSchema.DELAY, Duration.ZERO);
    }
    if (job.get(JobSchema.WEBHOOK_URL) == null) {
      job.complete(JobSchema.QUEUE, () -> "work");
      job.complete(JobSchema.HANDLER, () -> "run");
    }
    simulation.ask(jobs -> jobs.create(new JobDraft(job, null, null, NamespaceName.DEFAULT)));
  }

  /// Creates one-time jobs that are due now, and lets the scheduler queue them.
  void enqueue(String... ids) {
    for (String id : ids) {
      create(JobSamples.once(id, simulation.now()));
    }
    advance(1);
  }

  void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  List<GrantedLease> poll(LeaseRequest request) {
    return simulation.askServices(services -> services.leases().lease(request));
  }

  List<GrantedLease> poll(int max) {
    return poll(new LeaseRequest("work", List.of("run"), "w1", max, null));
  }

  /// Polls and returns the IDs of the leased jobs.
  List<String> polledIds() {
    return poll(100).stream().map(lease -> lease.job().value()).toList();
  }

  GrantedLease take() {
    return poll(1).getFirst();
  }

  ReportResult report(String token, LeaseReport.Action action) {
    return simulation
        .askServices(services -> services.leases().report(List.of(new LeaseReport(token, action))))
        .getFirst();
  }

  ReportResult report(GrantedLease lease, LeaseReport.Action action) {
    return report(lease.token(), action);
  }

  List<Attempt> attempts(String id) {
    return simulation.history(id).getFirst().attempts();
  }

  static ReportResult applied(Outcome outcome) {
    return new ReportResult.Accepted(true, outcome, null);
  }
}
