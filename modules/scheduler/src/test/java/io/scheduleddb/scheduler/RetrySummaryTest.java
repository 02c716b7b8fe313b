package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares `retry_summary` with the attempts that the scheduler makes.
class RetrySummaryTest {

  private static final Pattern SUMMARY =
      Pattern.compile(
          "(up to )?(\\d+) attempts (?:over|within) (\\d+) (milli|second|minute|hour|day)");
  private static final List<Duration> SPANS =
      Stream.of("PT10S", "PT1M", "PT10M", "PT1H", "PT5H", "P1D", "P3D", "P20D")
          .map(Duration::parse)
          .toList();

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  /// The summary of a job, and its first execution if every attempt fails at once.
  private record Run(String summary, Execution execution) {
    Duration span() {
      return Duration.between(
          execution.attempts().getFirst().result().startedAt(),
          execution.attempts().getLast().result().startedAt());
    }
  }

  private Run fail(JobValues fields) {
    simulation.receiver = _ -> new SimulatedCallSender.Response(503, Duration.ofMillis(1));
    workers.request("a", fields);
    Job job = simulation.job("a");
    String summary =
        simulation.ask(jobs -> jobs.retrySummary(job.spec(), jobs.outlook(job, 2).next()));
    if (fields.get(JobSchema.MANUAL) != null) {
      simulation.ask(jobs -> jobs.trigger(job.id(), null, null, null, Precondition.none()));
    }
    if (fields.get(JobSchema.AFTER) != null) {
      skipTo(Objects.requireNonNull(simulation.job("root").nextDue()));
    }
    for (int i = 0;
        i < 1_000
            && (simulation.history("a").isEmpty()
                || simulation.history("a").getFirst().outcome() == null);
        i++) {
      skipTo(
          simulation.store().reader().entries(job.number()).stream()
              .min(Comparator.comparing(SlotEntry::due))
              .filter(entry -> entry.state() instanceof Timed)
              .map(SlotEntry::at)
              .orElse(simulation.now()));
      workers.poll(1).forEach(lease -> workers.report(lease, LeaseFixture.FAIL));
    }
    return new Run(summary, simulation.history("a").getFirst());
  }

  private void skipTo(Instant time) {
    if (time.isAfter(simulation.now())) {
      simulation.sleep(Duration.between(simulation.now(), time));
    }
    simulation.advance(Duration.ofMillis(5));
  }

  private static Duration span(Random random) {
    return SPANS.get(random.nextInt(SPANS.size()));
  }

  private JobValues randomJob(Random random) {
    JobValues job = new JobValues();
    switch (random.nextInt(7)) {
      case 0 -> job.set(JobSchema.DELAY, Duration.ofSeconds(5));
      case 1 -> job.set(JobSchema.FIXED_DELAY, span(random));
      case 2 -> job.set(JobSchema.MANUAL, true);
      case 3 -> job.set(JobSchema.CRON_EXPRESSION, "0 9,11 * * MON-FRI");
      case 4 -> {
        JobValues root =
            new JobValues()
                .set(JobSchema.ID, "root")
                .set(JobSchema.INTERVAL, new JobInterval.Exact(span(random).plusMinutes(10)));
        simulation.ask(jobs -> jobs.create(new JobDraft(root, null, null, NamespaceName.DEFAULT)));
        job.set(JobSchema.AFTER, List.of("root"));
      }
      default -> job.set(JobSchema.INTERVAL, new JobInterval.Exact(span(random)));
    }
    switch (random.nextInt(5)) {
      case 0 -> job.set(JobSchema.WEBHOOK_URL, "http://receiver.test/");
      case 1 ->
          job.set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
              .set(JobSchema.COMPLETION, Target.Completion.CALLBACK);
      case 2 -> job.set(JobSchema.WORK_TIMEOUT, span(random));
      default -> job.set(JobSchema.HANDLER, "run");
    }
    job.set(JobSchema.CONCURRENCY_KEY, random.nextInt(4) == 0 ? "key" : null);
    job.set(JobSchema.MAX_AGE, random.nextInt(3) == 0 ? span(random) : null);
    return random.nextInt(4) > 0
        ? job
        : job.set(JobSchema.MAX_ATTEMPTS, 2L + random.nextInt(10))
            .set(JobSchema.RETRY_JITTER, false)
            .set(JobSchema.UNTIL_NEXT_EXECUTION, random.nextBoolean());
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 120));
  }

  @Tag("extended")
  @ParameterizedTest
  @MethodSource("seeds")
  void theSummaryMatchesTheAttemptsOfEveryKindOfJob(int seed) {
    Run run = fail(randomJob(new Random(seed * 7_919L)));
    Matcher summary = SUMMARY.matcher(run.summary);
    int made = run.execution.attempts().size();
    JobSpec spec = simulation.job("a").spec();
    String what = "%s, but %d over %s: %s".formatted(run.summary, made, run.span(), spec);
    assertTrue(summary.lookingAt(), what);
    assertEquals(Outcome.FAILED, run.execution.outcome(), what);
    int promised = Integer.parseInt(summary.group(2));
    assertTrue(
        made <= promised && made >= (summary.group(1) == null ? promised : promised / 2), what);
    Duration unit =
        ChronoUnit.valueOf(summary.group(4).toUpperCase(Locale.ROOT) + "S").getDuration();
    Duration span = unit.multipliedBy(Long.parseLong(summary.group(3)));
    assertTrue(run.span().compareTo(span.plus(unit.dividedBy(2))) <= 0, what);
    assertTrue(span.toSeconds() <= 30 || run.span().multipliedBy(3).compareTo(span) >= 0, what);
  }

  @Test
  void anHourlyWorkerJobRetriesForHalfAnHour() {
    Run run = fail(new JobValues().set(JobSchema.CRON_EXPRESSION, "0 * * * *"));
    assertEquals(
        "up to 10 attempts within 30 minutes, or until the next scheduled time", run.summary);
    assertEquals(26, (double) run.span().toMinutes(), 4);
  }

  @ParameterizedTest
  @CsvSource({"PT10S,,", "P3D,,", "P400D,,", "PT10M,key,", "P3D,key,", "P3D,,PT1M"})
  void maxAgeAloneKeepsTryingForThatLong(
      Duration age, @Nullable String key, @Nullable Duration fixedDelay) {
    Run run =
        fail(
            new JobValues()
                .set(JobSchema.MAX_AGE, age)
                .set(JobSchema.CONCURRENCY_KEY, key)
                .set(JobSchema.FIXED_DELAY, fixedDelay));
    assertEquals(1, (double) age.minus(run.span()).toSeconds(), 1);
    assertTrue(
        run.summary.endsWith(
            DurationText.approximate(age) + "; max_age counts from the scheduled time"),
        run.summary);
  }

  @ParameterizedTest
  @CsvSource({"PT10S,,", "P3D,,", "P365D,,", "PT10M,key,", "P3D,key,", "P3D,,PT1M"})
  void giveUpAfterKeepsTryingForThatLong(
      Duration length, @Nullable String key, @Nullable Duration fixedDelay) {
    Run run =
        fail(
            new JobValues()
                .set(JobSchema.GIVE_UP_AFTER, length)
                .set(JobSchema.CONCURRENCY_KEY, key)
                .set(JobSchema.FIXED_DELAY, fixedDelay));
    assertEquals(1, (double) length.minus(run.span()).toSeconds(), 1);
    assertTrue(run.summary.endsWith(DurationText.approximate(length)), run.summary);
  }
}
