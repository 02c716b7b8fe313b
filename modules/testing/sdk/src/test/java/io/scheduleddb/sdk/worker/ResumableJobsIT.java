package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JobSuspension;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.QueueLimits;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Runs steps, waits and children of the Java worker against a real node.
@Timeout(120)
class ResumableJobsIT {
  private static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  private static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  private final List<String> events = new CopyOnWriteArrayList<>();

  private static Worker.Builder worker(WorkHandler handler) {
    return NODE.client().worker("q").handle("h", handler);
  }

  private static void create(String id) {
    NODE.client().jobs().create(NewJob.now().id(id).queue("q").handler("h"));
  }

  private static Execution execution(String id) {
    return NODE.client().executions().get(id, id + "@" + START.toEpochMilli());
  }

  @Test
  void aFailureNamesOnlyTheStepThatCausedIt() {
    NODE.startWorker(
        worker(job -> {
          try {
            job.step(
                "charge",
                () -> {
                  throw new IOException("down");
                });
          } catch (IOException e) {
            if (job.jobId().equals("unrelated")) {
              job.step("fallback", () -> {});
            }
            throw new IllegalStateException("failed", job.jobId().equals("caused") ? e : null);
          }
        }));
    create("caused");
    create("replaced");
    create("unrelated");
    NODE.advance(Duration.ofMillis(1));
    Function<String, Optional<String>> step =
        id -> execution(id).json().objects("attempts").getFirst().string("failed_step");
    assertEquals(Optional.of("charge"), step.apply("caused"));
    assertEquals(Optional.of("charge"), step.apply("replaced"));
    assertEquals(Optional.empty(), step.apply("unrelated"));
  }

  @Test
  void stepsRunOnceThroughWaitsAndRetriesUntilARestart() {
    List<String> keys = new CopyOnWriteArrayList<>();
    NODE.startWorker(
        worker(
                job -> {
                  int rows =
                      job.step(
                          "count", int.class, () -> keys.add(job.idempotencyKey("count")) ? 7 : 0);
                  if (job.checkpointJson().isEmpty()) {
                    job.saveCheckpoint(1);
                    job.snooze(Duration.ofHours(1).plusNanos(1));
                  }
                  job.sleepUntil("rest", START.plus(DAY));
                  job.step(
                      "send",
                      () -> {
                        if (job.attempt() == 1) {
                          throw new IOException("down");
                        }
                      });
                  job.result(rows);
                })
            .intercept((job, next) -> {
              next.handle(job);
              events.add(job.isSuspended() ? "suspended" : "completed");
            }));
    create("a");
    NODE.advance(Duration.ofHours(23));
    assertEquals(Optional.of(START.plus(DAY)), execution("a").resumesAt());
    NODE.advance(DAY);

    Execution done = execution("a");
    assertEquals(List.of("suspended", "suspended", "completed"), events);
    assertEquals(List.of(7L, 2, 1), List.of(done.result(), done.attempts().size(), keys.size()));
    assertEquals(
        List.of("count STEP", "rest SLEEP", "send STEP"),
        NODE.client().executions().steps(done.executionId()).stream()
            .map(step -> step.name() + " " + step.kind())
            .toList());
    NODE.client().executions().redeliver(done.executionId(), RequestOption.restart());
    NODE.advance(DAY);
    assertEquals(2, Set.copyOf(keys).size());
  }

  @Test
  void aCaughtSuspensionAppliesAfterConcurrentStepsHaveFinished() {
    NODE.startWorker(
        worker(job -> {
          CountDownLatch started = new CountDownLatch(events.isEmpty() ? 1 : 0);
          Thread handler = Thread.currentThread();
          Thread.startVirtualThread(
              new FutureTask<>(() ->
                  job.step(
                      "slow",
                      Boolean.class,
                      () -> {
                        started.countDown();
                        Await.LONG.until(
                            "the handler waits",
                            () -> handler.getState() == Thread.State.TIMED_WAITING);
                        return events.add("slow");
                      })));
          started.await();
          try {
            job.sleep("rest", DAY);
            events.add("awake");
          } catch (JobSuspension caught) {
            assertThrows(JobSuspension.class, () -> job.step("late", () -> events.add("late")));
          }
        }));
    create("a");
    NODE.advance(DAY.multipliedBy(2));
    assertEquals(List.of("slow", "awake"), events);
  }

  @Test
  void aStepThatFinishesDuringAShutdownIsStored() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    WorkHandler handler =
        job -> {
          job.step(
              "first",
              Boolean.class,
              () -> events.add("first"),
              work -> {
                work.run();
                started.countDown();
                assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                Thread.currentThread().interrupt();
              });
          job.step("second", () -> events.add("second in " + job.attempt()));
        };
    Worker first = NODE.startWorker(worker(handler));
    create("a");
    started.await();
    first.close();
    NODE.startWorker(worker(handler));
    NODE.advance(Duration.ofMinutes(1));
    assertEquals(List.of("first", "second in 2"), events);
  }

  @Test
  void aStoppingWorkerKeepsRunningStepsOnAnyThread() throws Exception {
    CountDownLatch started = new CountDownLatch(4);
    CountDownLatch closing = new CountDownLatch(1);
    WorkHandler handler =
        job -> {
          try {
            job.step(
                "first",
                () -> {
                  started.countDown();
                  closing.await();
                  if (job.jobId().equals("failing")) {
                    throw new IOException("down");
                  }
                });
          } finally {
            FutureTask<Boolean> second =
                new FutureTask<>(() ->
                    job.step(
                        "second",
                        Boolean.class,
                        () -> events.add(job.jobId() + " " + job.attempt())));
            try {
              CompletableFuture.runAsync(
                      second,
                      job.jobId().equals("joined") ? Thread::startVirtualThread : Runnable::run)
                  .join();
              second.get();
            } catch (ExecutionException e) {
              events.add("refund");
            }
          }
        };
    Worker first = worker(handler).start();
    create("free");
    create("joined");
    create("failing");
    NODE.client()
        .jobs()
        .create(
            NewJob.now()
                .id("once")
                .queue("q")
                .handler("h")
                .set("retry", Map.of("max_attempts", 1)));
    started.await();
    Thread closer = Thread.ofPlatform().start(first::close);
    Await.LONG.until("the worker drains", () -> closer.getState() == Thread.State.TIMED_WAITING);
    closing.countDown();
    closer.join();
    assertEquals(Set.of("free 1", "joined 1", "once 1", "failing 1"), Set.copyOf(events));
  }

  @Test
  void eachRoundOfALoopHasItsOwnKeyWhichARetryKeeps() {
    List<String> keys = new CopyOnWriteArrayList<>();
    NODE.startWorker(
        worker(job -> {
          String first = job.idempotencyKey("mail");
          for (String user : List.of("ada", "bob", "bob", "eve")) {
            try {
              job.step(
                  "mail",
                  () -> {
                    keys.add(job.idempotencyKey("mail"));
                    events.add(user);
                    if (events.size() == 2) {
                      throw new IOException("down");
                    }
                  });
            } catch (IOException e) {
              job.log("skipped " + user);
            }
          }
          job.sleep("pause", Duration.ofDays(-1));
          job.sleep("pause", DAY);
          job.result(first.equals(keys.getFirst()));
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of("ada", "bob", "bob", "eve"), events);
    assertEquals(List.of(0, 1, 1, 3), keys.stream().map(keys::indexOf).toList());
    assertEquals(true, execution("a").result());
  }

  @Test
  void anEventIsTheFirstValueThatWasSentInTime() {
    Task<String, String> approval = Task.of("h", String.class, String.class).withQueue("q");
    NODE.startWorker(
        NODE.client()
            .worker("q")
            .handle(
                approval,
                (_, job) -> {
                  job.sleep("first", Duration.ofHours(1));
                  EventResult<String> answer = job.waitForEvent("answer", String.class, DAY);
                  job.sleep("last", DAY);
                  return answer.isTimedOut() ? "none" : answer.value();
                }));
    JobHandle<String> early = NODE.client().enqueue(approval, "");
    JobHandle<String> awaited = NODE.client().enqueue(approval, "");
    JobHandle<String> late = NODE.client().enqueue(approval, "");
    assertTrue(NODE.sendEvent(early.id(), "answer", "yes"));
    assertFalse(early.sendEvent("answer", "no"));
    NODE.advance(Duration.ofHours(2));
    String executionId = execution(awaited.id()).executionId();
    assertTrue(NODE.client().executions().sendEvent(awaited.id(), executionId, "answer", "no"));
    NODE.advance(DAY);
    assertEquals(
        409, assertThrows(ApiException.class, () -> late.sendEvent("answer", "")).status());
    NODE.advance(DAY);
    assertEquals(
        List.of("yes", "no", "none"), List.of(early.result(), awaited.result(), late.result()));
  }

  @Test
  void progressGivesAHandlerItsAttemptsBack() {
    NODE.startWorker(
        NODE.client()
            .worker("q")
            .handle(
                "h",
                HandlerOptions.none().withMaxAttempts(2),
                job -> {
                  for (int i = 1; i <= 4; i++) {
                    boolean fails = job.attempt() == i || i == 4;
                    job.step(
                        "work",
                        () -> {
                          if (fails) {
                            events.add(job.attempt() + " " + job.isLastAttempt());
                            throw new IOException("down");
                          }
                        });
                  }
                }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of("1 false", "2 false", "3 false", "4 false", "5 true"), events);
  }

  @Test
  void aCallReturnsTheResultOfItsChildOrThrowsItsError() {
    Task<Integer, Integer> half = Task.of("half", Integer.class, Integer.class);
    NODE.startWorker(
        worker(
                job -> {
                  int number = job.call("half", half, 6);
                  try {
                    job.call("half", half, number);
                  } catch (JobOutcomeException e) {
                    job.step(
                        "note", () -> events.add(e.child().orElseThrow().result() + " is odd"));
                    throw e;
                  }
                })
            .handle(
                half,
                (number, job) -> {
                  if (number % 2 == 1) {
                    job.result(number);
                    throw JobFailedException.permanent("no half");
                  }
                  return number / 2;
                }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of("3 is odd"), events);
    List<Execution.Attempt> attempts = execution("a").attempts();
    assertEquals(1, attempts.size());
    assertTrue(attempts.getFirst().errorMessage().orElse("").endsWith("failed: no half"));
  }

  @Test
  void aMisuseFailsTheExecutionAtOnceEvenIfItIsCaught() {
    Map<String, WorkHandler> byError =
        Map.of(
            "twice",
            job -> job.step("a", () -> job.step("a", () -> {})),
            "another",
            job -> {
              job.step("a", () -> job.step("b", () -> {}));
              job.step("b", () -> {});
            },
            "idempotencyKey",
            job -> {
              for (int i = 0; i < 2; i++) {
                String key = job.idempotencyKey("a");
                job.step("a", () -> events.add(key));
              }
            },
            "elsewhere",
            job -> job.step("a", String.class, () -> "x".repeat(300_000)),
            "PayloadCodec",
            job -> job.step("a", Object.class, Object::new),
            "rejected",
            job -> {
              for (int i = 0; i < 5; i++) {
                job.step("a" + i, String.class, () -> "x".repeat(250_000));
              }
            },
            "wait",
            job -> job.sleep("a", DAY.multipliedBy(400)),
            "inside",
            job -> job.step("a", () -> job.sleep("b", DAY)),
            "reply-2",
            job -> {
              NODE.client().jobs().sendEvent(job.jobId(), "a", "first");
              job.waitForEvent("a", String.class, Duration.ZERO);
              job.waitForEvent("a", String.class, Duration.ZERO);
            },
            "group",
            job -> job.children("a", Map.of("k", NewJob.every(DAY).handler("h"))));
    NODE.startWorker(
        worker(job -> assertThrows(Throwable.class, () -> byError.get(job.jobId()).handle(job))));
    byError.keySet().forEach(ResumableJobsIT::create);
    NODE.advance(DAY);
    for (String id : byError.keySet()) {
      Execution failed = execution(id);
      assertEquals(1, failed.attempts().size(), failed::toString);
      assertTrue(
          failed.attempts().getFirst().errorMessage().orElse("").contains(id), failed::toString);
    }
  }

  @Test
  void aLargeGroupResumesAfterItsFailedChildIsRedelivered() {
    Map<String, NewJob> children =
        IntStream.rangeClosed(1, 1001)
            .boxed()
            .collect(Collectors.toMap(i -> "k" + i, i -> NewJob.now().handler("child").payload(i)));
    NODE.startWorker(
        worker(
                job -> {
                  ChildGroup group = job.children("all", children);
                  events.add(group.completed() + " " + group.failed());
                  group.throwIfIncomplete();
                  job.result(group.results().mapToInt(child -> child.result(Integer.class)).sum());
                })
            .concurrency(100)
            .handle(
                "child",
                Integer.class,
                (number, job) -> {
                  if (number == 7 && events.isEmpty()) {
                    throw JobFailedException.permanent("locked");
                  }
                  job.result(number);
                }));
    create("a");
    NODE.advance(Duration.ofMinutes(1));
    String parent = execution("a").executionId();
    Job failed =
        NODE.client()
            .jobs()
            .list(new JobFilter().parent(parent).status(JobStatus.FAILED))
            .findFirst()
            .orElseThrow();
    assertEquals("k7", execution(failed.id()).parent().orElseThrow().value("key"));
    NODE.client().executions().redeliver("a", parent, RequestOption.failedChildren());
    NODE.advance(Duration.ofMinutes(1));
    assertEquals(List.of("1000 1", "1001 0"), events);
    assertEquals(1001L * 1002 / 2, execution("a").result());
  }

  @Test
  void childrenAreCreatedInTheNamespaceOfTheWorker() {
    NODE.client().send(ApiRequest.put("/namespaces/team").body(Map.of()));
    ScheduledDbClient team = ScheduledDbClient.builder(NODE.url()).namespace("team").build();
    NODE.startWorker(
        team.worker("q")
            .handle("child", job -> job.result("done"))
            .handle(
                "h",
                job -> {
                  job.sleepUntil("precise", START.plusNanos(123_456_789));
                  job.sleep("past", DAY.negated());
                  job.children("a", Map.of("k", NewJob.now().handler("child")), DAY)
                      .results()
                      .forEach(child -> events.add(child.key() + " " + child.result()));
                }));
    team.jobs().create(NewJob.now().queue("q").handler("h"));
    NODE.advance(Duration.ofMinutes(1));
    assertEquals(List.of("k done"), events);
  }

  private static void concurrently(Consumer<String> wait) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List.of("a", "b")
          .forEach(name -> threads.execute(new FutureTask<>(() -> wait.accept(name), null)));
    }
  }

  private void decline(String event) throws Declined {
    events.add(event);
    throw new Declined("no funds");
  }

  private static final class Declined extends Exception {
    private static final long serialVersionUID = 1L;

    Declined(String message) {
      super(message);
    }
  }

  @Test
  void aCaughtFailureIsStoredByASleepButNotByASnooze() {
    NODE.startWorker(
        worker(job -> {
          try {
            job.step("card", () -> decline("card"));
          } catch (Declined e) {
            if (events.size() == 1) {
              job.snooze(Duration.ofHours(1));
            }
            job.step("invoice", () -> events.add("invoice"));
            job.result(e.getMessage());
          }
          job.sleep("rest", DAY);
        }));
    create("a");
    NODE.advance(DAY.multipliedBy(2));
    assertEquals(List.of("card", "card", "invoice"), events);
    assertEquals("no funds", execution("a").result());
  }

  private void failOnce(JobContext job, String name) throws Exception {
    job.step(
        name,
        () -> {
          if (events.stream().noneMatch(each -> each.startsWith(name))) {
            decline(name + " " + job.attempt());
          }
          events.add(name + " " + job.attempt());
        });
  }

  /// Runs a handler whose step `a` fails once, and which then runs the step `b` and `rest`.
  private void assertAfterFallback(String expected, Function<Declined, WorkHandler> rest) {
    NODE.startWorker(
        worker(job -> {
          try {
            failOnce(job, "a");
          } catch (Declined e) {
            job.step("b", () -> events.add("b " + job.attempt()));
            rest.apply(e).handle(job);
          }
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(expected, String.join(", ", events));
    assertEquals(Optional.of(Outcome.COMPLETED), execution("a").outcome());
  }

  @Test
  void aCaughtFailureStaysWhenALaterStepFails() {
    assertAfterFallback("a 1, b 1, c 1, c 2", _ -> job -> failOnce(job, "c"));
  }

  @Test
  void aCaughtFailureStaysWhenOtherCodeFailsOnce() {
    assertAfterFallback("a 1, b 1", _ -> job -> assertEquals(2, job.attempt()));
  }

  @Test
  void aFailureThatIsRethrownAfterAStepIsRetriedWithAWarning() {
    assertAfterFallback(
        "a 1, b 1, a 2",
        e ->
            _ -> {
              throw e;
            });
    assertTrue(execution("a").toString().contains("undo or replace"), execution("a")::toString);
  }

  @Test
  void aFinalFailureAfterAnUndoingStepAdvisesARestart() {
    NODE.startWorker(
        worker(job -> {
          try {
            failOnce(job, "a");
          } catch (Declined e) {
            job.step("undo", () -> events.add("undo"));
            throw JobFailedException.permanent("undone: " + e.getMessage());
          }
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of("a 1", "undo"), events);
    assertTrue(execution("a").toString().contains("with restart"), execution("a")::toString);
  }

  @Test
  void aFailureThatAnotherExceptionReplacesIsRetriedInTheNextAttempt() {
    assertAfterFallback(
        "a 1, b 1, a 2",
        _ ->
            _ -> {
              throw new IOException("1 item failed");
            });
  }

  @Test
  void aFailureThatAStepFollowsIsRetriedAfterASnooze() {
    assertAfterFallback("a 1, b 1, a 1", _ -> job -> job.snooze(Duration.ofHours(1)));
  }

  @Test
  void onlyARedeliveryRetriesAFailureThatALaterAttemptMakesPermanent() {
    NODE.startWorker(
        worker(job -> {
          try {
            failOnce(job, "a");
          } catch (Declined e) {
            job.step("b", () -> {});
            failOnce(job, "c");
            throw JobFailedException.permanent("undone");
          }
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of("a 1", "c 1", "c 2"), events);
    NODE.client().executions().redeliver("a", execution("a").executionId());
    NODE.advance(Duration.ZERO);
    assertEquals(Optional.of(Outcome.COMPLETED), execution("a").outcome());
  }

  @Test
  void theNameOfANestedStepCannotBeUsedAgainInALaterPass() {
    NODE.startWorker(
        worker(job -> {
          job.step("outer", () -> job.step("middle", () -> job.step("mail", () -> {})));
          job.sleep("rest", Duration.ofHours(1));
          job.step("mail", () -> {});
        }));
    create("a");
    NODE.advance(DAY);
    assertTrue(execution("a").toString().contains("inside another step"), execution("a")::toString);
  }

  @Test
  void aLoopThatCatchesAMisuseEnds() {
    NODE.startWorker(
        worker(job -> {
          for (int i = 0; i < 100_000; i++) {
            try {
              job.step("a", Object.class, Object::new);
            } catch (RuntimeException e) {
              // The handler retries.
            }
          }
          events.add("spun");
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(List.of(), events);
    assertEquals(Optional.of(Outcome.FAILED), execution("a").outcome());
  }

  @Test
  void aStoredFailureThatEscapesIsNotRetried() {
    NODE.startWorker(
        worker(job -> {
          try {
            job.step("card", () -> decline("card"));
          } finally {
            job.sleep("rest", Duration.ZERO);
          }
        }));
    create("a");
    NODE.advance(DAY);
    Execution failed = execution("a");
    assertEquals(1, failed.attempts().size());
    assertTrue(
        failed.attempts().getFirst().errorMessage().orElse("").contains("only a restart"),
        failed::toString);
  }

  @Test
  void aSleepCanFollowConcurrentGroupsAndASwallowedSuspension() {
    NODE.startWorker(
        worker(
                job -> {
                  concurrently(
                      name -> job.children(name, Map.of("k", NewJob.now().handler("child"))));
                  try {
                    job.sleep("first", DAY);
                  } finally {
                    job.sleep("second", DAY);
                  }
                  events.add("done");
                })
            .handle("child", job -> events.add("child")));
    create("a");
    NODE.advance(DAY.multipliedBy(3));
    assertEquals(List.of("child", "child", "done"), events);
  }

  @Test
  void theStepThatExceedsTheTotalSizeDoesNotCommit() {
    NODE.startWorker(
        worker(job -> {
          for (int i = 0; i < 5; i++) {
            job.step(
                "a" + i,
                String.class,
                () -> "x".repeat(250_000),
                work -> {
                  work.run();
                  events.add("commit");
                });
            job.sleep("s" + i, Duration.ZERO);
          }
        }));
    create("a");
    NODE.advance(DAY);
    assertEquals(4, events.size());
  }

  @Test
  void aHandlerSeesTheKeyAndThePriorityOfItsJob() {
    NODE.startWorker(worker(job -> events.add(job.concurrencyKey().orElse("") + job.priority())));
    NewJob job = NewJob.now().queue("q").handler("h").concurrencyKey("k").priority(7);
    NODE.client().jobs().create(job);
    NODE.advance(DAY);
    assertEquals(List.of("k7"), events);
  }

  @Test
  void aRateLimitInAFairQueueHoldsOtherKeysOnlyOnRequest() {
    NODE.client().queues().set("q", new QueueLimits().fair());
    NODE.startWorker(
        worker(job -> {
          events.add(job.jobId());
          JobFailedException limit = JobFailedException.rateLimited(DAY, "slow down");
          throw job.jobId().equals("b") ? limit.wholeQueue() : limit;
        }));
    for (String id : List.of("a", "b", "c")) {
      NODE.client().jobs().create(NewJob.now().id(id).queue("q").handler("h").concurrencyKey(id));
      NODE.advance(Duration.ofMinutes(1));
    }
    assertEquals(List.of("a", "b"), events);
  }

  @Test
  void anAtMostOnceJobRunsNoStep() {
    NODE.startWorker(worker(job -> job.step("a", () -> events.add("a"))));
    NODE.client()
        .send(
            ApiRequest.put("/jobs/a")
                .body(
                    Map.of(
                        "delay", "0s", "queue", "q", "handler", "h", "delivery", "at_most_once")));
    NODE.advance(DAY);
    assertEquals(List.of(), events);
    assertTrue(
        execution("a").attempts().getFirst().errorMessage().orElse("").contains("at_most_once"));
  }
}
