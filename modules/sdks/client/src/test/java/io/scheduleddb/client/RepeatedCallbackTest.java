package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a callback runner that gets several calls for one execution. */
@Timeout(30)
class RepeatedCallbackTest {
  private final BlockingQueue<String> completedTokens = new LinkedBlockingQueue<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch finish = new CountDownLatch(1);
  private volatile int reportStatus = 200;
  private ScriptedNode node;
  private CallbackRunner runner;

  @BeforeEach
  void start() throws Exception {
    node = new ScriptedNode(this::respond);
    runner =
        ScheduledDbClient.of(node.url())
            .callbackRunner()
            .heartbeatInterval(Duration.ofMinutes(1))
            .start();
  }

  @AfterEach
  void stop() throws Exception {
    runner.close();
    node.close();
  }

  private String respond(ScriptedNode.Request request) {
    return ScriptedNode.response(
        200,
        JsonObject.parse(request.body()).objects("reports").stream()
            .map(this::result)
            .collect(Collectors.joining(",", "{\"results\":[", "]}")));
  }

  private String result(JsonObject report) {
    String result = "{\"status\":" + reportStatus + "}";
    if ("complete".equals(report.value("action"))) {
      completedTokens.add(report.string("token").orElseThrow());
    }
    return result;
  }

  private void call(int attempt) {
    Map<String, String> headers =
        Map.of(
            "webhook-id", "a@0",
            "Scheduled-Attempt", "" + attempt,
            "Scheduled-Fence", "" + 10 * attempt,
            "Scheduled-Lease", "http://node/leases/sdbl_" + attempt);
    WorkHandler handler =
        _ -> {
          runs.incrementAndGet();
          finish.await();
        };
    assertEquals(202, runner.accept(new byte[0], headers, handler));
  }

  @Test
  void theHandlerContinuesUnderTheLatestLeaseInWhateverOrderTheCallsArrive() throws Exception {
    call(1);
    call(3);
    call(2);
    finish.countDown();
    assertEquals("sdbl_3", completedTokens.take());
    assertEquals(1, runs.get());
  }

  @Test
  void finishedWorkIsNotRepeatedWhileItsOutcomeIsUnrecorded() throws Exception {
    reportStatus = 503;
    finish.countDown();
    call(1);
    completedTokens.take();
    call(1);
    reportStatus = 200;
    runner.close();
    assertEquals(1, runs.get());
  }
}
