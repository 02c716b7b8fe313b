package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WebhookVerifier;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.junit.ReceiverAnswer;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the development node through the JUnit extension.
@Timeout(120)
class DevNodeIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final Path PROGRAM = IMAGE.resolve("bin/scheduled-db");

  static {
    System.setProperty("scheduled-db.program", PROGRAM.toString());
  }

  @RegisterExtension
  static final ScheduledDbExtension scheduler = ScheduledDbExtension.startingAt(START);

  @BeforeEach
  void hasNoDataFromOtherTests() {
    assertEquals(START, scheduler.now());
    assertEquals(List.of(), scheduler.receiver().calls());
    assertEquals(0, scheduler.client().jobs().list(new JobFilter()).count());
  }

  @Test
  void aMonthPassesInAMoment() {
    scheduler
        .client()
        .jobs()
        .create(
            NewJob.cron("0 9 * * MON-FRI", ZoneId.of("Europe/Berlin"))
                .webhookUrl(scheduler.receiver().url("/report")));
    scheduler.advance(Duration.ofDays(30));
    List<ReceivedCall> calls = scheduler.receiver().assertCalls("/report", 22);
    assertEquals(Instant.parse("2027-03-01T08:00:00Z"), calls.getFirst().scheduledAt());
    assertEquals(Instant.parse("2027-03-30T07:00:00Z"), calls.getLast().scheduledAt());
    assertEquals(START.plus(Duration.ofDays(30)), scheduler.now());
  }

  @Test
  void failuresAreRetriedAndReceiversMayCreateJobs() {
    scheduler.receiver().answer("/first", 503, 503, 200);
    scheduler
        .receiver()
        .answer(
            "/second",
            call -> {
              NewJob next = NewJob.in(Duration.ofHours(1)).id("third");
              scheduler.client().jobs().create(next.webhookUrl(scheduler.receiver().url("/third")));
              return ReceiverAnswer.of(200);
            });
    create("first", "/first");
    create("second", "/second");
    assertEquals(0, scheduler.advance(Duration.ofSeconds(59)).size());
    assertEquals(5, scheduler.advance(Duration.ofHours(2)).size());
    assertEquals(3, scheduler.receiver().assertCalls("/first", 3).getLast().attempt());
    assertEquals(
        START.plusSeconds(3660),
        scheduler.receiver().assertCalls("/third", 1).getFirst().scheduledAt());
  }

  private static void create(String id, String path) {
    scheduler
        .client()
        .jobs()
        .create(NewJob.in(Duration.ofMinutes(1)).id(id).webhookUrl(scheduler.receiver().url(path)));
  }

  /// Receivers verify signatures against the real clock.
  @Test
  void signaturesCanBeVerifiedInAnotherYear() {
    String secret = "whsec_c2NoZWR1bGVkLWRiLXRlc3RzLXNpZ24tdGhpcw==";
    scheduler.client().send(ApiRequest.put("/secrets", "hook").field("value", secret));
    scheduler
        .client()
        .send(
            ApiRequest.post("/jobs")
                .field("delay", "P400D")
                .field("signing_secret", "hook")
                .field("webhook_url", scheduler.receiver().url("/signed")));
    ReceivedCall call = scheduler.advance(Duration.ofDays(401)).getFirst();
    byte[] body = call.body().getBytes(StandardCharsets.UTF_8);
    assertEquals(
        START.plus(Duration.ofDays(400)),
        WebhookVerifier.of(secret).verify(body, call.headers()).scheduledAt());
  }

  @Test
  void theClockNeverMovesBack() {
    Instant before = START.minusSeconds(1);
    ApiException refused = assertThrows(ApiException.class, () -> scheduler.advanceTo(before));
    assertTrue(refused.detail().contains("only forward"), refused.getMessage());
  }

  @Test
  void endsAndDeletesItsDataWhenItsStandardInputIsClosed(@TempDir Path folder) throws Exception {
    ProcessBuilder command = new ProcessBuilder(PROGRAM.toString(), "dev", "--port", "0");
    command.environment().put("SCHEDULED_DB_JVM_OPTIONS", "-Djava.io.tmpdir=" + folder);
    Process node = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      String line = node.inputReader().readLine();
      assertTrue(JsonObject.parse(line).string("url").isPresent(), line);
      assertFalse(isEmpty(folder));
      node.getOutputStream().close();
      assertTrue(node.waitFor(60, TimeUnit.SECONDS), "timed out waiting until the node exits");
      assertEquals(0, node.exitValue());
      assertTrue(isEmpty(folder));
    } finally {
      node.destroyForcibly();
    }
  }

  private static boolean isEmpty(Path folder) throws Exception {
    try (var files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
