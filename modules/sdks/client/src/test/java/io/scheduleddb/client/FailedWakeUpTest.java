package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what a worker does when it can't wake an execution for a branch that came too late. */
@Timeout(60)
class FailedWakeUpTest {
  private static final String LEASE =
      """
      {"token":"t","job_id":"a","handler":"h","execution_id":"a@0","attempt":1,"steps":[],"last_order":0}\
      """;

  private final Logger logger = Logger.getLogger("io.scheduleddb.client");
  private final Level originalLevel = logger.getLevel();
  private final CompletableFuture<LogRecord> warning = new CompletableFuture<>();

  @BeforeEach
  void watchLog() {
    logger.setLevel(Level.WARNING);
    logger.setFilter(
        entry -> entry.getMessage().contains("was not woken") && warning.complete(entry));
  }

  @AfterEach
  void restoreLog() {
    logger.setFilter(null);
    logger.setLevel(originalLevel);
  }

  @Test
  void aRefusedWakeUpIsLoggedWithItsCause() throws Exception {
    AtomicBoolean isLeased = new AtomicBoolean();
    CompletableFuture<JobContext> context = new CompletableFuture<>();
    CompletableFuture<Boolean> suspended = new CompletableFuture<>();
    WorkHandler handler =
        job -> {
          context.complete(job);
          job.sleep("rest", Duration.ofHours(1));
        };
    try (ScriptedNode node =
            new ScriptedNode(request -> {
              if (request.line().contains("/leases/batch")) {
                return request.body().contains("\"suspend\"") && !suspended.complete(true)
                    ? ScriptedNode.response(403, "{\"detail\":\"the key was revoked\"}")
                    : ScriptedNode.response(200, "{\"results\":[{\"status\":200}]}");
              }
              boolean isFirst = !isLeased.getAndSet(true);
              if (!isFirst) {
                warning.join();
              }
              return ScriptedNode.response(200, "{\"leases\":[" + (isFirst ? LEASE : "") + "]}");
            });
        Worker _ = ScheduledDbClient.of(node.url()).worker("q").handle("h", handler).start()) {
      suspended.get();
      assertThrows(
          IllegalStateException.class, () -> context.get().step("late", Integer.class, () -> 1));

      LogRecord logged = warning.get();
      assertEquals(Level.WARNING, logged.getLevel());
      assertTrue(logged.getMessage().contains("the key was revoked"), logged.getMessage());
    }
  }
}
