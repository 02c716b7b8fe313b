package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.model.NaiveJitter;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Generates random jobs, with any kind of schedule, policies and bounds. To add a kind of
/// schedule, write a method and call it from [#once] or [#recurring].
final class JobGenerator {
  /// The number of queues, which are named `q0`, `q1` and so on.
  static final int QUEUES = 2;

  /// The number of receiver hosts, which is small so that calls compete for a host's capacity.
  private static final int HOSTS = 3;

  static final List<String> CALENDARS = List.of("closed", "strike");

  /// The fields that determine when a job is due.
  private static final List<JobField<?>> TIMES =
      List.of(
          JobSchema.TIMESTAMP,
          JobSchema.DELAY,
          JobSchema.CRON_EXPRESSION,
          JobSchema.INTERVAL,
          JobSchema.RRULE,
          JobSchema.ANCHOR,
          JobSchema.TIME_ZONE,
          JobSchema.DST_GAP,
          JobSchema.DST_OVERLAP,
          JobSchema.EXCLUDE_CALENDARS,
          JobSchema.START_DATE,
          JobSchema.LAST_DATE,
          JobSchema.MAX_OCCURRENCES);

  private final HistoryKind kind;
  private final Random random;
  private final HistoryPeriod historyPeriod;
  private final Conditions conditions;

  JobGenerator(
      HistoryKind kind, Random random, HistoryPeriod historyPeriod, Conditions conditions) {
    this.kind = kind;
    this.random = random;
    this.conditions = conditions;
    this.historyPeriod = historyPeriod;
  }

  JobDraft draw(String id, Instant now) {
    JobValues job =
        switch (kind) {
          case LOST_CALLS -> once(now);
          case CLOCK_CHANGES -> cronAtChange();
          default -> random.nextInt(10) < 4 ? once(now) : recurring(now);
        };
    boolean once = isOnce(job);
    job.set(JobSchema.ID, id);
    if (!once) {
      limit(job, now);
    }
    job.set(JobSchema.MISFIRE_POLICY, any(Misfire.values()));
    job.set(JobSchema.OVERLAP_POLICY, any(Overlap.values()));
    job.set(JobSchema.DELIVERY, any(Guarantee.values()));
    if (random.nextInt(4) == 0) {
      job.set(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(5 + random.nextInt(30)));
    }
    if (random.nextInt(4) == 0) {
      job.set(JobSchema.JITTER, jitter(new JobId(id), job));
    }
    job.set(JobSchema.LABELS, group(random));
    secrets(job);
    notifications(job, once);
    setPlacement(job);
    call(job);
    retry(job);
    return new JobDraft(
        job,
        "print of " + id,
        random.nextInt(4) == 0 ? "key of " + id : null,
        NamespaceName.of(id));
  }

  /// Returns a replacement for a job, with a new target and possibly a new schedule. The policies
  /// stay the same, so that the checkers can still evaluate the job's history.
  JobDraft replacement(JobDraft draft, Instant now) {
    boolean same = random.nextInt(3) == 0;
    JobValues other = isOnce(draft.values()) ? once(now) : recurring(now);
    JobValues job = draft.values().copy();
    if (!same) {
      TIMES.forEach(field -> copy(field, other, job));
    }
    Duration jitter = job.get(JobSchema.JITTER);
    if (jitter != null && jitter.compareTo(longestJitter(job)) >= 0) {
      job.set(JobSchema.JITTER, null);
    }
    if (random.nextInt(4) == 0) {
      setPlacement(job);
    }
    call(job);
    retry(job);
    String print = "print " + random.nextInt() + " of " + draft.id();
    return new JobDraft(job, print, null, draft.namespace());
  }

  private static <T> void copy(JobField<T> field, JobValues from, JobValues to) {
    to.set(field, from.get(field));
  }

  /// Returns the labels of one of the groups that bulk actions select.
  static Map<String, String> group(Random random) {
    return Map.of("group", "g" + random.nextInt(3));
  }

  private void secrets(JobValues job) {
    if (random.nextInt(5) == 0) {
      String value = "{secret:" + SecretActions.NAME + "}";
      job.set(
          JobSchema.WEBHOOK_HEADERS,
          List.of(new Target.Header(SimulatedCallSender.ECHOED_HEADER, value)));
    }
    if (random.nextInt(5) == 0) {
      job.set(JobSchema.SIGNING_SECRET, SecretActions.NAME);
      job.set(JobSchema.OAUTH2, SecretActions.OAUTH_CLIENT);
    }
  }

  /// Sets notification rules. Few jobs report every success, because each notification creates
  /// another job.
  private void notifications(JobValues job, boolean once) {
    if (random.nextInt(3) == 0) {
      int after = once ? 1 : 1 + random.nextInt(2);
      job.set(JobSchema.ON_FAILURE, new NotificationRule(after, destination(job, true)));
    }
    if (random.nextInt(once ? 3 : 25) == 0) {
      job.set(JobSchema.ON_SUCCESS, new NotificationRule(1, destination(job, false)));
    }
    if (!once && random.nextInt(4) == 0) {
      job.set(JobSchema.PAUSE_AFTER_FAILURES, 1L + random.nextInt(3));
    }
  }

  /// Selects a format and headers by the job's ID, so that a replacement keeps them. The chat
  /// formats are scheduled exactly like CloudEvents.
  private static NotificationDestination destination(JobValues job, boolean failures) {
    String url = SeenNotification.URL;
    List<Target.Header> headers =
        List.of(new Target.Header(SeenNotification.CUSTOM_HEADER + "Team", "a=b & c/d"));
    return switch (Math.floorMod(job.get(JobSchema.ID, "").hashCode(), failures ? 5 : 3)) {
      case 2 -> new NotificationDestination(url, NotificationFormat.CLOUDEVENTS, headers, null);
      case 3 ->
          new NotificationDestination(url, NotificationFormat.PAGERDUTY, List.of(), "routing-key");
      case 4 -> new NotificationDestination(url, NotificationFormat.ALERTMANAGER, headers, null);
      default -> new NotificationDestination(url);
    };
  }

  /// Assigns a queue, concurrency key and priority to about half of the jobs.
  private void setPlacement(JobValues job) {
    boolean alone = random.nextBoolean();
    job.set(JobSchema.QUEUE, alone || random.nextInt(3) == 0 ? null : queue());
    job.set(
        JobSchema.CONCURRENCY_KEY, alone || random.nextBoolean() ? null : "k" + random.nextInt(2));
    job.set(JobSchema.PRIORITY, alone ? null : (Long) (long) random.nextInt(10));
    conditions.place(job);
  }

  KeySettings keySettings() {
    return conditions.keySettings;
  }

  /// Returns the name of a random queue.
  String queue() {
    return "q" + random.nextInt(QUEUES);
  }

  /// Returns a jitter that gives the job an offset in the first 300 ms of a second. A history ends
  /// in the middle of a second, so this ensures that none of the job's executions is in flight at
  /// the end.
  private Duration jitter(JobId id, JobValues when) {
    Duration jitter;
    do {
      jitter = Duration.ofMillis(1 + random.nextInt((int) longestJitter(when).toMillis() - 1));
    } while (NaiveJitter.of(id, jitter).toMillisPart() > 300);
    return jitter;
  }

  /// Returns the exclusive upper bound for the job's jitter, which is the shortest time between two
  /// executions that is generated for the job's kind of schedule.
  private static Duration longestJitter(JobValues job) {
    return Duration.ofSeconds(job.get(JobSchema.CRON_EXPRESSION) == null ? 2 : 60);
  }

  private static boolean isOnce(JobValues job) {
    return job.get(JobSchema.TIMESTAMP) != null || job.get(JobSchema.DELAY) != null;
  }

  private JobValues once(Instant now) {
    return random.nextInt(4) == 0 ? delay() : timestamp(now);
  }

  /// Returns random calendar content: periods around `now`, some of which outlast the history.
  Exclusions exclusions(Instant now) {
    StringBuilder text = new StringBuilder("zone UTC");
    for (int i = random.nextInt(4); i > 0; i--) {
      Instant from = second(now, random.nextInt(50) - 10);
      int length = random.nextInt(4) == 0 ? 600 : 1 + random.nextInt(40);
      text.append("\nexact ").append(from).append('/').append(from.plusSeconds(length));
    }
    return Exclusions.parse(text.toString());
  }

  private JobValues recurring(Instant now) {
    JobValues job = always(now);
    if (random.nextInt(3) == 0) {
      job.set(JobSchema.EXCLUDE_CALENDARS, List.of(CALENDARS.get(random.nextInt(2))));
    }
    return job;
  }

  private JobValues always(Instant now) {
    return switch (random.nextInt(7)) {
      case 0, 1, 2 -> interval(now);
      case 3 -> days(now);
      case 4 -> rule(now);
      default -> cron();
    };
  }

  private JobValues timestamp(Instant now) {
    Instant due = now.plusMillis(random.nextInt(25_000) - 3_000L);
    return new JobValues().set(JobSchema.TIMESTAMP, due);
  }

  private JobValues delay() {
    Duration delay = Duration.ofMillis(random.nextInt(25_000));
    return new JobValues().set(JobSchema.DELAY, delay);
  }

  private JobValues interval(Instant now) {
    JobInterval interval = new JobInterval.Exact(Duration.ofSeconds(2 + random.nextInt(6)));
    return new JobValues()
        .set(JobSchema.INTERVAL, interval)
        .set(JobSchema.ANCHOR, second(now, random.nextInt(20) - 10));
  }

  private JobValues rule(Instant now) {
    String rule =
        random.nextBoolean()
            ? "FREQ=MINUTELY"
            : "FREQ=SECONDLY;INTERVAL=" + (2 + random.nextInt(9));
    return new JobValues()
        .set(JobSchema.RRULE, rule)
        .set(JobSchema.TIME_ZONE, "UTC")
        .set(JobSchema.ANCHOR, second(now, random.nextInt(20) - 10));
  }

  /// Returns a schedule with an interval of whole days. It is due once during the history, possibly
  /// on the day of a DST transition.
  private JobValues days(Instant now) {
    Period days = Period.ofDays(1 + random.nextInt(3));
    Instant anchor = second(now, 5 + random.nextInt(60));
    LocalDateTime local = LocalDateTime.ofInstant(anchor, historyPeriod.zone());
    return new JobValues()
        .set(JobSchema.INTERVAL, new JobInterval.Civil(days))
        .set(JobSchema.TIME_ZONE, historyPeriod.zone().getId())
        .set(JobSchema.ANCHOR, local.minus(days).atZone(historyPeriod.zone()).toInstant());
  }

  /// Returns a cron schedule. Its minute and hour fields each match either all values or a few
  /// values near the time of the history.
  private JobValues cron() {
    ZoneId zone = historyPeriod.zone();
    LocalDateTime middle = LocalDateTime.ofInstant(historyPeriod.change(), zone);
    String minutes =
        switch (random.nextInt(4)) {
          case 0 -> "*/2";
          case 1 -> numbers(middle.getMinute() - 3, middle.getMinute() + 4, 60);
          case 2 -> "0,30";
          default -> "*";
        };
    String hours =
        random.nextBoolean() ? "*" : numbers(middle.getHour() - 2, middle.getHour() + 2, 24);
    String days = random.nextInt(3) == 0 ? "0,6" : "*";
    String expression = "%s %s * * %s".formatted(minutes, hours, days);
    return new JobValues()
        .set(JobSchema.CRON_EXPRESSION, expression)
        .set(JobSchema.TIME_ZONE, zone.getId())
        .set(JobSchema.DST_GAP, any(DstRules.Gap.values()))
        .set(JobSchema.DST_OVERLAP, any(DstRules.Overlap.ONCE, DstRules.Overlap.TWICE));
  }

  /// Returns a daily schedule for the first local time that the transition skips or follows.
  private JobValues cronAtChange() {
    Instant change = historyPeriod.change();
    LocalDateTime local =
        LocalDateTime.ofInstant(change.minusSeconds(1), historyPeriod.zone()).plusSeconds(1);
    return cron()
        .set(
            JobSchema.CRON_EXPRESSION, "%d %d * * *".formatted(local.getMinute(), local.getHour()));
  }

  /// Returns a non-empty random subset of the numbers from `from` to `to`, each taken modulo
  /// `modulus`, as a comma-separated list.
  private String numbers(int from, int to, int modulus) {
    int sure = from + random.nextInt(to - from + 1);
    return IntStream.rangeClosed(from, to)
        .filter(number -> number == sure || random.nextBoolean())
        .mapToObj(number -> String.valueOf(Math.floorMod(number, modulus)))
        .collect(Collectors.joining(","));
  }

  private void limit(JobValues job, Instant now) {
    switch (random.nextInt(5)) {
      case 0, 1 -> job.set(JobSchema.MAX_OCCURRENCES, 1L + random.nextInt(6));
      case 2 -> job.set(JobSchema.LAST_DATE, second(now, 20 + random.nextInt(60)));
      case 3 -> {
        job.set(JobSchema.START_DATE, second(now, random.nextInt(30)));
        int most = random.nextInt(8);
        job.set(JobSchema.MAX_OCCURRENCES, most == 0 ? null : (Long) (long) most);
      }
      default -> {}
    }
  }

  private static Instant second(Instant now, int seconds) {
    return Instant.ofEpochSecond(now.getEpochSecond() + seconds);
  }

  private void call(JobValues job) {
    int host = random.nextInt(10 * HOSTS);
    job.set(JobSchema.WEBHOOK_URL, host == 0 ? null : "http://receiver" + host % HOSTS + ".test/");
    job.set(JobSchema.PAYLOAD, random.nextBoolean() ? "{}" : null);
    job.set(JobSchema.TIMEOUT, Duration.ofSeconds(2 + random.nextInt(12)));
  }

  /// Sets the retry policy. A quarter of the jobs use the default policy.
  private void retry(JobValues job) {
    boolean useDefaults = random.nextInt(4) == 0;
    job.set(JobSchema.MAX_ATTEMPTS, useDefaults ? null : (Long) (1L + random.nextInt(3)));
    job.set(
        JobSchema.INITIAL_BACKOFF,
        useDefaults ? null : Duration.ofMillis(500 + random.nextInt(1_500)));
    job.set(JobSchema.MULTIPLIER, useDefaults ? null : (Double) 2.0);
    job.set(JobSchema.MAX_BACKOFF, useDefaults ? null : Duration.ofSeconds(4));
    job.set(JobSchema.RETRY_JITTER, useDefaults ? null : (Boolean) random.nextBoolean());
    boolean ages = !useDefaults && random.nextInt(4) == 0;
    job.set(JobSchema.MAX_AGE, ages ? Duration.ofSeconds(5) : null);
    boolean outlastsNext = !useDefaults && job.get(JobSchema.MAX_ATTEMPTS, 0L) != 2;
    job.set(JobSchema.UNTIL_NEXT_EXECUTION, outlastsNext ? false : null);
    job.set(JobSchema.RETRY_ON, retryOn());
  }

  private @Nullable RetryOn retryOn() {
    return switch (random.nextInt(8)) {
      case 0 -> new RetryOn(List.of(RetryOn.USUAL, "404"));
      case 1 -> new RetryOn(List.of("timeout", "400-429"));
      default -> null;
    };
  }

  /// Returns a random value, or occasionally null, which selects the default.
  @SafeVarargs
  private <E> @Nullable E any(E... values) {
    int drawn = random.nextInt(values.length * 3 + 1);
    return drawn == values.length * 3 ? null : values[drawn % values.length];
  }
}
