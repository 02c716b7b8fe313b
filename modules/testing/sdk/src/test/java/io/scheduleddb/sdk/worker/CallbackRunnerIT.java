package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.CallbackRunner;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.Leases;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.QueueLimits;
import io.scheduleddb.client.StopReason;
import io.scheduleddb.client.WebhookVerifier;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Receives signed `completion: callback` calls from a real node.
@Timeout(120)
class CallbackRunnerIT {
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  @RegisterExtension
  static final ScheduledDbExtension NODE =
      ScheduledDbExtension.start()
          .withSetting("SIGNING_SECRET", "signing")
          .withSecret("signing", SECRET);

  private final List<Integer> statuses = new CopyOnWriteArrayList<>();
  private volatile WorkHandler handler;
  private CallbackRunner runner;
  private HttpServer receiver;

  @BeforeEach
  void listen() throws IOException {
    runner =
        NODE.client().callbackRunner().verifier(WebhookVerifier.of(SECRET)).concurrency(1).start();
    receiver =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::receive);
    receiver.start();
  }

  @AfterEach
  void stop() {
    runner.close();
    receiver.stop(0);
  }

  private void receive(HttpExchange call) throws IOException {
    int status =
        runner.accept(call.getRequestBody().readAllBytes(), call.getRequestHeaders(), handler);
    statuses.add(status);
    call.sendResponseHeaders(status, -1);
    call.close();
  }

  private NewJob job(String id) {
    return NewJob.in(Duration.ZERO)
        .id(id)
        .completeByCallback()
        .webhookUrl("http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
  }

  @Test
  void aRetryGetsTheCheckpointWithAndWithoutAnEnvelope() throws Exception {
    List<Object> resumed = new CopyOnWriteArrayList<>();
    handler =
        job -> {
          if (job.checkpointJson().isEmpty()) {
            job.saveCheckpoint(Map.of("at", "Zürich"));
            throw JobFailedException.retryAfter(Duration.ofMinutes(1), "later");
          }
          resumed.add(job.payload() + " " + job.checkpointJson().orElseThrow());
        };
    for (NewJob job : List.of(job("wrapped"), job("raw").payloadOnly())) {
      String id = NODE.client().jobs().create(job.payload(7)).id();
      Await.LONG.until(
          "the job waits for its retry", () -> NODE.client().jobs().get(id).isRetrying());
      NODE.advance(Duration.ofMinutes(1));
      Await.LONG.untilValue(
          "the job completes",
          () -> NODE.client().jobs().get(id).status(),
          it -> it == JobStatus.COMPLETED);
    }
    assertEquals(List.of("7 {\"at\":\"Zürich\"}", "7 {\"at\":\"Zürich\"}"), resumed);
  }

  @Test
  void aFullRunnerAsksForARetry() throws Exception {
    CountDownLatch finish = new CountDownLatch(1);
    handler = _ -> finish.await();
    NODE.client().jobs().create(job("a"));
    NODE.client().jobs().create(job("b"));
    Await.LONG.untilValue("both jobs were called", () -> statuses.size(), it -> it == 2);
    finish.countDown();
    assertEquals(List.of(202, 503), statuses.stream().sorted().toList());
  }

  @Test
  void anyProcessCanReportWithTheHeader() throws Exception {
    NODE.receiver().answer("/export", 202);
    NODE.client().jobs().create(job("export").webhookUrl(NODE.receiver().url("/export")));
    NODE.advance(Duration.ofSeconds(1));
    String lease = NODE.receiver().calls().getFirst().headers().get("Scheduled-Lease").getFirst();
    Leases leases = NODE.client().leases();
    assertEquals(Optional.empty(), leases.heartbeat(lease, 0.1, null, null));
    NODE.client().jobs().cancel("export");
    assertEquals(Optional.of(StopReason.CANCELLED), leases.heartbeat(lease, null, null, null));
    leases.complete(lease, "done");
    leases.complete(lease, "done");
    ApiException late =
        assertThrows(ApiException.class, () -> leases.fail(lease, new IOException()));
    assertEquals(409, late.status());
    assertFalse(late.getMessage().contains("sdbl_"), late.getMessage());
  }

  @Test
  void aRateLimitHoldsTheQueue() throws Exception {
    handler =
        _ -> {
          throw JobFailedException.rateLimited(Duration.ofMinutes(5), "slow down");
        };
    assertTrue(NODE.client().queues().set("limited", new QueueLimits().fair()).isFair());
    NODE.client().jobs().create(job("limited").queue("limited"));
    Await.LONG.until(
        "the queue is held", () -> NODE.client().queues().get("limited").heldUntil().isPresent());
    NODE.client().jobs().delete("limited");
  }
}
