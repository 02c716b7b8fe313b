package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The handling of secrets between a request and a call.
class SecretTest {
  /// Reverses values, which is enough to show where they are decrypted.
  private static final SecretCipher CIPHER =
      new SecretCipher() {
        @Override
        public String seal(String name, String value) {
          return new StringBuilder(value).reverse().toString();
        }

        @Override
        public String open(String name, String sealed) {
          return seal(name, sealed);
        }
      };

  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.cipher = CIPHER;
    simulation.crash();
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private Reply.SecretStored put(String name, String value, Duration overlap) {
    return simulation.askServices(services -> services.secrets().put(name, value, overlap));
  }

  private void create(String id, int second) {
    JobDraft draft =
        JobSamples.draft(id, in(second))
            .with(JobSchema.WEBHOOK_URL, "http://a.test/bot{secret:bot}/send")
            .with(
                JobSchema.WEBHOOK_HEADERS,
                List.of(new Target.Header("Authorization", "Bearer {secret:token}")))
            .with(JobSchema.SIGNING_SECRET, "signing");
    simulation.ask(jobs -> jobs.create(draft));
  }

  @Test
  void onlyTheCallContainsSecretValues() {
    put("bot", "4711", Duration.ZERO);
    put("token", "first", Duration.ZERO);
    put("signing", "old", Duration.ZERO);
    put("signing", "new", Duration.ofHours(1));
    assertEquals(
        "tsrif", simulation.store().reader().secrets().secret("token").values().getFirst().text());
    create("job", 5);
    simulation.advance(Duration.ofSeconds(10));
    CallSender.Delivery call = simulation.deliveries().getFirst();
    assertEquals("http://a.test/bot4711/send", call.target().url());
    assertEquals("Bearer first", call.target().headers().getFirst().value());
    assertEquals(List.of("new", "old"), call.signing());
    assertTrue(simulation.job("job").spec().target().url().contains("{secret:bot}"));
    simulation.advance(Duration.ofHours(1));
    create("later", 3_700);
    simulation.advance(Duration.ofMinutes(5));
    assertEquals(List.of("new"), simulation.deliveries().getLast().signing());
  }

  @Test
  void aNumberSignInASecretDoesNotEndTheUrl() {
    List.of("bot", "token", "signing").forEach(name -> put(name, "47#11", Duration.ZERO));
    create("job", 5);
    simulation.advance(Duration.ofSeconds(10));
    Target sent = simulation.deliveries().getFirst().target();
    assertEquals("http://a.test/bot47%2311/send", sent.url());
    assertEquals("Bearer 47#11", sent.headers().getFirst().value());
  }

  @Test
  void aQueueSignsTheCallsOfJobsThatNameNoSecret() {
    put("own", "1", Duration.ZERO);
    put("common", "2", Duration.ZERO);
    Queue queue = Queue.unlimited("mail").copy(it -> it.signingSecret = "common");
    simulation.askServices(services -> services.queues().put(queue, null));
    JobDraft draft = JobSamples.draft("a", in(5)).with(JobSchema.QUEUE, "mail");
    simulation.ask(jobs -> jobs.create(draft));
    JobDraft other = JobSamples.draft("b", in(6)).with(JobSchema.QUEUE, "mail");
    simulation.ask(jobs -> jobs.create(other.with(JobSchema.SIGNING_SECRET, "own")));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(
        List.of(List.of("2"), List.of("1")),
        simulation.deliveries().stream().map(CallSender.Delivery::signing).toList());
  }

  private static OAuthClient oauth(String origin) {
    return new OAuthClient(
        "http://id.test/",
        "id",
        "{secret:client}",
        OAuthClient.Authentication.BASIC,
        "",
        "",
        "",
        origin);
  }

  private void putQueueWithOAuth() {
    put("client", "value", Duration.ZERO);
    Queue queue = Queue.unlimited("mail").copy(it -> it.oauth = oauth("http://a.test"));
    simulation.askServices(services -> services.queues().put(queue, null));
  }

  private void createInQueue(String id, int second, String url, Target.Header... headers) {
    JobDraft draft =
        JobSamples.draft(id, in(second))
            .with(JobSchema.QUEUE, "mail")
            .with(JobSchema.WEBHOOK_URL, url)
            .with(JobSchema.WEBHOOK_HEADERS, List.of(headers));
    simulation.ask(jobs -> jobs.create(draft));
  }

  @Test
  void aQueuesOAuthCredentialsApplyOnlyToItsOrigin() {
    putQueueWithOAuth();
    createInQueue("same", 3, "http://A.test:80/hook");
    createInQueue("host", 4, "http://a.test.example/hook");
    createInQueue("port", 5, "http://a.test:8080/hook");
    createInQueue("own", 6, "http://a.test/hook", new Target.Header("authorization", "Basic eA=="));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(
        Arrays.asList(oauth("http://a.test").withSecret("value"), null, null, null),
        simulation.deliveries().stream().map(call -> call.target().proof().oauth()).toList());
  }

  @Test
  void a401IsRetriedOnlyIfTheCallHadAnAccessToken() {
    putQueueWithOAuth();
    simulation.receiver =
        call ->
            new SimulatedCallSender.Response(call.attempt() == 1 ? 401 : 200, Duration.ofMillis(3));
    createInQueue("inherited", 3, "http://a.test/hook");
    createInQueue("elsewhere", 3, "http://b.test/hook");
    createInQueue(
        "header", 3, "http://a.test/hook", new Target.Header("Authorization", "Basic eA=="));
    JobDraft own = JobSamples.draft("own", in(3)).with(JobSchema.OAUTH2, oauth(""));
    simulation.ask(jobs -> jobs.create(own));
    JobDraft once =
        own.with(JobSchema.ID, "once").with(JobSchema.DELIVERY, Policies.Guarantee.AT_MOST_ONCE);
    simulation.ask(jobs -> jobs.create(once));
    simulation.advance(Duration.ofMinutes(1));
    List.of("inherited", "own")
        .forEach(id -> assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes(id), id));
    List.of("elsewhere", "header", "once")
        .forEach(id -> assertEquals(List.of(Outcome.FAILED), simulation.outcomes(id), id));
  }

  @Test
  void aCallWithAMissingSecretFailsWithAReason() throws Exception {
    create("job", 5);
    assertFails("there is no secret \"bot\"");
  }

  @Test
  void aCallWithOversizedSecretsFailsWithAReason() throws Exception {
    put("long", "x".repeat(4_096), Duration.ZERO);
    String url = "http://a.test/" + "{secret:long}".repeat(5);
    JobDraft draft = JobSamples.draft("job", in(5)).with(JobSchema.WEBHOOK_URL, url);
    simulation.ask(jobs -> jobs.create(draft));
    assertFails("the secrets in the URL and the headers have more than 16384 characters together");
  }

  private void assertFails(String message) throws Exception {
    simulation.advance(Duration.ofSeconds(5));
    // The failure is reported on another thread.
    Await.within(Duration.ofSeconds(20))
        .until(
            "an attempt is recorded",
            () -> {
              simulation.advance(Duration.ofMillis(10));
              return !simulation.history("job").isEmpty();
            });
    Attempt attempt = simulation.history("job").getFirst().attempts().getFirst();
    assertEquals(message, attempt.result().errorMessage());
    assertFalse(simulation.deliveries().stream().anyMatch(call -> call.attempt() == 1));
  }

  private List<String> signaturesAt(int second) {
    JobDraft draft = JobSamples.draft("job-" + second, in(second));
    simulation.ask(jobs -> jobs.create(draft.with(JobSchema.SIGNING_SECRET, "signing")));
    simulation.advance(Duration.between(simulation.now(), in(second + 1)));
    return simulation.deliveries().getLast().signing();
  }

  @Test
  void aRepeatedRotationKeepsThePreviousValueAndItsDeadline() {
    put("signing", "old", null);
    Instant deadline = put("signing", "new", HOUR).secret().values().getLast().until();
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(deadline, put("signing", "new", HOUR).secret().values().get(1).until());
    assertEquals(deadline, put("signing", "new", null).secret().values().get(1).until());
    assertEquals(List.of("new", "old"), signaturesAt(20));
    put("signing", "new", Duration.ZERO);
    assertEquals(List.of("new"), signaturesAt(30));
  }

  @Test
  void twoConcurrentCopiesOfARotationKeepThePreviousValue() {
    put("signing", "old", null);
    Command rotation =
        new CredentialCommand.PutSecret("signing", CIPHER.seal("signing", "new"), in(3_600));
    simulation.apply(rotation);
    simulation.apply(rotation);
    assertEquals(List.of("new", "old"), signaturesAt(20));
  }

  @Test
  void aSecondRotationKeepsEachValueUntilItsOwnDeadline() {
    put("signing", "first", null);
    put("signing", "second", Duration.ofMinutes(1));
    put("signing", "third", HOUR);
    assertEquals(List.of("third", "second", "first"), signaturesAt(20));
    assertEquals(List.of("third", "second"), signaturesAt(90));
    put("signing", "fourth", null);
    assertEquals(List.of("fourth"), signaturesAt(100));
  }

  @Test
  void aValueThatChangesWhileItIsStoredAgainIsNotMistakenForTheSame() {
    put("signing", "old", null);
    simulation.post(
        new CredentialCommand.PutSecret("signing", CIPHER.seal("signing", "other"), in(0)));
    put("signing", "old", HOUR);
    assertEquals(List.of("old", "other"), signaturesAt(20));
  }

  @Test
  void onlyTheNewestValuesSignAfterManyRotations() {
    int rotations = Secret.MAX_VALUES + 2;
    for (int i = 1; i <= rotations; i++) {
      put("signing", "value-" + i, HOUR);
    }
    assertEquals(
        Secret.MAX_VALUES, put("signing", "value-" + rotations, HOUR).secret().values().size());
    assertEquals(
        IntStream.range(0, Secret.MAX_VALUES).mapToObj(i -> "value-" + (rotations - i)).toList(),
        signaturesAt(20));
  }
}
