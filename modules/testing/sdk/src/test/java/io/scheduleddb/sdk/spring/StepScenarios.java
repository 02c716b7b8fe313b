package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/// Checks that a step is stored if and only if its transaction commits.
abstract class StepScenarios extends LedgerFixture {
  StepScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  @Test
  void eachStepCommitsOnceHoweverItsFirstRunEnds() throws Exception {
    ledger.add("taken");
    Map<String, WorkHandler> endings =
        new TreeMap<>(
            Map.of(
                "checked",
                    _ -> {
                      throw new IOException("would commit under @Transactional");
                    },
                "commit", _ -> ledger.add("taken"),
                "swallowed",
                    _ ->
                        assertThrows(
                            DataIntegrityViolationException.class,
                            () -> jdbc.update("INSERT INTO ledger_entry VALUES ('taken')")),
                "marked",
                    _ ->
                        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                            .executeWithoutResult(TransactionStatus::setRollbackOnly),
                "callback",
                    _ ->
                        during(
                            "afterCommit",
                            () -> {
                              throw new IllegalStateException("too late to roll back");
                            })));
    endings.forEach((id, ending) ->
        submit(
            id,
            job("plain"),
            job ->
                job.step(
                    "write",
                    () -> {
                      jdbc.update("INSERT INTO ledger_entry VALUES (?)", id + job.attempt());
                      if (job.attempt() == 1) {
                        ending.handle(job);
                      }
                    })));
    for (String id : endings.keySet()) {
      awaitCompleted(id);
    }
    String swallowed = database == TestDatabase.MARIADB ? "swallowed1" : "swallowed2";
    assertEquals(
        List.of("callback1", "checked2", "commit2", "marked2", swallowed, "taken"), entries());
  }

  @Test
  void aStopRollsBackOnlyTheRunningStepAndASleepIsNoFailure() throws Exception {
    List<Observation.Context> observed = new CopyOnWriteArrayList<>();
    submit(
        "job",
        job("plain"),
        job -> {
          observed.add(
              context.getBean(ObservationRegistry.class).getCurrentObservation().getContext());
          job.step("a", () -> ledger.add("a" + job.attempt()));
          job.step(
              "b",
              () -> {
                ledger.add("b" + job.attempt());
                if (job.attempt() == 1) {
                  swallowTheInterrupt();
                }
              });
          job.sleep("rest", Duration.ofSeconds(10));
        });
    waiting.acquire();
    restartWorker();
    awaitCompleted("job");
    assertEquals(List.of("a1", "b2"), entries());
    assertEquals(
        List.of("suspended null", "completed null"),
        observed.stream().skip(1).map(LedgerFixture::ending).toList());
  }

  @Test
  void aSurroundingTransactionOrAnOversizedValueFailsWithoutACommit() throws Exception {
    submit("step", job("transactional"), job -> job.step("a", () -> ledger.add("step")));
    submit("sleep", job("async"), job -> job.sleep("a", Duration.ofSeconds(1)));
    submit("children", job("transactional"), job -> job.children("a", Map.of()));
    submit("snooze", job("plain"), job -> job.step("a", () -> job.snooze(Duration.ofSeconds(1))));
    submit(
        "large",
        job("plain"),
        job ->
            job.step(
                "a",
                String.class,
                () -> {
                  ledger.add("large");
                  return "x".repeat(300_000);
                }));
    node.advance(Duration.ofMinutes(1));
    for (String id : List.of("step", "sleep", "children", "snooze", "large")) {
      Execution failed = node.client().jobs().executions(id).findFirst().orElseThrow();
      assertEquals(1, failed.attempts().size());
      assertTrue(
          failed.toString().contains(id.equals("large") ? "the limit is" : "inside a transaction"),
          failed::toString);
    }
    assertEquals(List.of(), entries());
  }
}
