package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.client.StepScope;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.spring.JobDeclarations;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Checks plain steps, and that a transactional one is stored if and only if it commits.
abstract class StepScenarios extends LedgerFixture {
  StepScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  @Test
  void aPlainStepHoldsNoConnectionAndLeavesTransactionsToItsServices() throws Exception {
    List<Object> seen = new CopyOnWriteArrayList<>();
    submit(
        "job",
        job("plain"),
        job ->
            seen.add(
                job.step(
                    "charge",
                    String.class,
                    () -> {
                      seen.add(TransactionSynchronizationManager.getResourceMap().isEmpty());
                      ledger.serializable(() -> seen.add(isolation()));
                      try {
                        ledger.serializable(() -> {
                          throw new IllegalStateException("no funds");
                        });
                        return "charged";
                      } catch (IllegalStateException e) {
                        return "declined";
                      }
                    })));

    awaitCompleted("job");

    assertEquals(List.of(true, Connection.TRANSACTION_SERIALIZABLE, "declined"), seen);
  }

  private int isolation() {
    return jdbc.execute(Connection::getTransactionIsolation);
  }

  @Test
  void aPlainStepThatSwallowsItsRollbackIsNotStored() throws Exception {
    submit(
        "job",
        job("plain"),
        job ->
            job.step(
                "a",
                () -> {
                  try {
                    ledger.inNewTransaction(
                        job,
                        _ -> {
                          ledger.add("a" + job.attempt());
                          if (job.attempt() == 1) {
                            blockUntilInterrupted();
                          }
                        });
                  } catch (InterruptedException e) {
                    job.log("swallowed");
                  }
                }));
    waiting.acquire();

    restartWorker();
    awaitCompleted("job");

    assertEquals(List.of("a2"), entries());
  }

  /// Returns a context whose worker dies between a step's commit and its report.
  private static JobContext crashing(JobContext job) {
    return (JobContext)
        Proxy.newProxyInstance(
            JobContext.class.getClassLoader(),
            new Class<?>[] {JobContext.class},
            (_, method, arguments) -> {
              if (!method.getName().equals("step")) {
                return method.invoke(job, arguments);
              }
              StepScope scope = (StepScope) arguments[3];
              return job.step(
                  (String) arguments[0],
                  (Type) arguments[1],
                  (Callable<?>) arguments[2],
                  work -> {
                    scope.run(work);
                    throw new IllegalStateException("crashed");
                  });
            });
  }

  private int records() {
    context.getBean(JobDeclarations.class).synchronize();
    return jdbc.queryForObject("SELECT count(*) FROM scheduled_db_steps", Integer.class);
  }

  @Test
  void aCrashAfterTheCommitRepeatsNoWriteEvenInALateRedelivery() throws Exception {
    List<String> values = new CopyOnWriteArrayList<>();
    submit(
        "job",
        job("plain").set("retry", Map.of("max_attempts", 1)),
        job -> {
          values.clear();
          for (String item : List.of("x", "y", "z")) {
            JobContext worker = item.equals("y") && job.attempt() == 1 ? crashing(job) : job;
            values.add(
                transactional.step(
                    worker,
                    "book",
                    String.class,
                    () -> {
                      ledger.add(item + job.attempt());
                      return item + job.attempt();
                    }));
          }
        });
    node.advance(Duration.ofDays(7));
    assertEquals(2, records());

    node.client()
        .executions()
        .redeliver(node.client().jobs().executions("job").findFirst().orElseThrow());
    awaitCompleted("job");

    assertEquals(List.of("x1", "y1", "z2"), entries());
    assertEquals(entries(), values);
    assertEquals(0, records());
  }

  @Test
  void ofTwoWorkersInOneStepOnlyTheFirstToCommitWrites() throws Exception {
    List<String> values = new CopyOnWriteArrayList<>();
    submit(
        "job",
        job("plain"),
        job ->
            values.add(
                transactional.step(
                    job,
                    "book",
                    String.class,
                    () -> {
                      ledger.add("loser");
                      ledger.inNewTransaction(
                          job,
                          _ ->
                              jdbc.update(
                                  "INSERT INTO scheduled_db_steps VALUES (?, 'default', 'job', ?, '\"winner\"', 0)",
                                  job.idempotencyKey("book"),
                                  job.executionId()));
                      return "loser";
                    })));

    awaitCompleted("job");

    assertEquals(List.of("winner"), values);
    assertEquals(List.of(), entries());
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
                transactional.step(
                    job,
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
          transactional.step(job, "a", () -> ledger.add("a" + job.attempt()));
          transactional.step(
              job,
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
    assertEquals(1, records(), "a running execution keeps its record");
    restartWorker();
    awaitCompleted("job");
    assertEquals(List.of("a1", "b2"), entries());
    assertEquals(
        List.of("suspended null", "completed null"),
        observed.stream().skip(1).map(LedgerFixture::ending).toList());
  }

  @Test
  void eachBranchHasItsOwnTransactionAndTheContextOfTheHandler() throws Exception {
    CountDownLatch open = new CountDownLatch(1);
    CountDownLatch committed = new CountDownLatch(1);
    AtomicBoolean isObserved = new AtomicBoolean();
    ObservationRegistry observations = context.getBean(ObservationRegistry.class);
    submit(
        "job",
        job("plain"),
        job -> {
          Observation observation = observations.getCurrentObservation();
          StepAction declined =
              () -> {
                jdbc.update("INSERT INTO ledger_entry VALUES ('declined')");
                open.countDown();
                committed.await();
                throw JobFailedException.permanent("declined");
              };
          try {
            job.all(
                () -> transactional.step(job, "a", declined),
                () -> {
                  open.await();
                  transactional.step(job, "b", () -> ledger.add(MDC.get("tenant")));
                  committed.countDown();
                  isObserved.set(observation.equals(observations.getCurrentObservation()));
                });
          } catch (StepFailedException e) {
            transactional.step(job, "undo", () -> ledger.add("undo " + e.step()));
          }
        });

    awaitCompleted("job");
    assertEquals(List.of("owner of job", "undo a"), entries());
    assertTrue(isObserved.get());
  }

  @Test
  void aSurroundingTransactionOrAnOversizedValueFailsWithoutACommit() throws Exception {
    submit("step", job("transactional"), job -> job.step("a", () -> ledger.add("step")));
    submit("sleep", job("async"), job -> job.sleep("a", Duration.ofSeconds(1)));
    submit(
        "all", job("transactional"), job -> job.all(() -> job.step("a", () -> ledger.add("all"))));
    submit("children", job("transactional"), job -> job.children("a", Map.of()));
    submit(
        "snooze",
        job("plain"),
        job -> transactional.step(job, "a", () -> job.snooze(Duration.ofSeconds(1))));
    submit(
        "large",
        job("plain"),
        job ->
            transactional.step(
                job,
                "a",
                String.class,
                () -> {
                  ledger.add("large");
                  return "x".repeat(300_000);
                }));
    node.advance(Duration.ofMinutes(1));
    for (String id : List.of("step", "sleep", "all", "children", "snooze", "large")) {
      Execution failed = node.client().jobs().executions(id).findFirst().orElseThrow();
      assertEquals(1, failed.attempts().size());
      assertTrue(
          failed.toString().contains(id.equals("large") ? "the limit is" : "inside a transaction"),
          failed::toString);
    }
    assertEquals(List.of(), entries());
  }
}
