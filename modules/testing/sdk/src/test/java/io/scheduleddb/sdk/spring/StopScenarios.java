package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;

/// Adds the scenarios that depend only on Spring, and so need only one database.
abstract class StopScenarios extends TransactionScenarios {
  StopScenarios(ScheduledDbExtension node, TestDatabase database) {
    super(node, database);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shutdown", "cancel", "delete", "timeout"})
  void aStoppedHandlerRollsBackHoweverItEnds(String stop) throws Exception {
    List<WorkHandler> endings =
        List.of(
            JobContext::throwIfStopped,
            _ -> {},
            _ -> Thread.currentThread().interrupt(),
            _ -> {
              throw new IOException("interrupted");
            });
    List<String> ids = new ArrayList<>();
    for (String handler : List.of("transactional", "async")) {
      for (WorkHandler ending : endings) {
        ids.add(handler + ids.size());
        NewJob once =
            job(handler)
                .atMostOnce()
                .workTimeout(Duration.ofSeconds(stop.equals("timeout") ? 1 : 600));
        submit(
            ids.getLast(),
            once,
            job -> {
              ledger.add(job.jobId());
              swallowTheInterrupt();
              ending.handle(job);
            });
      }
    }
    Jobs stored = node.client().jobs();
    if (stop.equals("timeout")) {
      Await.LONG.until(
          "all have failed",
          () -> ids.stream().allMatch(id -> stored.get(id).lastOutcome().isPresent()));
    } else {
      waiting.acquire(ids.size());
      switch (stop) {
        case "cancel" -> ids.forEach(stored::cancel);
        case "delete" -> ids.forEach(stored::delete);
        default -> restartWorker();
      }
    }
    assertEquals(List.of(), entries());
    assertEquals(0, stored.list(new JobFilter().status(JobStatus.COMPLETED)).count());
  }

  @Test
  void aHandlerThatCatchesTheInterruptCanCleanUpAndIsRetried() throws Exception {
    submit(
        "job",
        job("plain"),
        job -> {
          try {
            ledger.inNewTransaction(
                job,
                _ -> {
                  ledger.add("work " + job.attempt());
                  if (job.attempt() == 1) {
                    blockUntilInterrupted();
                  }
                });
          } catch (InterruptedException e) {
            ledger.add("cleanup");
          }
        });
    waiting.acquire();
    restartWorker();
    awaitCompleted("job");
    assertEquals(List.of("cleanup", "work 2"), entries());
  }

  @Test
  void aStopDuringACallbackCommitsTheWorkOnce() throws Exception {
    Map<String, Integer> committedAttempts = new TreeMap<>();
    for (String handler : List.of("transactional", "async")) {
      for (String callback :
          List.of("beforeCommit", "beforeCompletion", "afterCommit", "afterCommit-throws")) {
        committedAttempts.put(handler + callback, callback.startsWith("before") ? 2 : 1);
        Runnable action =
            () -> {
              swallowTheInterrupt();
              Thread.currentThread().interrupt();
              if (callback.endsWith("-throws")) {
                throw new IllegalStateException("interrupted");
              }
            };
        submit(
            handler + callback,
            job(handler),
            job -> {
              ledger.add(job.jobId() + "=" + job.attempt());
              if (job.attempt() == 1) {
                during(callback.replace("-throws", ""), action);
              }
            });
      }
    }
    waiting.acquire(committedAttempts.size());
    restartWorker();
    for (String id : committedAttempts.keySet()) {
      awaitCompleted(id);
    }
    assertEquals(
        committedAttempts.entrySet().stream().map(Object::toString).sorted().toList(),
        entries().stream().sorted().toList());
  }

  @Test
  void aCheckpointDoesNotWaitForCallbacksAndACheckedExceptionIsStillRetried() throws Exception {
    List<JobContext> attempts = new CopyOnWriteArrayList<>();
    for (String handler : List.of("plain", "transactional")) {
      WorkHandler work =
          job -> {
            ledger.add(handler + position(job));
            if (job.attempt() == 1) {
              job.saveCheckpoint(7);
              attempts.add(job);
              during("afterCommit", this::swallowTheInterrupt);
              throw new IOException("this commits");
            }
          };
      submit(
          handler,
          job(handler),
          handler.equals("plain") ? job -> ledger.inNewTransaction(job, work) : work);
    }
    waiting.acquire(2);
    // Another thread sees only the checkpoints that the worker has.
    assertEquals(List.of(7, 7), attempts.stream().map(TransactionScenarios::position).toList());
    restartWorker();
    awaitCompleted("plain");
    awaitCompleted("transactional");
    assertEquals(List.of("plain0", "plain7", "transactional0", "transactional7"), entries());
  }

  @ParameterizedTest
  @CsvSource({"transactional,false,0", "async,false,0", "plain,true,2", "transactional,true,2"})
  void aRetryResumesAtTheLastCommittedCheckpoint(String handler, boolean commitsEach, int resumed)
      throws Exception {
    List<Integer> starts = new CopyOnWriteArrayList<>();
    WorkHandler step =
        job -> {
          int next = position(job);
          ledger.add("" + next);
          job.saveCheckpoint(next + 1);
          if (next == 2 && job.attempt() == 1) {
            throw new JobFailedException("the third step fails once");
          }
        };
    WorkHandler each = commitsEach ? job -> ledger.inNewTransaction(job, step) : step;
    submit(
        "job",
        job(handler),
        job -> {
          starts.add(position(job));
          while (position(job) < 4) {
            each.handle(job);
          }
        });
    awaitCompleted("job");
    assertEquals(List.of(0, resumed), starts);
    assertEquals(List.of("0", "1", "2", "3"), entries());
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "async"})
  void aMethodRunsInItsInterceptorsAndItsObservation(String handler) throws Exception {
    List<Observation.Context> observed = new CopyOnWriteArrayList<>();
    List<String> logged = new CopyOnWriteArrayList<>();
    submit(
        "a.b",
        job(handler),
        job -> {
          observed.add(
              context.getBean(ObservationRegistry.class).getCurrentObservation().getContext());
          logged.add(MDC.get("tenant") + " " + MDC.get("jobAttempt"));
          if (job.attempt() == 1) {
            throw new IllegalStateException("down");
          }
        });
    awaitCompleted("a.b");
    assertEquals(List.of("owner of a.b 1", "owner of a.b 2"), logged);
    assertEquals(
        List.of("failed java.lang.IllegalStateException: down", "completed null"),
        observed.stream().map(LedgerFixture::ending).toList());
  }
}
