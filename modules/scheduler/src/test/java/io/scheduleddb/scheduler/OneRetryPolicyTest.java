package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every job has the default retry policy, and a field changes only what it names.
class OneRetryPolicyTest {
  private static final long FIRST_SEED = Long.getLong("retry.firstSeed", 1);
  private static final long SEEDS = Long.getLong("retry.seeds", 60);
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration OUTAGE = Duration.ofMinutes(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path directory;
  private Simulation simulation;
  private final List<String> ids = new ArrayList<>();

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, FIRST_SEED);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  /// Lets the receiver respond with a status that depends on the time since the start.
  private void respond(ToIntFunction<Duration> status) {
    simulation.receiver =
        _ ->
            new Response(
                status.applyAsInt(Duration.between(Simulation.START, simulation.now())),
                Duration.ofMillis(3));
  }

  private void create(String id, JobValues fields) {
    ids.add(id);
    new LeaseFixture(simulation)
        .request(id, fields.set(JobSchema.WEBHOOK_URL, "http://" + id + ".test/"));
  }

  /// Advances the clock, and skips the time in which no attempt is near.
  private void run(Duration span) {
    Instant end = simulation.now().plus(span);
    while (simulation.now().isBefore(end)) {
      simulation.advance(STEP);
      Instant next =
          ids.stream()
              .flatMap(
                  id -> simulation.store().reader().entries(simulation.job(id).number()).stream())
              .map(SlotEntry::at)
              .reduce(end, BinaryOperator.minBy(Instant::compareTo));
      Duration idle = Duration.between(simulation.now(), next).minus(STEP);
      if (idle.isPositive()) {
        simulation.sleep(idle);
      }
    }
  }

  private Duration triedFor(String id) {
    List<Instant> calls = simulation.arrivals(id);
    return Duration.between(calls.getFirst(), calls.getLast());
  }

  private Duration longestBackoff(String id) {
    List<Instant> calls = simulation.arrivals(id);
    return IntStream.range(1, calls.size())
        .mapToObj(i -> Duration.between(calls.get(i - 1), calls.get(i)))
        .max(Duration::compareTo)
        .orElseThrow();
  }

  private static void assertAbout(Duration expected, Duration actual) {
    assertTrue(expected.minus(actual).abs().toSeconds() < 5, actual.toString());
  }

  /// Returns one field, with a value that doesn't ask to give up within half an hour.
  private static JobValues anyField(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    JobValues job = new JobValues();
    return switch ((int) (seed % 12)) {
      case 0 -> job.set(JobSchema.MAX_ATTEMPTS, random.nextLong(10, 101));
      case 1 -> job.set(JobSchema.INITIAL_BACKOFF, between(Duration.ofMillis(1), DAY, random));
      case 2 -> job.set(JobSchema.MULTIPLIER, Math.pow(100, random.nextDouble(0.02, 1)));
      case 3 -> job.set(JobSchema.MAX_BACKOFF, between(Duration.ofSeconds(40), DAY, random));
      case 4 -> job.set(JobSchema.RETRY_JITTER, random.nextBoolean());
      case 5 -> job.set(JobSchema.MAX_AGE, between(OUTAGE.plus(MINUTE), DAY, random));
      case 6 -> job.set(JobSchema.GIVE_UP_AFTER, between(OUTAGE.plus(MINUTE), DAY, random));
      case 7 -> job.set(JobSchema.RETRY_ON, new RetryOn(List.of("5xx")));
      case 8 -> job.set(JobSchema.UNTIL_NEXT_EXECUTION, random.nextBoolean());
      case 9 -> job.set(JobSchema.AFTER_SHUTDOWN, true);
      case 10 -> job.set(JobSchema.CONCURRENCY_KEY, "key-" + seed);
      default ->
          job.set(JobSchema.FIXED_DELAY, between(Duration.ofSeconds(1), DAY, random))
              .set(JobSchema.MAX_OCCURRENCES, 1L);
    };
  }

  /// Draws every order of magnitude equally often.
  private static Duration between(Duration least, Duration most, SplittableRandom random) {
    double ratio = (double) most.toMillis() / least.toMillis();
    return Duration.ofMillis((long) (least.toMillis() * Math.pow(ratio, random.nextDouble())));
  }

  @Test
  void aJobWithAnyOneFieldSurvivesAnOutageOfHalfAnHour() {
    respond(time -> time.compareTo(OUTAGE) < 0 ? 503 : 200);
    List<Long> seeds = LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).boxed().toList();
    seeds.forEach(seed -> create("job" + seed, anyField(seed)));

    run(DAY.plus(HOUR));

    for (long seed : seeds) {
      assertEquals(
          List.of(Outcome.COMPLETED), simulation.outcomes("job" + seed), anyField(seed).toString());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void moreAttemptsNeverGiveUpSooner(boolean hasKey) {
    respond(_ -> 503);
    List<Long> attempts = List.of(2L, 5L, 10L, 11L, 12L, 13L, 14L, 15L, 20L, 50L, 100L);
    for (long each : attempts) {
      create(
          "job" + each,
          new JobValues()
              .set(JobSchema.MAX_ATTEMPTS, each)
              .set(JobSchema.RETRY_JITTER, false)
              .set(JobSchema.CONCURRENCY_KEY, hasKey ? "key" + each : null));
    }

    run(DAY.multipliedBy(4));

    Duration longest = Duration.ZERO;
    for (long each : attempts) {
      Duration tried = triedFor("job" + each);
      assertTrue(tried.plusSeconds(5).compareTo(longest) > 0, each + " attempts: " + tried);
      longest = tried;
    }
    assertTrue(longest.plus(MINUTE).compareTo(DAY) > 0, longest.toString());
  }

  @Test
  void aJobWithAnExclusiveKeyKeepsTryingForADayAndAtLeastEveryHour() {
    respond(_ -> 503);
    create("deposit", new JobValues().set(JobSchema.CONCURRENCY_KEY, "account"));

    run(DAY.plus(HOUR));

    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("deposit"));
    assertAbout(DAY, triedFor("deposit"));
    assertTrue(longestBackoff("deposit").compareTo(HOUR) < 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 180})
  void aFixedDelayLimitsTheBackoffToItselfOrFiveMinutes(int minutes) {
    respond(_ -> 503);
    JobValues poll =
        new JobValues()
            .set(JobSchema.FIXED_DELAY, Duration.ofMinutes(minutes))
            .set(JobSchema.MAX_OCCURRENCES, 1L);
    create("plain", poll.copy());
    create("keyed", poll.copy().set(JobSchema.CONCURRENCY_KEY, "key"));

    run(DAY.plus(HOUR));

    for (String id : List.of("plain", "keyed")) {
      assertTrue(longestBackoff(id).toSeconds() <= 60L * Math.max(minutes, 5) + 1, id);
      assertTrue(triedFor(id).compareTo(OUTAGE) >= 0, id);
    }
  }

  @Test
  void aPauseUsesNoneOfTheDay() {
    respond(time -> time.compareTo(DAY.multipliedBy(2).plus(OUTAGE)) < 0 ? 503 : 200);
    create("deposit", new JobValues().set(JobSchema.CONCURRENCY_KEY, "account"));
    run(MINUTE);
    JobId id = new JobId("deposit");
    simulation.askServices(
        it -> it.pauses().pause(id, null, null, true, null, Precondition.none()));
    simulation.sleep(DAY.multipliedBy(2));
    simulation.advance(STEP);
    simulation.resume("deposit");

    run(HOUR.multipliedBy(2));

    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("deposit"));
  }

  @Test
  void aRedeliveryOfARecurringJobSurvivesAnOutageAndSkipsNoTime() {
    respond(_ -> 400);
    create("often", new JobValues().set(JobSchema.CRON_EXPRESSION, "*/10 * * * *"));
    run(MINUTE.multipliedBy(11));
    Instant due = simulation.history("often").getFirst().due();
    Instant recovery = simulation.now().plus(OUTAGE);
    simulation.receiver =
        call ->
            new Response(
                call.due().equals(due) && simulation.now().isBefore(recovery) ? 503 : 200,
                Duration.ofMillis(3));

    redeliver("often", due);
    run(HOUR.multipliedBy(3));

    assertEquals(
        List.of(Outcome.COMPLETED),
        simulation.outcomes("often").stream().filter(it -> it != null).distinct().toList());
  }

  @Test
  void aRedeliveryThatKeepsFailingDelaysTheNextOneByAnHour() {
    respond(_ -> 400);
    create("often", new JobValues().set(JobSchema.CRON_EXPRESSION, "*/10 * * * *"));
    run(MINUTE.multipliedBy(21));
    List<Instant> dues = List.of(Simulation.in(600), Simulation.in(1_200));
    simulation.receiver =
        call -> new Response(call.due().equals(dues.getFirst()) ? 503 : 200, Duration.ofMillis(3));

    dues.forEach(due -> redeliver("often", due));
    run(HOUR.plus(MINUTE));

    assertEquals(
        List.of(Outcome.FAILED, Outcome.COMPLETED),
        simulation.history("often").stream()
            .filter(execution -> dues.contains(execution.due()))
            .sorted(Comparator.comparing(Execution::due))
            .map(Execution::outcome)
            .toList());
  }

  private void redeliver(String id, Instant due) {
    RedeliveryOptions options = RedeliveryOptions.because(null);
    simulation.askServices(
        it -> it.redeliveries().redeliver(new JobId(id), due, options, null, Precondition.none()));
  }

  @Test
  void backoffsOfZeroGetNoFurtherAttempts() {
    respond(_ -> 503);
    create(
        "job",
        new JobValues()
            .set(JobSchema.INITIAL_BACKOFF, Duration.ZERO)
            .set(JobSchema.CONCURRENCY_KEY, "key"));

    run(MINUTE);

    assertEquals(14, simulation.arrivals("job").size());
  }

  @Test
  void a404IsRetriedForAnHour() {
    respond(_ -> 404);
    create("job", new JobValues());

    run(DAY);

    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("job"));
    assertAbout(HOUR, triedFor("job"));
  }

  @Test
  void theHourOfA404BeginsWithThatStatus() {
    respond(time -> time.toHours() < 3 ? 503 : 404);
    create("job", new JobValues().set(JobSchema.CONCURRENCY_KEY, "key"));

    run(DAY);

    List<Instant> notFound =
        simulation.arrivals("job").stream()
            .filter(at -> at.isAfter(Simulation.START.plus(HOUR.multipliedBy(3))))
            .toList();
    assertAbout(HOUR, Duration.between(notFound.getFirst(), notFound.getLast()));
  }

  @Test
  void retryOnDecidesAboutA404IfItIsSet() {
    respond(_ -> 404);
    create("never", new JobValues().set(JobSchema.RETRY_ON, new RetryOn(List.of("5xx"))));
    create("named", new JobValues().set(JobSchema.RETRY_ON, RetryOn.parse("default 404")));

    run(DAY.multipliedBy(4));

    assertEquals(1, simulation.arrivals("never").size());
    assertEquals(14, simulation.arrivals("named").size());
  }

  @Test
  void a410IsFinal() {
    respond(_ -> 410);
    create("job", new JobValues());

    run(HOUR);

    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("job"));
    assertEquals(1, simulation.arrivals("job").size());
  }

  @Test
  void aScheduleWithItsOwnBackoffsSkipsNoTime() {
    respond(_ -> 503);
    create(
        "hourly",
        new JobValues()
            .set(JobSchema.CRON_EXPRESSION, "0 * * * *")
            .set(JobSchema.INITIAL_BACKOFF, MINUTE)
            .set(JobSchema.MAX_ATTEMPTS, 20L));

    run(HOUR.multipliedBy(8));

    assertEquals(
        List.of(Outcome.FAILED),
        simulation.outcomes("hourly").stream().filter(it -> it != null).distinct().toList());
  }
}
