package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Execution;
import io.scheduleddb.client.Step;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Checks that each try has its own transaction, and that its failure outlasts the rollback.
abstract class TryStepScenarios extends StepScenarios {
  TryStepScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  private Execution execution(String id) {
    return node.client().jobs().executions(id).findFirst().orElseThrow();
  }

  private List<Step> steps(String id) {
    return node.client().executions().steps(execution(id).executionId());
  }

  @Test
  void onlyTheTryThatSucceedsCommits() throws Exception {
    ledger.add("taken");
    AtomicInteger tries = new AtomicInteger();
    submit(
        "job",
        job("plain"),
        job -> {
          String entry =
              transactional.tryStep(
                  job,
                  "book",
                  String.class,
                  4,
                  () -> {
                    String id = "try" + tries.incrementAndGet();
                    jdbc.update("INSERT INTO ledger_entry VALUES (?)", id);
                    switch (id) {
                      case "try1" -> throw new IOException("503");
                      // JPA inserts the duplicate only during the commit.
                      case "try2" -> ledger.add("taken");
                      default -> {}
                    }
                    return id;
                  });
          job.step("confirm", () -> ledger.add("confirmed " + entry));
        });
    awaitCompleted("job");
    assertEquals(List.of("confirmed try3", "taken", "try3"), entries());
    assertEquals(1, execution("job").attempts().size());
  }

  @Test
  void aFailedCommitIsStoredAsTheLastTryAndTheHandlerUndoesItsWork() throws Exception {
    ledger.add("taken");
    submit(
        "job",
        job("plain"),
        job -> {
          try {
            transactional.tryStep(
                job,
                "book",
                2,
                () -> {
                  jdbc.update("INSERT INTO ledger_entry VALUES ('booked')");
                  ledger.add("taken");
                });
          } catch (StepFailedException e) {
            job.waitForAny("review", List.of("approved"), Duration.ofSeconds(10));
            transactional.step(job, "undo", () -> ledger.add("undone"));
            throw e;
          }
        });
    node.advance(Duration.ofMinutes(1));
    assertEquals(List.of("taken", "undone"), entries());
    assertEquals(
        List.of(false, true),
        steps("job").stream()
            .filter(each -> each.name().equals("book"))
            .map(each -> ((Map<?, ?>) ((Map<?, ?>) each.result()).get("(failed)")).get("last"))
            .toList());
    String error = execution("job").attempts().getFirst().errorMessage().orElseThrow();
    assertTrue(error.matches("the step \"book\" failed: .*DataIntegrityViolation.*"), error);
  }

  @Test
  void aTryDoesNotCountWhileItsRecordCannotBeRead() throws Exception {
    submit(
        "job",
        job("plain"),
        job -> {
          boolean isFirst = job.attempt() == 1;
          if (isFirst) {
            jdbc.execute("ALTER TABLE scheduled_db_steps RENAME TO hidden_steps");
          }
          try {
            transactional.tryStep(job, "book", 1, () -> ledger.add("booked"));
          } finally {
            if (isFirst) {
              jdbc.execute("ALTER TABLE hidden_steps RENAME TO scheduled_db_steps");
            }
          }
        });
    awaitCompleted("job");
    assertEquals(List.of("booked"), entries());
  }

  @Test
  void aMisuseInATryFailsTheExecutionAndIsNoFailedTry() throws Exception {
    submit("outer", job("transactional"), job -> job.tryStep("a", () -> ledger.add("outer")));
    submit("any", job("transactional"), job -> job.waitForAny("a", List.of("b"), Duration.ZERO));
    submit(
        "inner",
        job("plain"),
        job -> transactional.tryStep(job, "a", 3, () -> job.step("b", () -> ledger.add("inner"))));
    submit(
        "marker",
        job("plain"),
        job ->
            transactional.tryStep(
                job,
                "a",
                Map.class,
                3,
                () -> {
                  ledger.add("marker");
                  return Map.of("(failed)", true);
                }));
    node.advance(Duration.ofMinutes(1));
    for (String id : List.of("outer", "any", "inner", "marker")) {
      Execution failed = execution(id);
      assertEquals(1, failed.attempts().size());
      assertEquals(List.of(), steps(id));
      assertTrue(
          failed.toString().contains(id.equals("marker") ? "failed try;" : "inside a transaction"),
          failed::toString);
    }
    assertEquals(List.of(), entries());
  }
}
