package io.scheduleddb.scheduler;

import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Input for `scripts/record-logs`: short, dense sequences of operations on two jobs. Unlike the
/// simulated histories, they change policies, purge the history and upgrade the log format.
class RandomOperations {
  private static final int STEPS = 40;

  @TempDir Path directory;

  private Random random;
  private Simulation simulation;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 500);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("seeds")
  void record(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    simulation = new Simulation(directory, seed);
    simulation.receiver = _ -> response();
    int format = simulation.format;
    if (seed % 5 == 0) {
      simulation.format =
          Math.min(
              format,
              pick(
                  LogFormat.FIRST,
                  LogFormat.VERSION_0_1,
                  LogFormat.VERSION_1_0,
                  LogFormat.VERSION_1_1));
    }
    ScenarioJob first = job("a");
    ScenarioJob second = job("b");
    if (hasLeases() && random.nextInt(3) == 0) {
      second.withoutSchedule().set(JobSchema.AFTER, List.of("a")).put();
    }
    for (int step = 0; step < STEPS; step++) {
      if (step == STEPS / 2) {
        simulation.format = format;
      }
      act(pick(first, first, second));
      simulation.advance(Duration.ofSeconds(pick(0, 0, 1, 1, 2, 5)));
    }
  }

  private ScenarioJob job(String name) {
    ScenarioJob.Kind kind =
        hasLeases() ? pick(ScenarioJob.Kind.values()) : ScenarioJob.Kind.WEBHOOK;
    ScenarioJob job = new ScenarioJob(simulation, name, kind, random.nextInt(3) > 0);
    job.set(JobSchema.QUEUE, simulation.format == LogFormat.FIRST ? null : "q").put();
    for (int i = 0; i < 4; i++) {
      reconfigure(job);
    }
    return job;
  }

  private void act(ScenarioJob job) {
    switch (random.nextInt(16)) {
      case 0, 1 -> reconfigure(job);
      case 2 -> job.dueIn(pick(-5, 0, 2, 5)).put();
      case 3 -> job.perform(ScenarioJob.Operation.RESUME);
      case 4 -> job.trigger(pick(Policies.Overlap.values()));
      case 5, 6 -> changeCluster();
      case 7, 8 -> job.lease();
      case 9, 10 -> {
        job.lease();
        job.report(
            pick(
                LeaseFixture.COMPLETE,
                LeaseFixture.FAIL,
                LeaseFixture.RELEASE,
                LeaseFixture.HEARTBEAT));
      }
      default -> {
        ScenarioJob.Operation operation = pick(ScenarioJob.Operation.values());
        if (hasLeases() || operation != ScenarioJob.Operation.REPLACE_TARGET) {
          job.perform(operation);
        }
      }
    }
  }

  private void reconfigure(ScenarioJob job) {
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> job.change(JobSchema.OVERLAP_POLICY, pick(Policies.Overlap.values()));
      case 3 -> job.change(JobSchema.MISFIRE_POLICY, pick(Policies.Misfire.values()));
      case 4 -> job.change(JobSchema.DELIVERY, pick(Policies.Guarantee.values()));
      case 5 -> job.change(JobSchema.QUEUE, pick("q", "other", null));
      case 6 -> job.change(JobSchema.CONCURRENCY_KEY, pick("key", "key", null));
      case 7 -> job.change(JobSchema.MAX_OCCURRENCES, pick(2L, 4L, null));
      case 8 -> job.change(JobSchema.JITTER, pick(Duration.ofSeconds(4), null));
      case 9 -> job.change(JobSchema.MISFIRE_MAX_AGE, pick(Duration.ofSeconds(5), null));
      case 10 -> job.change(JobSchema.PAUSE_AFTER_FAILURES, pick(1L, null));
      default -> job.change(JobSchema.ON_FAILURE, new NotificationRule("http://alerts.test/"));
    }
  }

  private void changeCluster() {
    Instant recent = simulation.now().minusSeconds(10);
    switch (random.nextInt(6)) {
      case 0 -> simulation.depose();
      case 1 -> {
        simulation.sleep(Duration.ofSeconds(pick(5, 35, 90)));
        simulation.crash();
      }
      case 2 -> submit(new HistoryCommand.PurgeHistory(recent, recent, pick(2, 100), null));
      default -> {
        Queue.Rate rate = pick(null, new Queue.Rate(1, Duration.ofSeconds(6)));
        submit(new QueueCommand.PutQueue(new Queue("q", rate, pick(0, 1), 1, false, null), false));
      }
    }
  }

  private SimulatedCallSender.Response response() {
    int status = pick(200, 200, 202, 202, 202, 400, 410, 429, 503, 503);
    Duration retryAfter = status == 429 ? Duration.ofSeconds(4) : null;
    return new SimulatedCallSender.Response(
        status, Duration.ofSeconds(pick(0, 0, 3, 12)), retryAfter);
  }

  private void submit(Command command) {
    var _ = simulation.submit(command);
  }

  private boolean hasLeases() {
    return simulation.format >= LogFormat.VERSION_1_1;
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
