package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ResumableHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Input for `scripts/record-logs`: steps, suspensions, children and the output of attempts.
class ResumableScenarios {
  private static final String LARGE = "\"" + "x".repeat(1_100) + "\"";
  private static final Duration WAIT = Duration.ofSeconds(10);

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private ScenarioJob job;
  private GrantedLease lease;

  @BeforeEach
  void leaseAJobAndStoreAStep() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    job = new ScenarioJob(simulation, "work", ScenarioJob.Kind.WORKER, false);
    job.put();
    workers.advance(6);
    lease = poll().getFirst();
    workers.report(lease, new LeaseReport.SaveStep("charge", "17"));
  }

  @AfterEach
  void finish() {
    for (int round = 0; round < 3; round++) {
      workers.advance(6);
      poll().forEach(each -> workers.report(each, LeaseFixture.COMPLETE));
    }
    simulation.close();
  }

  @ParameterizedTest(name = "sleep {0}")
  @EnumSource
  void operationDuringASleep(ScenarioJob.Operation operation) {
    workers.report(lease, new LeaseReport.Sleep("trial", WAIT, null));
    job.perform(operation);
  }

  @ParameterizedTest(name = "children {0}")
  @EnumSource
  void operationDuringAWaitForChildren(ScenarioJob.Operation operation) {
    awaitChildren();
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    job.perform(operation);
  }

  @Test
  void snooze() {
    workers.report(lease, new LeaseReport.Snooze(WAIT, "3"));
  }

  @ParameterizedTest(name = "redelivery {0}")
  @EnumSource
  void redeliveryAfterAGroupTimesOut(RedeliveryOptions.Steps steps) {
    awaitChildren();
    completeWithLargeResult(workers.take());
    workers.advance(12);
    workers.report(poll().getFirst(), new LeaseReport.Fail("incomplete", true, null, null, "3"));
    var options = new RedeliveryOptions(null, steps == RedeliveryOptions.Steps.KEEP, false, steps);
    simulation.apply(
        new ManualRunCommand.RedeliverExecution(lease.job(), lease.due(), options, null));
  }

  @Test
  void outputAndALargeResultForADependent() {
    new ScenarioJob(simulation, "next", ScenarioJob.Kind.WORKER, false)
        .withoutSchedule()
        .set(JobSchema.AFTER, List.of("work"))
        .put();
    report(lease, LeaseFixture.HEARTBEAT, new AttemptOutput("started", null, null));
    report(lease, LeaseFixture.FAIL, new AttemptOutput("started\nfailed", "at Shop.charge", null));
    workers.advance(9);
    completeWithLargeResult(poll().getFirst());
  }

  private void awaitChildren() {
    SequencedMap<String, JobDraft> drafts = new TreeMap<>();
    for (String key : List.of("a", "b")) {
      JobValues child =
          new JobValues()
              .set(JobSchema.DELAY, Duration.ZERO)
              .set(JobSchema.QUEUE, "work")
              .set(JobSchema.HANDLER, "run");
      drafts.put(key, new JobDraft(child, null, null, NamespaceName.DEFAULT));
    }
    simulation.askServices(
        it -> it.steps().createChildren(lease.token(), NamespaceName.DEFAULT, "parts", drafts));
    workers.report(lease, new LeaseReport.AwaitChildren("parts", WAIT));
    workers.advance(1);
  }

  private void completeWithLargeResult(GrantedLease granted) {
    report(
        granted,
        new LeaseReport.Complete(LARGE.substring(0, LeaseReport.MAX_EXCERPT_BYTES)),
        new AttemptOutput(null, null, LARGE));
  }

  private void report(GrantedLease granted, LeaseReport.Action action, AttemptOutput output) {
    simulation.askServices(
        it -> it.leases().report(List.of(new LeaseReport(granted.token(), action, output))));
  }

  private List<GrantedLease> poll() {
    return workers.poll(
        new LeaseRequest("work", ResumableHandlers.offered(List.of("run")), "w1", 10, null));
  }
}
