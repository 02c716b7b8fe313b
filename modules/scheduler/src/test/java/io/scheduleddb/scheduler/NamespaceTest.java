package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Isolation and quotas of namespaces.
class NamespaceTest {
  private static final NamespaceName BILLING = new NamespaceName("billing");
  private static final NamespaceName SHOP = new NamespaceName("shop");

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    limit(BILLING, Quota.NONE);
    limit(SHOP, Quota.NONE);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void limit(NamespaceName namespace, Quota quota) {
    simulation.askServices(services -> services.namespaces().put(namespace, quota));
  }

  private static JobDraft draft(NamespaceName namespace, String id, int second) {
    JobDraft draft = JobSamples.draft(namespace.qualify(id), in(second));
    return new JobDraft(draft.values(), "as " + id, draft.idempotencyKey(), namespace);
  }

  private void create(NamespaceName namespace, String id, int second) {
    simulation.ask(jobs -> jobs.create(draft(namespace, id, second)));
  }

  private void createMany(int count, int second) {
    List<JobDraft> drafts =
        IntStream.range(0, count).mapToObj(i -> draft(BILLING, "job-" + i, second)).toList();
    simulation.ask(jobs -> jobs.createAll(drafts, null));
  }

  private Problem refused(NamespaceName namespace, String id) {
    return assertThrows(ProblemException.class, () -> create(namespace, id, 60)).problem();
  }

  private List<String> jobs(NamespaceName namespace) {
    JobFilter filter =
        new JobFilter(
            Set.of(), null, Map.of(), Set.of(), null, Set.of(), false, namespace, null, null);
    return simulation.store().reader().jobs(filter, 0, 9).stream()
        .map(job -> job.id().name())
        .toList();
  }

  @Test
  void eachNamespaceHasItsOwnJobIds() {
    create(NamespaceName.DEFAULT, "report", 5);
    create(BILLING, "report", 5);
    create(SHOP, "report", 5);
    create(BILLING, "invoice", 5);
    assertEquals(List.of("report"), jobs(NamespaceName.DEFAULT));
    assertEquals(List.of("report", "invoice"), jobs(BILLING));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(
        Set.of("report", "billing/report", "shop/report", "billing/invoice"),
        Set.copyOf(
            simulation.deliveries().stream()
                .map(CallSender.Delivery::job)
                .map(JobId::value)
                .toList()));
    assertEquals(
        2, simulation.store().reader().namespaces().counts(BILLING).get(JobStatus.COMPLETED));
  }

  @Test
  void aNamespaceMustExist() {
    Problem refusal = refused(new NamespaceName("biling"), "a");
    assertEquals(Problem.Kind.NOT_FOUND, refusal.kind());
    assertTrue(refusal.detail().contains("\"biling\""), refusal.detail());
  }

  /// The default namespace exists without being created.
  @Test
  void theDefaultNamespaceIsListed() {
    List<String> seen = new ArrayList<>();
    String after = "";
    while (seen.size() < 3) {
      String last = after;
      NamespaceService.Details next =
          simulation
              .askServices(
                  services -> services.namespaces().namespaces(last, 1, Consistency.LINEARIZABLE))
              .items()
              .getFirst();
      after = next.namespace().name().value();
      seen.add(after);
    }
    assertEquals(List.of("billing", "default", "shop"), seen);
  }

  @Test
  void enforcesMaxJobs() {
    limit(BILLING, new Quota(2, null, null, 0));
    create(BILLING, "a", 60);
    create(BILLING, "b", 60);
    create(BILLING, "b", 60);
    Problem refusal = refused(BILLING, "c");
    assertEquals(Problem.Kind.LIMITED, refusal.kind());
    assertTrue(refusal.detail().contains("max_jobs"), refusal.detail());
    assertNotNull(refusal.retryAfter());
    create(SHOP, "c", 60);
    simulation.ask(jobs -> {
      jobs.delete(new JobId("billing/a"), Precondition.none());
      return true;
    });
    simulation.advance(Duration.ofMillis(200));
    create(BILLING, "c", 60);
  }

  @Test
  void aBatchThatDoesNotFitIsRefusedWhole() {
    limit(BILLING, new Quota(2, null, null, 0));
    List<JobDraft> batch =
        List.of(draft(BILLING, "a", 60), draft(BILLING, "b", 60), draft(BILLING, "c", 60));
    assertThrows(ProblemException.class, () -> simulation.ask(jobs -> jobs.createAll(batch, null)));
    assertEquals(List.of(), jobs(BILLING));
    simulation.ask(jobs -> jobs.createAll(batch.subList(0, 2), null));
    assertEquals(List.of("a", "b"), jobs(BILLING));
  }

  @Test
  void enforcesTheCreateRate() {
    limit(BILLING, new Quota(0, new Queue.Rate(3, Duration.ofMinutes(1)), null, 0));
    create(BILLING, "a", 600);
    create(BILLING, "b", 600);
    create(BILLING, "c", 600);
    Problem refusal = refused(BILLING, "d");
    assertTrue(refusal.detail().contains("create_rate"), refusal.detail());
    Duration wait = refusal.retryAfter();
    assertNotNull(wait);
    assertTrue(wait.compareTo(Duration.ofSeconds(20)) <= 0, wait.toString());
    simulation.advance(wait.plusMillis(1));
    create(BILLING, "d", 600);
    refused(BILLING, "e");
  }

  @Test
  void deletingANamespaceDeletesItsContents() {
    createMany(1_200, 600);
    create(SHOP, "job-1", 600);
    simulation.askServices(
        services -> services.queues().put(Queue.unlimited("billing/mail"), false));
    simulation.askServices(services ->
        services
            .keys()
            .create(
                new ApiKeyService.Draft(
                    "ci", Set.of(Scope.READ), KeyBinding.NONE.in(BILLING), null)));
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () -> simulation.askServices(services -> services.namespaces().delete(BILLING, false)));
    assertTrue(refusal.getMessage().contains("1200 jobs"), refusal.getMessage());
    assertEquals(
        false, simulation.askServices(services -> services.namespaces().delete(BILLING, true)));
    assertEquals(Problem.Kind.NOT_FOUND, refused(BILLING, "late").kind());
    simulation.advance(Duration.ofSeconds(5));
    var reader = simulation.store().reader();
    assertNull(reader.namespaces().namespace(BILLING));
    assertEquals(List.of(), reader.queues().queues("billing/", 9));
    assertEquals(List.of(), reader.apiKeys().keys("", 9));
    assertEquals(1, reader.counts().get(JobStatus.PENDING));
    limit(BILLING, Quota.NONE);
    create(BILLING, "job-1", 600);
    assertEquals(List.of("job-1"), jobs(BILLING));
  }

  private void createKey(String... namespaces) {
    var binding =
        new KeyBinding(new TreeSet<>(), new TreeMap<>(), new TreeSet<>(List.of(namespaces)));
    simulation.askServices(services ->
        services.keys().create(new ApiKeyService.Draft("ci", Set.of(Scope.READ), binding, null)));
  }

  private List<String> namespacesOfKeysAfterDeleting(NamespaceName name) {
    simulation.askServices(services -> services.namespaces().delete(name, true));
    return simulation.store().reader().apiKeys().keys("", 9).stream()
        .map(key -> String.join(",", key.binding().namespaces()))
        .sorted()
        .toList();
  }

  @Test
  void aKeyForSeveralNamespacesLosesTheDeletedOne() {
    createKey("billing", "shop");
    createKey("billing", "default");
    createKey("billing", "never-created");
    createKey("*");
    assertEquals(List.of("*", "default", "shop"), namespacesOfKeysAfterDeleting(BILLING));
    assertEquals(List.of("*", "default"), namespacesOfKeysAfterDeleting(SHOP));
  }

  @Test
  void aKeyKeepsADeletedNamespaceWhileOlderNodesApplyTheLog() {
    createKey("billing", "shop");
    simulation.format = 17;
    assertEquals(List.of("billing,shop"), namespacesOfKeysAfterDeleting(BILLING));
  }

  @Test
  void theDefaultNamespaceCannotBeDeleted() {
    limit(NamespaceName.DEFAULT, new Quota(9, null, null, 0));
    simulation.askServices(
        services -> services.queues().put(Queue.unlimited("billing/mail"), false));
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () ->
                simulation.askServices(
                    services -> services.namespaces().delete(NamespaceName.DEFAULT, true)));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertEquals(1, simulation.store().reader().queues().queues("billing/", 9).size());
  }

  @Test
  void jobsWithoutAQueueShareKeysWithinTheirNamespace() {
    NamespaceService.Details shown =
        simulation.askServices(
            services -> services.namespaces().namespace(BILLING, Consistency.LINEARIZABLE));
    assertEquals(0, shown.jobs());
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(20));
    for (NamespaceName each : List.of(BILLING, SHOP, NamespaceName.DEFAULT)) {
      JobDraft keyed =
          draft(each, "keyed", 5)
              .with(JobSchema.CONCURRENCY_KEY, "customer-1")
              .with(JobSchema.QUEUE, each.isDefault() ? null : each.qualify(""));
      simulation.ask(jobs -> jobs.create(keyed));
    }
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(3, simulation.deliveries().size());
  }

  /// Returns the arrival times of a namespace's calls, in order.
  private List<Instant> arrivals(NamespaceName namespace) {
    return simulation.deliveries().stream()
        .map(CallSender.Delivery::job)
        .filter(job -> job.namespace().equals(namespace))
        .distinct()
        .flatMap(job -> simulation.arrivals(job.value()).stream())
        .sorted()
        .toList();
  }

  @Test
  void limitsConcurrentCalls() {
    limit(BILLING, new Quota(0, null, null, 2));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(1));
    createMany(10, 5);
    create(SHOP, "other", 5);
    simulation.advance(Duration.ofSeconds(20));
    List<Instant> arrivals = arrivals(BILLING);
    assertEquals(10, arrivals.size());
    for (int i = 0; i < 10; i++) {
      assertTrue(!arrivals.get(i).isBefore(in(5 + i / 2)), arrivals.toString());
    }
    assertTrue(arrivals(SHOP).getFirst().isBefore(in(6)), arrivals(SHOP).toString());
  }

  /// A reelected leader repeats a call whose first attempt is still in flight.
  @Test
  void callsOfAnEarlierTermReleaseTheirPermits() {
    limit(BILLING, new Quota(0, null, null, 2));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(20));
    create(BILLING, "first", 5);
    simulation.advance(Duration.ofSeconds(10));
    simulation.depose();
    simulation.advance(Duration.ofSeconds(50));
    assertEquals(2, simulation.arrivals("billing/first").size());
    createMany(2, 100);
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(in(100), simulation.arrivals("billing/job-0").getFirst());
    assertEquals(in(100), simulation.arrivals("billing/job-1").getFirst());
  }

  @Test
  void enforcesTheCallRate() {
    limit(BILLING, new Quota(0, null, new Queue.Rate(100, Duration.ofSeconds(1)), 0));
    createMany(400, 5);
    simulation.advance(Duration.ofSeconds(8));
    create(SHOP, "other", 9);
    simulation.advance(Duration.ofSeconds(12));
    List<Instant> arrivals = arrivals(BILLING);
    assertEquals(400, arrivals.size());
    for (int i = 100; i < 400; i++) {
      Duration gap = Duration.between(arrivals.get(i - 100), arrivals.get(i));
      assertTrue(gap.compareTo(Duration.ofSeconds(1)) >= 0, i + ": " + gap);
    }
    assertTrue(arrivals(SHOP).getFirst().isBefore(in(10)), arrivals(SHOP).toString());
  }

  @Test
  void removingALimitReleasesWaitingCalls() {
    limit(BILLING, new Quota(0, null, new Queue.Rate(1, Duration.ofHours(1)), 1));
    createMany(400, 5);
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(1, arrivals(BILLING).size());
    limit(BILLING, Quota.NONE);
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(400, arrivals(BILLING).size());
  }

  /// A command in flight during the deletion leaves nothing for a later namespace of that name.
  @Test
  void nothingIsStoredInADeletedNamespace() {
    simulation.askServices(services -> services.namespaces().delete(BILLING, false));
    for (Command late :
        List.of(
            new QueueCommand.PutQueue(Queue.unlimited("billing/mail"), false),
            new CredentialCommand.PutSecret("billing/token", "x", in(0)),
            new QueueCommand.PauseQueue("billing/mail", true, null))) {
      assertTrue(simulation.apply(late) instanceof Reply.Refused, late.toString());
    }
    assertTrue(
        simulation.apply(new QueueCommand.PutQueue(Queue.unlimited("mail"), false))
            instanceof Reply.QueueSet);
  }

  @Test
  void aDeletedNamespaceSendsNoNotifications() {
    simulation.receiver = _ -> new Response(500, Duration.ofMillis(3));
    for (int i = 0; i < 25; i++) {
      JobDraft failing =
          draft(BILLING, "job-" + i, 5)
              .with(JobSchema.MAX_ATTEMPTS, 1L)
              .with(JobSchema.ON_FAILURE, new NotificationRule("http://alarms.test/"));
      simulation.ask(jobs -> jobs.create(failing));
    }
    simulation.advance(Duration.ofSeconds(10));
    var notifications = simulation.store().reader().notifications();
    assertEquals(1, notifications.recipients(9).size());
    simulation.askServices(services -> services.namespaces().delete(BILLING, true));
    simulation.advance(Duration.ofMinutes(2));
    assertEquals(List.of(), notifications.recipients(9));
    assertEquals(0, simulation.store().reader().counts().get(JobStatus.PENDING));
  }

  @Test
  void aNewQuotaDoesNotReviveANamespaceThatIsBeingDeleted() {
    createMany(1_200, 600);
    simulation.askServices(services -> services.namespaces().delete(BILLING, true));
    ProblemException refusal =
        assertThrows(ProblemException.class, () -> limit(BILLING, Quota.NONE));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    simulation.advance(Duration.ofSeconds(5));
    assertNull(simulation.store().reader().namespaces().namespace(BILLING));
  }
}
