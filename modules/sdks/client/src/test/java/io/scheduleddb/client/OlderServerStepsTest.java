package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScriptedNode.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the requests of steps and waits against a node that knows only those of release 1.2. */
@Timeout(30)
class OlderServerStepsTest {
  private static final Set<String> NEWER_FIELDS =
      Set.of("use", "after", "waits", "event", "whole_queue");
  private static final Duration HOUR = Duration.ofHours(1);

  private final BlockingQueue<JsonObject> accepted = new LinkedBlockingQueue<>();

  /** What a later release adds to the lease. */
  private String newerFields = "";

  /** Runs one pass, and returns its last report. */
  private Map<String, Object> run(String steps, WorkHandler handler) throws Exception {
    AtomicBoolean isLeased = new AtomicBoolean();
    CountDownLatch ended = new CountDownLatch(1);
    String lease =
        """
        {"token":"t","job_id":"a","handler":"h","webhook_id":"a@0","attempt":1,%s"steps":[%s]}\
        """
            .formatted(newerFields, steps);
    try (ScriptedNode node =
            new ScriptedNode(request -> {
              if (request.line().contains("/leases/batch")) {
                return report(request);
              }
              boolean isFirst = !isLeased.getAndSet(true);
              if (!isFirst) {
                await(ended);
              }
              return ScriptedNode.response(200, "{\"leases\":[" + (isFirst ? lease : "") + "]}");
            });
        Worker _ = ScheduledDbClient.of(node.url()).worker("q").handle("h", handler).start()) {
      JsonObject report = accepted.take();
      while (Set.of("step", "heartbeat").contains(report.value("action"))) {
        report = accepted.take();
      }
      ended.countDown();
      Map<String, Object> fields = new HashMap<>(report.asMap());
      fields.remove("token");
      return fields;
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private String report(Request request) {
    JsonObject report = JsonObject.parse(request.body()).objects("reports").getFirst();
    boolean isKnown = report.asMap().keySet().stream().noneMatch(NEWER_FIELDS::contains);
    if (isKnown) {
      accepted.add(report);
    }
    return ScriptedNode.response(200, "{\"results\":[{\"status\":" + (isKnown ? 200 : 400) + "}]}");
  }

  @Test
  void aRetriedStepAndASleepUseTheOldRequests() throws Exception {
    assertEquals(
        Map.of("action", "suspend", "name", "rest", "delay", "PT1H"),
        run(
            "",
            job -> {
              StepAction failing =
                  () -> {
                    throw new IOException("down");
                  };
              assertThrows(IOException.class, () -> job.step("a", failing));
              job.step("a", () -> {});
              job.sleep("rest", HOUR);
            }));
  }

  @Test
  void aFailureWithoutACountIsThrownForEveryTryBeforeItsWait() throws Exception {
    String steps =
        """
        {"name":"a","kind":"failure","done":true,"result":{"name":"java.io.IOException"}},
        {"name":"rest","kind":"sleep","done":true}\
        """;
    assertEquals(
        Map.of("action", "suspend", "delay", "PT1S"),
        run(
            steps,
            job -> {
              for (int i = 0; i < 3; i++) {
                assertThrows(IOException.class, () -> job.step("a", () -> {}));
              }
              job.sleep("rest", HOUR);
              job.snooze(Duration.ofMillis(500));
            }));
  }

  @Test
  void newerFeaturesAreRetriedUntilTheUpgrade() throws Exception {
    List<WorkHandler> handlers =
        List.of(
            job -> job.waitForEvent("a", String.class, HOUR),
            job -> {
              job.step("a", () -> {});
              job.step("a", () -> {});
            });
    for (WorkHandler handler : handlers) {
      Map<String, Object> report = run("", handler);
      assertTrue(
          String.valueOf(report.get("error")).contains("needs release 1.3"), report::toString);
      assertNull(report.get("final"));
    }
  }

  @Test
  void waitForAnyIsRetriedUntilAllNodesStoreMarks() throws Exception {
    newerFields = "\"last_order\":0,";
    Map<String, Object> report = run("", job -> job.waitForAny("a", List.of("b"), HOUR));
    assertEquals(
        "waitForAny(\"a\") needs release 1.4 on all nodes of the cluster", report.get("error"));
    assertNull(report.get("final"));
  }

  @Test
  void aRateLimitForTheWholeQueueStaysARateLimit() throws Exception {
    WorkHandler handler =
        _ -> {
          throw JobFailedException.rateLimited(HOUR, "slow down").wholeQueue();
        };
    assertEquals(true, run("", handler).get("rate_limited"));
  }
}
