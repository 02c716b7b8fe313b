package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lifetime and the quota of idempotency keys, purge marks and audit records, on SQLite.
@Tag("extended")
class RequestRecordsTest {
  private static final String GENERATED = "sdb-retry.10s.abc";
  private static final NamespaceName TEAM = new NamespaceName("team");
  private static final AuditedRequest SHOP =
      new AuditedRequest("shop", "k1", "10.0.0.1", "POST /jobs");

  @TempDir private Path directory;
  private Simulation simulation;
  private JobStore.Reader store;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    store = simulation.store().reader();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static JobCommand.CreateJob create(String id, IdOrigin origin, String key) {
    return new JobCommand.CreateJob(
        JobSamples.once(id, Simulation.in(5)).spec(), Simulation.in(5), "ab12", key, null, origin);
  }

  private Reply enqueue(String id, IdOrigin origin) {
    JobSpec spec =
        JobSamples.in(
                new QueuePlacement(NamespaceName.of(id).qualify("q"), 5, null),
                create(id, origin, null))
            .spec()
            .copy(it ->
                it.target =
                    new Target.Worker(
                        "h", null, new LeaseTerms(Duration.ofHours(1), Duration.ofMinutes(1))));
    return simulation.apply(Envelope.audited(SHOP, create(id, origin, null).with(spec)));
  }

  private void passMinutes(long minutes) {
    simulation.sleep(Duration.ofMinutes(minutes - 1));
    simulation.advance(Duration.ofMinutes(1));
  }

  private List<String> marked() {
    return Stream.of(IdOrigin.values())
        .map(Enum::name)
        .filter(id -> store.earlyPurge().purgedThrough(new JobId(id)) != null)
        .toList();
  }

  private List<String> audit() {
    return store
        .audit()
        .records(AuditFilter.NONE, Long.MAX_VALUE, 100)
        .records()
        .reversed()
        .stream()
        .map(AuditRecord::entry)
        .map(entry -> entry.subject() + " " + entry.count())
        .toList();
  }

  private void limit(long maxBytes) {
    simulation.apply(
        new NamespaceCommand.PutNamespace(TEAM, new Quota(0, null, null, 0, maxBytes)));
  }

  /// Uses as much of the allowance as 6,000 ordinary keys.
  private Reply useLargeKey(int number) {
    return simulation.apply(
        new JobCommand.UseKey(new IdempotencyKey("team\"" + number + "x".repeat(600_000), "f")));
  }

  @Test
  void aGeneratedKeyOutlivesItsRetriesAndACallersKeyLastsADay() {
    simulation.apply(create("a", IdOrigin.SERVER, GENERATED));
    simulation.apply(create("b", IdOrigin.SERVER, "order-1"));
    simulation.apply(create("c", IdOrigin.SERVER, "sdb-retry.3600s.abc"));
    passMinutes(10);
    assertEquals(
        Reply.Match.OWN_RETRY,
        ((Reply.Stored) simulation.apply(create("d", IdOrigin.SERVER, GENERATED))).match());
    passMinutes(2);
    assertNull(store.idempotencyKey(GENERATED));
    assertNotNull(store.idempotencyKey("sdb-retry.3600s.abc"));
    passMinutes(23 * 60);
    assertNull(store.idempotencyKey("sdb-retry.3600s.abc"));
    assertNotNull(store.idempotencyKey("order-1"));
  }

  @Test
  void aGeneratedKeyLastsADayDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_1;
    simulation.apply(create("a", IdOrigin.SERVER, GENERATED));
    passMinutes(60);
    assertNotNull(store.idempotencyKey(GENERATED));
  }

  @Test
  void aPurgeMarkLastsWhileItsIdCanBeRepeated() {
    simulation.diskPressure = true;
    Stream.of(IdOrigin.values())
        .forEach(origin -> simulation.apply(create(origin.name(), origin, null)));
    simulation.advance(Duration.ofMinutes(2));
    assertNull(store.job(new JobId("SERVER")));
    assertEquals(List.of("CALLER", "LIBRARY"), marked());
    assertInstanceOf(
        Reply.Refused.class, simulation.apply(create("LIBRARY", IdOrigin.LIBRARY, null)));
    passMinutes(11);
    assertEquals(List.of("CALLER"), marked());
  }

  @Test
  void theModeOfRelease12SummarizesOnlyWorkerJobsWithGeneratedIds() {
    simulation.advance(Duration.ofSeconds(10));
    enqueue("before", IdOrigin.SERVER);
    simulation.apply(new HistoryCommand.SetAuditMode(AuditMode.SUMMARIES));
    enqueue("a", IdOrigin.SERVER);
    enqueue("b", IdOrigin.LIBRARY);
    enqueue("b", IdOrigin.LIBRARY);
    enqueue("named", IdOrigin.CALLER);
    simulation.apply(Envelope.audited(SHOP, create("webhook", IdOrigin.SERVER, null)));
    passMinutes(2);
    enqueue("small-again", IdOrigin.SERVER);
    assertEquals(List.of("before 1", "named 1", "webhook 1", "null 2", "small-again 1"), audit());
  }

  @Test
  void oneSummaryCoversAllGeneratedIdsAndNamesFiveHosts() {
    simulation.advance(Duration.ofSeconds(10));
    ParentFixture parents = new ParentFixture(simulation);
    parents.create("parent", ParentFixture.job(null));
    GrantedLease parent = parents.take();
    simulation.apply(new HistoryCommand.SetAuditMode(AuditMode.ALL_SUMMARIES));
    for (int i = 0; i < 9; i++) {
      JobSpec spec =
          JobSamples.once("hook" + i, Simulation.in(900), "http://h" + i % 7 + ".test/secret")
              .spec();
      simulation.apply(Envelope.audited(SHOP, create("x", IdOrigin.SERVER, null).with(spec)));
    }
    enqueue("worker", IdOrigin.LIBRARY);
    simulation.apply(
        Envelope.audited(
            SHOP,
            create("outbox", IdOrigin.CALLER, "sdb-outbox.1")
                .with(JobSamples.once("outbox", Simulation.in(900), "http://h0.test/").spec())));
    ScopedValue.where(AuditedRequest.CURRENT, SHOP)
        .run(() -> parents.createChild(parent, "parts", "a", ParentFixture.job(null)));
    enqueue("named", IdOrigin.CALLER);
    passMinutes(2);
    assertEquals(
        List.of(
            "named 1",
            "h0.test (3), h1.test (2), h2.test (1), h3.test (1), h4.test (1), other hosts (2) 12"),
        audit());
  }

  private void audited(String action, Function<Services, Object> request) {
    ScopedValue.where(AuditedRequest.CURRENT, new AuditedRequest("shop", "k", "10.0.0.1", action))
        .run(() -> simulation.askServices(request));
  }

  private void put(String action, String id) {
    JobValues job = ParentFixture.job(null).set(JobSchema.ID, id);
    JobDraft draft = new JobDraft(job, null, null, NamespaceName.DEFAULT);
    audited(action, it -> it.jobs().replace(draft, Precondition.none()));
  }

  private void sendEvent(String id) {
    audited(
        "POST /jobs/{id}/events",
        it -> it.steps().sendEvent(new JobId(id), null, "paid", "1", null, Precondition.none()));
  }

  @ParameterizedTest
  @CsvSource({
    "ALL_SUMMARIES, a 1; a 1; a 1; a 1; a 1",
    "EXTENDED_SUMMARIES_NEAR_QUOTA, a 1; a 1; a 1; a 1; a 1",
    "EXTENDED_SUMMARIES, a 1; a 1; a (1) 1; a (2) 2"
  })
  void onlyTheExtendedModeSummarizesEventsAndReplacements(AuditMode mode, String records) {
    simulation.advance(Duration.ofSeconds(10));
    simulation.apply(new HistoryCommand.SetAuditMode(mode));
    put("PUT /jobs/{id}", "a");
    sendEvent("a");
    sendEvent("a");
    put("PUT /jobs/{id}", "a");
    put("PATCH /jobs/{id}", "a");
    put("POST /jobs/bulk", "a");
    passMinutes(2);

    assertEquals(records, String.join("; ", audit()));
  }

  @Test
  void aSummaryOfEventsNamesFiveJobs() {
    simulation.advance(Duration.ofSeconds(10));
    simulation.apply(new HistoryCommand.SetAuditMode(AuditMode.EXTENDED_SUMMARIES));
    for (String id : List.of("~", "a", "b", "c", "d", "e", "f")) {
      put("PUT /jobs/{id}", id);
      sendEvent(id);
    }
    passMinutes(2);

    assertEquals("a (1), b (1), c (1), d (1), ~ (1), other jobs (2) 7", audit().getLast());
  }

  @Test
  void aNamespaceIsSummarizedAndThenRefusedUntilItsRecordsExpire() {
    limit(1_000_000);
    enqueue("team/a", IdOrigin.SERVER);
    useLargeKey(1);
    useLargeKey(2);
    enqueue("team/b", IdOrigin.LIBRARY);
    enqueue("other", IdOrigin.SERVER);
    assertEquals(List.of("team/a 1", "other 1"), audit());
    useLargeKey(3);
    useLargeKey(4);
    assertEquals(
        Problem.Kind.LIMITED,
        assertInstanceOf(Reply.Refused.class, useLargeKey(5)).problem().kind());
    assertInstanceOf(Reply.Refused.class, enqueue("team/c", IdOrigin.SERVER));
    assertInstanceOf(Reply.Stored.class, enqueue("team/b", IdOrigin.LIBRARY));
    assertInstanceOf(
        Reply.QueueSet.class, simulation.apply(new QueueCommand.PauseQueue("team/q", true, null)));
    assertInstanceOf(
        Reply.Deleted.class, simulation.apply(new JobCommand.DeleteJob(new JobId("team/a"))));
    passMinutes(25 * 60);
    assertInstanceOf(Reply.Stored.class, enqueue("team/c", IdOrigin.SERVER));
    passMinutes(31 * 24 * 60);
    assertEquals(0, store.recordUsage().bytes(TEAM));
  }

  @Test
  void aQuotaFromBeforeTheUpgradeLimitsRecordsOnlyOnceItChanges() {
    simulation.format = LogFormat.VERSION_1_1;
    limit(1_000);
    simulation.format = LogFormat.NEWEST;
    limit(1_000);
    useLargeKey(1);
    assertNull(store.recordUsage().bytes(TEAM));
    limit(2_000);
    assertEquals(0, store.recordUsage().bytes(TEAM));
  }

  @Test
  void everyRequestThatCanBeRepeatedHasAStorageDemand() {
    StateMachine machine =
        SchedulerStateMachine.alone(
            Simulation.options("n", new Simulation.Limits(Duration.ofSeconds(10), 1, 1)),
            simulation.store());
    JobId id = new JobId("a");
    simulation.apply(JobSamples.once("a", Simulation.in(50)));
    IntFunction<Command> put =
        due ->
            new JobCommand.ReplaceJob(
                JobSamples.once("a", Simulation.in(due)),
                simulation.now(),
                List.of(),
                List.of(),
                List.of());
    Queue brief =
        new Queue(
            "new",
            null,
            0,
            1,
            false,
            null,
            null,
            JobNotifications.NONE,
            null,
            Queue.Order.OLDEST,
            null,
            Duration.ofMinutes(1),
            Queue.KeyBackoff.BY_LIMIT,
            KeyOverrides.NONE);
    assertEquals(StorageDemand.NONE, machine.demand(new QueueCommand.PutQueue(brief, true)));
    assertEquals(StorageDemand.DATA, machine.demand(put.apply(60)));
    assertEquals(StorageDemand.RECORD, machine.demand(Envelope.audited(SHOP, put.apply(50))));
    assertEquals(StorageDemand.NONE, machine.demand(put.apply(50)));
    assertEquals(
        StorageDemand.DATA,
        machine.demand(
            new ManualRunCommand.TriggerJob(
                id, simulation.now(), null, null, null, List.of(), null)));
  }

  @Test
  void evenAnUnchangedReplacementMakesAGeneratedIdTheCallers() {
    simulation.diskPressure = true;
    simulation.apply(create("a", IdOrigin.SERVER, null));
    Command put =
        new JobCommand.ReplaceJob(
            create("a", IdOrigin.CALLER, null), simulation.now(), List.of(), List.of(), List.of());
    simulation.apply(put);
    simulation.advance(Duration.ofMinutes(2));
    assertInstanceOf(Reply.Refused.class, simulation.apply(put));
    assertEquals(1, simulation.deliveries().size());
  }
}
