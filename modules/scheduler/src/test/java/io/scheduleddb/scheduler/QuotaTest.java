package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Everything that a namespace stores counts toward its quotas and the storage limit.
class QuotaTest {
  private static final NamespaceName TEAM = new NamespaceName("team");
  private static final String DONE = "http://done.test/";
  private static final Pattern COUNT = Pattern.compile("\"count\":(\\d+)");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    limit(Quota.NONE);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void limit(Quota quota) {
    simulation.apply(new NamespaceCommand.PutNamespace(TEAM, quota));
  }

  private void limitBytes(long bytes) {
    limit(new Quota(0, null, null, 0, bytes));
  }

  private Usage usage() {
    return simulation.store().reader().namespaces().usage(TEAM);
  }

  private long jobs() {
    return simulation.store().reader().namespaces().counts(TEAM).values().stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  private static Command calendar(String description) {
    return new CalendarCommand.PutCalendar(
        "team/days", Exclusions.parse("zone UTC\ndates 2026-06-02"), description);
  }

  private static Command key(String id, KeyBinding binding) {
    List<KeySecret> secrets = List.of(new KeySecret("salt", "hash", null));
    return new CredentialCommand.CreateKey(
        new ApiKey(id, id, Set.of(Scope.READ), binding, secrets, in(0), null, null));
  }

  private boolean isRefused(Command command) {
    return simulation.apply(command) instanceof Reply.Refused;
  }

  private void storeOneOfEach() {
    simulation.apply(JobSamples.every("team/job", Duration.ofHours(1), in(3_600)));
    simulation.apply(calendar("a description"));
    simulation.apply(new CredentialCommand.PutSecret("team/old", "sealed", in(0)));
    simulation.apply(key("old", KeyBinding.NONE.in(TEAM)));
  }

  private static List<Command> growing() {
    return List.of(
        JobSamples.once("team/new", in(60)),
        new JobCommand.CreateJobs(List.of(JobSamples.once("team/new", in(60))), null),
        new JobCommand.ReplaceJob(
            JobSamples.once("team/job", in(60), DONE + "x".repeat(500)),
            in(1),
            List.of(),
            List.of(),
            List.of()),
        new ManualRunCommand.BackfillJob(
            new JobId("team/job"), List.of(in(-3_600)), null, false, null, false),
        calendar("a much longer description"),
        new CredentialCommand.PutSecret("team/new", "sealed", in(0)),
        new CredentialCommand.PutSecret("team/old", "x".repeat(4_000), in(0)),
        new QueueCommand.PutQueue(Queue.unlimited("team/new"), false),
        key("new", KeyBinding.NONE.in(TEAM)));
  }

  private static List<Command> notGrowing() {
    return List.of(
        calendar("shorter"),
        new CredentialCommand.PutSecret("team/old", "rotated value", in(60)),
        new CredentialCommand.RotateKey("old", new KeySecret("other", "hash", null), in(60)),
        new QueueCommand.PauseQueue("team/mail", true, "receiver is down"),
        key("operator", KeyBinding.NONE),
        new JobCommand.DeleteJob(new JobId("team/job")));
  }

  @Test
  void overMaxBytesOnlyGrowthIsRefused() {
    storeOneOfEach();
    limitBytes(1);
    Usage before = usage();

    for (Command command : growing()) {
      Problem problem =
          assertInstanceOf(Reply.Refused.class, simulation.apply(command), command::toString)
              .problem();
      assertEquals(Problem.Kind.LIMITED, problem.kind());
      assertTrue(
          problem.detail().startsWith("max_bytes of namespace \"team\" is 1;"), problem::detail);
    }
    assertEquals(before, usage());
    notGrowing().forEach(command -> assertFalse(isRefused(command), command::toString));
  }

  @Test
  void theStorageLimitAppliesToTheSameCommands() {
    storeOneOfEach();
    StateMachine machine =
        SchedulerStateMachine.alone(
            Simulation.options("n", new Simulation.Limits(Duration.ofSeconds(10), 1, 1)),
            simulation.store());

    growing()
        .forEach(command ->
            assertEquals(StorageDemand.DATA, machine.demand(command), command::toString));
    notGrowing()
        .forEach(command ->
            assertNotEquals(StorageDemand.DATA, machine.demand(command), command::toString));
  }

  @Test
  void aJobThatFitsExactlyIsStoredAndItsRequestCanBeRepeated() {
    JobCommand.CreateJob sample = JobSamples.once("team/a", in(60));
    JobCommand.CreateJob job =
        new JobCommand.CreateJob(sample.spec(), sample.firstDue(), "print", null);
    limitBytes(StoredSize.of(job.spec()));

    assertFalse(isRefused(job));
    assertFalse(isRefused(job));
    assertTrue(isRefused(JobSamples.once("team/b", in(60))));
  }

  @Test
  void oneTeamCannotUseUpTheKeysOfOthers() {
    for (int i = 0; i < 1_000; i++) {
      simulation.post(key("k" + i, KeyBinding.NONE.in(TEAM)));
    }
    NamespaceName other = new NamespaceName("other");
    simulation.apply(new NamespaceCommand.PutNamespace(other, Quota.NONE));

    assertTrue(isRefused(key("more", KeyBinding.NONE.in(TEAM))));
    assertFalse(isRefused(key("others", KeyBinding.NONE.in(other))));
    assertFalse(isRefused(key("operator", KeyBinding.NONE)));
  }

  @Test
  @Tag("extended")
  void theOldestHistoryIsPurgedToKeepRoomForNewJobs() {
    // Failures, because EarlyPurgeTest covers the successes, which are purged sooner.
    simulation.receiver = _ -> new Response(400, Duration.ofMillis(20));
    limitBytes(20_000);
    simulation.apply(JobSamples.every("team/a", Duration.ofSeconds(30), in(30)));
    simulation.apply(JobSamples.every("team/b", Duration.ofSeconds(30), in(30)));
    simulation.apply(JobSamples.every("unlimited", Duration.ofSeconds(30), in(30)));

    simulation.advance(Duration.ofHours(1));

    assertEquals(119, simulation.arrivals("team/a").size());
    assertEquals(119, simulation.history("unlimited").size());
    assertTrue(usage().total() > 18_000 && usage().total() < 20_000, () -> usage().toString());
    assertEquals(in(3_600), simulation.history("team/a").getLast().due());
    assertEquals(simulation.history("team/a").size(), simulation.history("team/b").size(), 1);
    assertFalse(isRefused(JobSamples.once("team/new", in(9_000))));
  }

  private void createNotifyingJobs() {
    for (int i = 0; i < 3; i++) {
      JobDraft draft =
          JobSamples.draft("team/j" + i, Duration.ofSeconds(1), in(2), Bounds.NONE)
              .with(JobSchema.ON_SUCCESS, new NotificationRule(DONE + i));
      simulation.ask(jobs -> jobs.create(new JobDraft(draft.values(), null, null, TEAM)));
    }
  }

  /// Runs the jobs, pauses them, and checks that every completed execution was reported.
  private void assertEverythingIsReported(int extraJobs) {
    for (int second = 0; second < 200; second++) {
      simulation.advance(Duration.ofSeconds(1));
      assertTrue(jobs() <= 3 + extraJobs, () -> jobs() + " jobs");
      var notifications = simulation.store().reader().notifications();
      notifications
          .recipients(9)
          .forEach(each -> assertTrue(notifications.notifications(each, 999).size() <= 101));
    }
    simulation.advance(Duration.ofMillis(500));
    int completed = 0;
    for (int i = 0; i < 3; i++) {
      simulation.apply(new PauseCommand.PauseJob(new JobId("team/j" + i), null, List.of()));
      completed += simulation.arrivals("team/j" + i).size();
    }
    simulation.advance(Duration.ofMinutes(10));
    Map<Instant, Integer> reported = new HashMap<>();
    for (CallSender.Delivery call : simulation.deliveries()) {
      if (call.target().url().startsWith(DONE)) {
        Matcher count = COUNT.matcher(String.valueOf(call.target().payload()));
        reported.put(call.due(), count.find() ? Integer.parseInt(count.group(1)) : 1);
      }
    }
    assertEquals(completed, reported.values().stream().mapToInt(Integer::intValue).sum());
  }

  @Test
  @Tag("extended")
  void atMaxJobsNotificationsAreDigested() {
    limit(new Quota(3, null, null, 0));
    createNotifyingJobs();
    assertEverythingIsReported(1);

    simulation.apply(new JobCommand.DeleteJob(new JobId("team/j0")));
    assertFalse(
        isRefused(JobSamples.once("team/new", in(9_000))), "the overflow job takes no room");
  }

  @Test
  @Tag("extended")
  void atTheCreateRateNotificationsAreDigested() {
    limit(new Quota(0, new Queue.Rate(3, Duration.ofHours(1)), null, 0));
    createNotifyingJobs();
    assertEverythingIsReported(1);
  }

  @Test
  @Tag("extended")
  void atMaxBytesNotificationsAreDigested() {
    createNotifyingJobs();
    limitBytes(usage().total() + 300);
    assertEverythingIsReported(1);
  }

  @Test
  @Tag("extended")
  void onAFullDiskHeldNotificationsAreMergedWhileTheirReceiverIsDown() {
    createNotifyingJobs();
    simulation.shortage = "the disk is full";
    simulation.receiver =
        call ->
            new Response(
                call.target().url().startsWith(DONE) && simulation.now().isBefore(in(180))
                    ? 500
                    : 200,
                Duration.ofMillis(3));
    assertEverythingIsReported(3);
  }
}
