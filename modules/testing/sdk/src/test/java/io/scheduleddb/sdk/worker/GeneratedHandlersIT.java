package io.scheduleddb.sdk.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Checks that generated handlers have the effects of plain code, with and without crashes. Set
/// `-Dhandlers.seed` and `-Dhandlers.count` to try others.
@Tag("extended")
@Timeout(600)
class GeneratedHandlersIT {
  private static final long FIRST_SEED = Long.getLong("handlers.seed", 0);
  private static final int COUNT = Integer.getInteger("handlers.count", 8);

  @RegisterExtension static final ScheduledDbExtension NODE = ScheduledDbExtension.start();

  private final Map<String, Subject> subjects = new TreeMap<>();
  private final AtomicInteger crashCount = new AtomicInteger();

  private record Subject(
      GeneratedHandler handler, Random random, double crashRate, List<String> effects) {}

  @Test
  void everyEffectHappensOnceOnThePathOfPlainCode() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + COUNT; seed++) {
      GeneratedHandler handler = new GeneratedHandler(seed);
      for (String mode : List.of("steady", "crashing")) {
        double rate = mode.equals("steady") ? 0 : 0.25;
        subjects.put(
            mode + "-seed-" + seed,
            new Subject(handler, new Random(seed), rate, new CopyOnWriteArrayList<>()));
      }
    }
    subjects.forEach((id, subject) -> {
      Map<String, Object> retry = Map.of("max_attempts", 100, "initial_backoff", "0s");
      NODE.client().jobs().create(NewJob.now().id(id).queue("q").handler("h").set("retry", retry));
    });
    subjects.forEach((id, subject) ->
        subject.handler.earlyEvents.forEach(
            name -> NODE.client().jobs().sendEvent(id, name, name)));
    NODE.startWorker(
        NODE.client()
            .worker("q")
            .concurrency(2 * COUNT)
            .intercept(this::crashSometimes)
            .handle(GeneratedHandler.ECHO, (text, _) -> text)
            .handle(
                "h",
                job -> {
                  Subject subject = subjects.get(job.jobId());
                  subject.handler.handle(new GeneratedHandler.Run(job, subject.effects::add));
                }));
    NODE.advance(Duration.ofDays(7));

    subjects.forEach((id, subject) -> {
      assertEquals(
          JobStatus.COMPLETED,
          NODE.client().jobs().get(id).status(),
          () -> id + ": " + NODE.client().jobs().executions(id).toList());
      assertEquals(
          subject.handler.expectedEffects.stream().sorted().toList(),
          subject.effects.stream().sorted().toList(),
          id);
    });
    assertTrue(crashCount.get() > 0, "no pass has crashed");
  }

  /// Loses a lease before its pass begins, or the outcome of a pass that has finished its work.
  private void crashSometimes(JobContext job, WorkHandler next) throws Exception {
    Subject subject = subjects.get(job.jobId());
    crash(subject);
    next.handle(job);
    if (!job.isSuspended()) {
      crash(subject);
    }
  }

  private void crash(Subject subject) {
    if (subject != null && subject.random.nextDouble() < subject.crashRate) {
      crashCount.incrementAndGet();
      throw JobFailedException.retryAfter(Duration.ZERO, "crashed");
    }
  }
}
