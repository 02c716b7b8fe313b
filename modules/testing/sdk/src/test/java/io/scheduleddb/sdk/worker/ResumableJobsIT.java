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
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JobSuspension;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.QueueLimits;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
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
  void aShutdownInterruptsEveryBranchAndRunsNoCatchBlock() throws Exception {
    CountDownLatch started = new CountDownLatch(2);
    WorkHandler handler =
        job -> {
          StepAction block =
              () -> {
                started.countDown();
                new CountDownLatch(job.attempt() == 1 ? 1 : 0).await();
              };
          try {
            job.all(() -> job.step("a", block), () -> job.all(() -> job.step("b", block)));
            job.step("done", () -> events.add("done in " + job.attempt()));
          } catch (Exception e) {
            events.add("caught " + e);
          }
        };
    Worker first = NODE.startWorker(worker(handler));
    create("a");
    started.await();
    first.close();
    NODE.startWorker(worker(handler));
    NODE.advance(Duration.ofMinutes(1));

    assertEquals(List.of("done in 2"), events);
  }

  @Test
  void eachRoundOfALoopHasItsOwnKeyWhichARetryKeeps() {
    List<String> keys = new CopyOnWriteArrayList<>();
    NODE.startWorker(
        worker(job -> {
          String first = job.idempotencyKey("mail");
          for (String user : List.of("ada", "bob", "eve")) {
            job.step(
                "mail",
                () -> {
                  keys.add(job.idempotencyKey("mail"));
                  events.add(user);
                  if (events.size() == 2) {
                    throw new IOException("down");
                  }
                });
          }
          job.sleep("pause", Duration.ofDays(-1));
          job.sleep("pause", Duration.ofHours(1));
          job.result(first.equals(keys.getFirst()));
        }));
    create("a");
    NODE.advance(DAY);

    assertEquals(List.of("ada", "bob", "bob", "eve"), events);
    assertEquals(List.of(0, 1, 1, 3), keys.stream().map(keys::indexOf).toList());
    assertEquals(true, execution("a").result());
  }

  @Test
  void anInterceptorSeesTheErrorOfAStepAndTheAttemptNamesThatStep() {
    StepAction down =
        () -> {
          throw new IOException("down");
        };
    NODE.startWorker(
        worker(job -> assertThrows(JobSuspension.class, () -> job.step("charge", down)))
            .intercept((job, next) -> {
              IOException error = assertThrows(IOException.class, () -> next.handle(job));
              throw JobFailedException.permanent(error.getMessage() + " " + job.isSuspended());
            }));
    create("a");
    NODE.advance(DAY);

    JsonObject attempt = execution("a").json().objects("attempts").getLast();
    assertEquals(Optional.of("charge"), attempt.string("failed_step"));
    assertEquals(Optional.of("down false"), execution("a").attempts().getLast().errorMessage());
  }

  @Test
  void branchesHaveTheLoggingContextOfTheHandler() {
    ThreadLocal<Map<String, String>> context = ThreadLocal.withInitial(HashMap::new);
    NODE.startWorker(
        worker(job -> job.all(() -> job.all(() -> events.add(context.get().get("jobId")))))
            .intercept(
                HandlerInterceptor.mdc(
                    (key, value) -> context.get().put(key, value),
                    key -> context.get().remove(key))));
    create("a");
    NODE.advance(Duration.ZERO);

    assertEquals(List.of("a"), events);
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
            "event",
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
                  ChildGroup group = job.childrenAllowingIncomplete("all", children);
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
  void aSleepCanFollowConcurrentGroupsAndASwallowedSuspension() {
    NODE.startWorker(
        worker(
                job -> {
                  Map<String, NewJob> children = Map.of("k", NewJob.now().handler("child"));
                  job.all(() -> job.children("a", children), () -> job.children("b", children));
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
