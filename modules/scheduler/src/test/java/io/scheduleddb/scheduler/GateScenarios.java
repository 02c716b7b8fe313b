package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Input for `scripts/record-logs`: rare orders of commands in which a gate matters, and commands
/// that no simulation sends. The scenarios play the dispatcher's part themselves.
class GateScenarios {
  private static final JobId ID = new JobId("a");
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @Test
  void attemptWithAFenceAboveItsGrant() {
    apply(JobSamples.once("a", in(10)));
    complete(10, grant(10) + 1);
  }

  @Test
  void lastExecutionsAreSkipped() {
    simulation.format = LogFormat.FIRST;
    apply(every(Policies.Overlap.SKIP));
    apply(
        new ExecutionCommand.SkipExecutions(
            entry(10), 0, List.of(in(20)), Outcome.SKIPPED, null, null));
  }

  @Test
  void resumeWithoutANextExecution() {
    simulation.format = LogFormat.FIRST;
    apply(every(Policies.Overlap.SKIP), pause(), advance(10, null));
    apply(new PauseCommand.ResumeJob(ID, in(20)));
  }

  @Test
  void scheduleEndsBelowItsLimit() {
    apply(JobSamples.every("a", INTERVAL, in(0), JobSamples.RECURRING, new Bounds(null, null, 3)));
    apply(advance(10, null));
  }

  @Test
  void missOfAPausedExecutionAfterAnAdvance() {
    apply(every(Policies.Overlap.SKIP), pause());
    simulation.sleep(Duration.ofSeconds(25));
    apply(
        new PauseCommand.EndPause(ID, null, Policies.Misfire.FIRE_ALL, null), advance(10, in(20)));
    apply(
        new ExecutionCommand.SkipExecutions(entry(10), 0, List.of(), Outcome.MISSED, null, in(20)));
  }

  @Test
  void conditionalReschedulingWithAnOldCalendar() {
    apply(
        new HistoryCommand.CheckContent(),
        new CalendarCommand.PutCalendar("closed", Exclusions.none("UTC"), null));
    new ScenarioJob(simulation, "a", ScenarioJob.Kind.WEBHOOK, true)
        .set(JobSchema.EXCLUDE_CALENDARS, List.of("closed"))
        .put();
    var reschedule = new CalendarCommand.RescheduleJob(ID, in(5), in(15), List.of());
    apply(
        Envelope.calendarChecked(
            0, Envelope.conditional(ID, new Precondition.Present(), reschedule)));
  }

  @Test
  void reschedulingOfAPausedJobWithoutANextExecution() {
    apply(every(Policies.Overlap.SKIP), advance(10, null), pause());
    apply(new CalendarCommand.RescheduleJob(ID, null, in(30), List.of()));
  }

  @ParameterizedTest(name = "{displayName} {0}")
  @EnumSource(names = {"SKIP", "QUEUE"})
  void deferralAndTriggerOfAOneTimeJob(Policies.Overlap overlap) {
    apply(once(10, overlap));
    simulation.sleep(Duration.ofSeconds(20));
    apply(replace(once(20, overlap)));
    apply(new ExecutionCommand.DeferExecution(entry(20), grant(20), "waits", null));
    apply(trigger(Policies.Overlap.ALLOW));
  }

  @Test
  void triggerAfterOneThatMayBeSkipped() {
    apply(JobSamples.once("a", in(10)));
    simulation.sleep(Duration.ofSeconds(11));
    applyLast(trigger(Policies.Overlap.SKIP, in(10)), trigger(Policies.Overlap.ALLOW, in(10)));
  }

  @Test
  void pauseBeforeAWaitingExecutionStarts() {
    apply(every(Policies.Overlap.QUEUE), advance(10, in(20)));
    simulation.sleep(Duration.ofSeconds(20));
    apply(new ExecutionCommand.DeferExecution(entry(20), grant(20), "waits", in(30)));
    complete(10, grant(10));
    apply(pause());
  }

  @Test
  void cancellationOfAWaitingRedeliveryThatSeemsInFlight() {
    apply(every(Policies.Overlap.SKIP), advance(10, in(20)));
    simulation.sleep(INTERVAL);
    complete(10, grant(10));
    apply(new ManualRunCommand.BackfillJob(ID, List.of(in(0), in(10)), null, true, null, false));
    applyLast(new JobCommand.CancelJob(ID, null, List.of(in(10))));
  }

  @ParameterizedTest(name = "{displayName} {0}")
  @ValueSource(strings = {"other", ""})
  void moveOfAnExecutionThatMayHaveBeenCalled(String queue) {
    createInPausedQueue();
    grant(10);
    simulation.sleep(Duration.ofSeconds(11));
    simulation.depose();
    long fence = grant(10, 2);
    apply(new QueueCommand.Enqueue(entry(10), fence, null));
    apply(replace(inQueue(queue.isEmpty() ? null : queue, JobSamples.once("a", in(10)))));
  }

  @Test
  void admissionBeforeTheRequestedStart() {
    createInPausedQueue();
    simulation.sleep(INTERVAL.minusMillis(5));
    apply(
        new QueueCommand.Enqueue(entry(10), grant(10), null),
        new QueueCommand.PauseQueue("q", false, null));
    apply(new QueueCommand.Proceed("q"));
  }

  @Test
  void replacementOfAQueuedExecutionWithTheSameDueTime() {
    createInPausedQueue();
    apply(new QueueCommand.Enqueue(entry(10), grant(10), null));
    apply(replace(inQueue("q", every(Policies.Overlap.SKIP))));
  }

  @Test
  void quotaWithAJobNamedLikeTheOverflowJob() {
    NamespaceName team = new NamespaceName("team");
    apply(
        new NamespaceCommand.PutNamespace(
            team, new Quota(1, null, null, 0, 0), JobNotifications.NONE));
    apply(
        JobSamples.once(Notification.overflowJob(team).value(), in(10)),
        JobSamples.once("team/a", in(10)));
  }

  @Test
  void manyNotificationsWithAJobNamedLikeTheOverflowJob() {
    apply(
        new NotificationCommand.SetDefaultNotifications(
            new JobNotifications(null, new NotificationRule("http://alerts.test/"))));
    apply(
        every(Policies.Overlap.SKIP),
        JobSamples.once(Notification.overflowJob(NamespaceName.DEFAULT).value(), in(10)));
    long fence = grant(10);
    simulation.sleep(INTERVAL);
    apply(advance(10, in(20)));
    for (int i = 0; i < 101; i++) {
      complete(10, fence);
      apply(
          new ManualRunCommand.RedeliverExecution(
              ID, in(10), RedeliveryOptions.because(null), null));
    }
  }

  @Test
  void commandsOfOtherModules() {
    AuditedRequest request = new AuditedRequest("admin", null, "192.0.2.1", "job.create");
    apply(
        new HistoryCommand.NoteAudit(
            List.of(new AuditEntry(request, "a", AuditEntry.Result.FORBIDDEN, 2))));
    apply(every(Policies.Overlap.SKIP));
    new ScenarioJob(simulation, "b", ScenarioJob.Kind.WEBHOOK, true)
        .withoutSchedule()
        .set(JobSchema.AFTER, List.of("a"))
        .put();
    simulation.sleep(Duration.ofSeconds(15));
    apply(new DependencyCommand.MarkRestored(1), new DependencyCommand.MarkRestored(2));
    simulation.advance(INTERVAL);
  }

  private void apply(Command... commands) {
    Stream.of(commands).forEach(simulation::apply);
  }

  /// Ends a scenario with commands whose calls in flight aren't replaced by the leader's own.
  private void applyLast(Command... commands) {
    LogPosition position = new LogPosition(1, simulation.store().applied().index() + 1);
    SchedulerOptions options = Simulation.options("node-1", new Simulation.Limits(INTERVAL, 1, 1));
    SchedulerStateMachine.alone(options, simulation.store())
        .apply(
            List.of(
                new LogEntry(position, simulation.now(), List.of(commands), simulation.format)));
  }

  private void createInPausedQueue() {
    apply(new QueueCommand.PauseQueue("q", true, null), inQueue("q", JobSamples.once("a", in(10))));
  }

  private SlotEntry entry(int due) {
    return simulation.store().reader().openExecutions().entry(1, in(due));
  }

  /// Grants the slot of an execution, and returns the fence.
  private long grant(int due) {
    return grant(due, 1);
  }

  private long grant(int due, long term) {
    apply(new SlotCommand.GrantSlot(entry(due).slot(), term, List.of("node-1")));
    return simulation.store().applied().index();
  }

  private void complete(int due, long fence) {
    Attempt.Result result = new Attempt.Result(in(due), in(due), 200, null, null, null, null);
    Attempt attempt = new Attempt(entry(due).attempt(), "node-1", fence, Duration.ZERO, result);
    apply(
        new ExecutionCommand.RecordAttempt(
            entry(due),
            attempt,
            new ExecutionCommand.Verdict.Final(Outcome.COMPLETED, null),
            false));
  }

  private Command replace(JobCommand.CreateJob job) {
    return new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of());
  }

  private Command trigger(Policies.Overlap overlap, Instant... inFlight) {
    return new ManualRunCommand.TriggerJob(
        ID, simulation.now(), overlap, null, null, List.of(inFlight), null);
  }

  private static Command pause() {
    return new PauseCommand.PauseJob(ID, null, List.of());
  }

  private static Command advance(int due, @Nullable Instant next) {
    return new ExecutionCommand.AdvanceJob(1, in(due), next);
  }

  private static JobCommand.CreateJob inQueue(@Nullable String queue, JobCommand.CreateJob job) {
    return JobSamples.in(new QueuePlacement(queue, QueuePlacement.USUAL_PRIORITY, null), job);
  }

  private static JobCommand.CreateJob once(int due, Policies.Overlap overlap) {
    return JobSamples.create(
        "a", new Schedule.Once(in(due)), in(due), policies(overlap), Bounds.NONE);
  }

  private static JobCommand.CreateJob every(Policies.Overlap overlap) {
    return JobSamples.every("a", INTERVAL, in(0), policies(overlap), Bounds.NONE);
  }

  private static Policies policies(Policies.Overlap overlap) {
    return new Policies(Policies.Misfire.FIRE_ALL, overlap, Policies.Guarantee.AT_LEAST_ONCE);
  }
}
