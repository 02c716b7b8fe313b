package io.scheduleddb.consensus;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Samples of the commands for leases, with every field set.
final class LeaseSamples {
  private LeaseSamples() {}

  static void addTo(Map<String, Command> all, SlotEntry entry, Instant time) {
    LeaseId id = new LeaseId(7, time, 2, 4_711);
    Verdict retry = new Verdict.Retry(time.plusSeconds(5));
    Verdict end = new Verdict.Final(Outcome.TIMEOUT, "no time left");
    Instant decidedAt = time.plusMillis(20);
    Duration minute = Duration.ofMinutes(1);
    all.put("set-lease-key", new LeaseCommand.SetLeaseKey("a2V5"));
    all.put(
        "take-leases",
        new LeaseCommand.TakeLeases(
            new LeaseRequest("images", List.of("crop", "resize"), "host-1", 10, "r-1"), "n1"));
    all.put(
        "take-leases-ahead",
        new LeaseCommand.TakeLeases(
            new LeaseRequest("images", List.of("crop"), null, 1, null, 16), "n1"));
    all.put(
        "report-leases",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(id, new LeaseReport.Heartbeat(0.0, "starting", "{}"), null),
                new LeaseCommand.Report(id, new LeaseReport.Complete("42"), null),
                new LeaseCommand.Report(
                    id, new LeaseReport.Fail("busy", false, minute, "1", "2"), retry),
                new LeaseCommand.Report(
                    id, new LeaseReport.Fail(null, true, null, null, null), end),
                new LeaseCommand.Report(id, new LeaseReport.Release(minute, "3"), null))));
    all.put("expire-lease", new LeaseCommand.ExpireLease(id, time, 3, decidedAt, retry));
    all.put("expire-lease-final", new LeaseCommand.ExpireLease(id, time, 3, decidedAt, end));
    all.put("extend-lease", new LeaseCommand.ExtendLease(id, time));
    all.put("expire-waiting", new LeaseCommand.ExpireWaiting(List.of()));
    all.put(
        "expire-waiting-absent",
        new LeaseCommand.ExpireWaiting(List.of(new LeaseCommand.QueueHandler("images", "crop"))));
    all.put(
        "report-shutdown",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(
                    id, new LeaseReport.Fail("stopped", false, null, null, "2", true), retry))));
    all.put(
        "report-rate-limited",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(
                    id,
                    new LeaseReport.Fail(
                        null, false, Duration.ofSeconds(30), null, null, false, true, false),
                    retry))));
    all.put(
        "report-whole-queue",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(
                    id,
                    new LeaseReport.Fail(
                        null, false, Duration.ofSeconds(30), null, null, false, true, true),
                    retry))));
    all.put(
        "report-output",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(
                    id,
                    new LeaseReport.Fail("broken", false, null, "[1", null),
                    retry,
                    new AttemptOutput("started", "at main", "[1]")))));
    all.put(
        "report-steps",
        new LeaseCommand.ReportLeases(
            Stream.<LeaseReport.Action>of(
                    new LeaseReport.SaveStep("list", "[1]", true),
                    new LeaseReport.Sleep("settle", minute, time),
                    new LeaseReport.AwaitChildren("sync", minute),
                    new LeaseReport.Snooze(minute, "4"))
                .map(action -> new LeaseCommand.Report(id, action, null))
                .toList()));
    List<LeaseReport.Wait> waits =
        List.of(
            new LeaseReport.Sleep("settle", minute, time),
            new LeaseReport.AwaitChildren("sync", minute),
            new LeaseReport.AwaitEvent("approval", minute));
    all.put(
        "report-waits",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(id, new LeaseReport.BeginWaits(waits), null),
                new LeaseCommand.Report(
                    id,
                    new LeaseReport.AwaitAny(waits, new LeaseReport.Snooze(minute, "4")),
                    null))));
    LeaseReport.SaveStep step = new LeaseReport.SaveStep("charge", "1");
    LeaseCommand.Report saved = new LeaseCommand.Report(id, step, null);
    all.put(
        "report-marks",
        new LeaseCommand.ReportLeases(
            List.of(
                saved.withReplayFields(new LeaseReport("", step)),
                saved.withReplayFields(
                    new LeaseReport("", step, AttemptOutput.NONE, 0, null, List.of("a", "b"))))));
    all.put(
        "report-undelivered",
        new LeaseCommand.ReportLeases(
            List.of(new LeaseCommand.Report(id, LeaseReport.Release.UNDELIVERED, null))));
    JobId job = new JobId("export");
    all.put("send-event", new ManualRunCommand.SendEvent(job, time, "approval", "true", null));
    all.put("send-event-with-id", new ManualRunCommand.SendEvent(job, time, "paid", "30", "p-1"));
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    Verdict failed = new Verdict.Final(Outcome.FAILED);
    all.put(
        "trigger-job-traced",
        new ManualRunCommand.TriggerJob(
            job,
            time,
            null,
            null,
            null,
            List.of(),
            null,
            new TraceContext(trace, "00f067aa0ba902b7", (byte) 1)));
    all.put("expire-lease-traced", new LeaseCommand.ExpireLease(id, time, 2, time, failed, trace));
    all.put(
        "report-leases-diagnostics",
        new LeaseCommand.ReportLeases(
            List.of(
                new LeaseCommand.Report(
                        id, new LeaseReport.Fail("declined", true, null, null, null), failed)
                    .with(new AttemptDiagnostics(trace, "charge")))));
    Attempt call =
        new Attempt(
            1, "n1", 7, minute, new Attempt.Result(time, time, 200, null, null, null, null));
    all.put(
        "record-attempt-traced",
        new ExecutionCommand.RecordAttempt(
            new SlotEntry(1, time, 1, time, 1),
            call.with(new AttemptDiagnostics(trace, null)),
            new Verdict.Final(Outcome.COMPLETED),
            false));
    all.put(
        "create-children",
        new JobCommand.CreateChildren(
            id,
            job,
            "sync",
            List.of("a"),
            ((JobCommand.CreateJobs) all.get("create-jobs")).jobs().subList(0, 1),
            null));
    all.put(
        "create-unique-children",
        new JobCommand.CreateChildren(
            id,
            job,
            "sync",
            List.of("a"),
            ((JobCommand.CreateJobs) all.get("create-jobs")).jobs().subList(0, 1),
            new KeyBinding(
                new TreeSet<>(List.of("mail")),
                new TreeMap<>(Map.of("team", "billing")),
                new TreeSet<>())));
    all.put("retry-job-bulk", new ManualRunCommand.RetryJob(job, null, List.of(), true, List.of()));
    all.put(
        "retry-job-only", new ManualRunCommand.RetryJob(job, null, List.of(), true, List.of(time)));
    all.put(
        "redeliver-restart",
        new ManualRunCommand.RedeliverExecution(
            job,
            time,
            new RedeliveryOptions(null, false, false, RedeliveryOptions.Steps.RESTART),
            null));
    all.put(
        "redeliver-children",
        new ManualRunCommand.RedeliverExecution(
            job,
            time,
            new RedeliveryOptions(null, false, false, RedeliveryOptions.Steps.REDELIVER_CHILDREN),
            null));
    all.put(
        "redeliver-options",
        new ManualRunCommand.RedeliverExecution(
            job, time, new RedeliveryOptions(null, true, true), null));
    all.put(
        "redeliver-all-resume", new ManualRunCommand.RedeliverExecutions(List.of(), null, true));
    all.put(
        "backfill-dependents",
        new ManualRunCommand.BackfillJob(job, List.of(time), null, true, null, true));
    Attempt accepted =
        new Attempt(
            3,
            "n1",
            4_711,
            Duration.ZERO,
            new Attempt.Result(time, time, 202, null, null, null, null));
    Verdict leased = new Verdict.Leased(new LeaseTerms(Duration.ofHours(2), minute));
    all.put(
        "record-attempt-leased",
        new ExecutionCommand.RecordAttempt(entry, accepted, leased, false));
  }
}
