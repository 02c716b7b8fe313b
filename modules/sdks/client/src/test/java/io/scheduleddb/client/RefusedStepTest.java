package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what a worker does when a node has no space for a step. */
@Timeout(30)
class RefusedStepTest {
  private static final String LEASE =
      """
      {"token":"t","job_id":"a","handler":"h","execution_id":"a@0","attempt":1,"steps":[]}\
      """;
  private static final String FULL =
      """
      {"status":507,"problem":{"type":"/problems/capacity","detail":"a disk is nearly full"}}\
      """;
  private static final String SNOOZED =
      """
      {"status":409,"problem":{"type":"/problems/lease-ended","detail":"the execution is snoozed"}}\
      """;
  private static final String STORED = "{\"status\":200}";

  private final List<String> actions = new CopyOnWriteArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final AtomicBoolean hasContinued = new AtomicBoolean();

  /** Runs a handler with one step, whose reports get these results, until the worker is idle. */
  private void run(String... results) throws Exception {
    AtomicBoolean isLeased = new AtomicBoolean();
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    WorkHandler handler =
        job -> {
          try {
            job.step("a", Integer.class, runs::incrementAndGet);
            hasContinued.set(true);
          } finally {
            ended.complete(true);
          }
        };
    try (ScriptedNode node =
            new ScriptedNode(request -> {
              if (request.line().contains("/leases/batch")) {
                JsonObject report = JsonObject.parse(request.body()).objects("reports").getFirst();
                actions.add(String.valueOf(report.value("action")));
                String result =
                    actions.size() <= results.length ? results[actions.size() - 1] : STORED;
                return ScriptedNode.response(200, "{\"results\":[" + result + "]}");
              }
              boolean isFirst = !isLeased.getAndSet(true);
              if (!isFirst) {
                ended.join();
              }
              return ScriptedNode.response(200, "{\"leases\":[" + (isFirst ? LEASE : "") + "]}");
            });
        Worker _ = ScheduledDbClient.of(node.url()).worker("q").handle("h", handler).start()) {
      ended.join();
    }
  }

  @Test
  void aRefusedStepIsSentAgainWithoutRunningAgain() throws Exception {
    run(FULL, STORED);
    assertEquals(List.of("step", "step", "complete"), actions);
    assertEquals(1, runs.get());
  }

  @Test
  void aSnoozeByTheServerStopsTheHandlerLikeALostLease() throws Exception {
    run(FULL, SNOOZED);
    // The server ignores a failure for a lease that it has ended.
    assertEquals(List.of("step", "step", "fail"), actions);
    assertFalse(hasContinued.get());
  }
}
