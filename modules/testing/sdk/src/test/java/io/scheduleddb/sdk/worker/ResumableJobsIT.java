package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JobSuspension;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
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
        NODE.client().executions().steps("a", done.webhookId()).stream()
            .map(step -> step.name() + " " + step.kind())
            .toList());
    NODE.client().executions().redeliver("a", done.webhookId(), RequestOption.restart());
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
                            "the handler has unwound",
                            () -> job.isSuspended() && handler.getState() == Thread.State.WAITING);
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
  void aMisuseFailsTheExecutionAtOnceEvenIfItIsCaught() {
    Map<String, WorkHandler> byError =
        Map.of(
            "twice",
            job -> {
              job.step("a", () -> {});
              job.step("a", () -> {});
            },
            "262144",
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
            "concurrent",
            job -> {
              concurrently(name -> job.sleep(name, DAY));
              job.step("after", () -> {});
            },
            "loop",
            job -> {
              for (int i = 0; i < 2; i++) {
                assertThrows(Exception.class, () -> job.step("a", () -> decline("a")));
                job.sleep("backoff" + i, Duration.ZERO);
              }
            },
            "snooze",
            job -> job.snooze(Duration.ZERO),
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
    String parent = execution("a").webhookId();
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
