package io.scheduleddb.outbox;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rewrites jobs so that they mean the same however late and however often they are sent. */
final class OutboxJobs {
  /**
   * The fields that a placeholder drops, because they schedule the job, make it recurring or keep
   * other jobs from being created.
   */
  private static final List<String> SCHEDULE_FIELDS =
      List.of(
          "type",
          "delay",
          "max_delay",
          "cron_expression",
          "cron_dialect",
          "interval",
          "rrule",
          "anchor",
          "fixed_delay",
          "after",
          "after_outcome",
          "manual",
          "time_zone",
          "dst_gap",
          "dst_overlap",
          "start_date",
          "last_date",
          "max_occurrences",
          "exclude",
          "exclude_calendars",
          "exclude_policy",
          "overlap_policy",
          "pause_after_failures",
          "unique_key",
          "unique_for",
          "unique_release");

  private static final Duration PLACEHOLDER_DELAY = Duration.ofDays(3650);

  /** The largest prime below the number of nanoseconds in a millisecond. */
  private static final int CHECKSUM_MODULUS = 999_983;

  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private static final Pattern PROVISIONAL_ID =
      Pattern.compile("\\p{XDigit}{8}-\\p{XDigit}{4}-8[-\\p{XDigit}]{21}");

  private OutboxJobs() {}

  /** Returns the job with an ID, and with its delay converted to a timestamp. */
  static JsonObject fixed(JsonObject job, Instant now) {
    checkMaxDelay(job);
    NewJob copy = NewJob.fromJson(job);
    FieldRules.check("id", job.value("id"));
    copy.id(job.string("id").orElseGet(() -> newId(job)));
    // The delay of a dependent job counts from the end of its predecessors.
    if (job.value("delay") != null
        && job.value("after") == null
        && job.value("timestamp") == null) {
      Instant due = roundedUp(now.plus(delay(job.value("delay"))));
      Duration delay = Duration.between(now.truncatedTo(ChronoUnit.MILLIS), due);
      copy.set("delay", null).set("timestamp", timestamp(due, delay));
    }
    return copy.toJson(PayloadCodec.plain());
  }

  /** A job with a unique key gets a UUID of version 8, so that any relay can recognize its ID. */
  private static String newId(JsonObject job) {
    String id = UUID.randomUUID().toString();
    return job.value("unique_key") == null ? id : id.substring(0, 14) + "8" + id.substring(15);
  }

  /** Returns whether an ID was generated for a job that may have turned out to be a duplicate. */
  static boolean isProvisional(String id) {
    return PROVISIONAL_ID.matcher(id).matches();
  }

  private static void checkMaxDelay(JsonObject job) {
    Object max = job.value("max_delay");
    if (max == null) {
      return;
    }
    FieldRules.check("max_delay", max);
    if (job.value("delay") == null || job.value("after") != null) {
      throw new IllegalArgumentException("max_delay requires delay, without after");
    }
    if (Objects.requireNonNull(Durations.parse(max)).compareTo(delay(job.value("delay"))) < 0) {
      throw FieldRules.invalid("max_delay", max, "at least the delay, " + job.value("delay"));
    }
  }

  /** Returns whether the job must keep its delay, because the server debounces no timestamp. */
  static boolean isDebounced(Operation operation, JsonObject job) {
    return job.value("max_delay") != null
        || (operation == Operation.REPLACE && "queue".equals(job.value("overlap_policy")));
  }

  static JsonObject withId(JsonObject job, String id) {
    return NewJob.fromJson(job).id(id).toJson(PayloadCodec.plain());
  }

  private static Instant roundedUp(Instant instant) {
    return instant.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
  }

  /**
   * Formats a time with a checksum of the delay's seconds in the digits below a millisecond.
   *
   * <p>The server rounds those digits up, but compares requests as they were written. It thus
   * remembers the delay, and {@link #earlierForms} can tell a repeated call from a different one.
   */
  private static String timestamp(Instant due, Duration delay) {
    return due.minusNanos(1L + Math.floorMod(delay.toSeconds(), CHECKSUM_MODULUS)).toString();
  }

  /**
   * Returns the requests with which an earlier, identical call could have created a stored job. The
   * server accepts the one that it has seen, without changing the job.
   */
  static List<NewJob> earlierForms(JsonObject job, Instant written, Job stored) {
    List<NewJob> forms = new ArrayList<>();
    Instant due = stored.json().instant("timestamp").orElse(null);
    Duration delay = convertedDelay(job, written);
    if (due != null && delay != null) {
      forms.add(NewJob.fromJson(job).set("timestamp", timestamp(due, delay)));
      // Without the outbox, the request has the delay itself. Rounding may have added a
      // millisecond.
      for (Duration original : List.of(delay, delay.minusMillis(1))) {
        forms.add(NewJob.fromJson(job).set("timestamp", null).set("delay", original.toString()));
      }
      // Release 1.1 wrote no checksum, so only a delay that is too short can be ruled out.
      if (due.minus(delay).isBefore(stored.createdAt().plus(MAX_CLOCK_SKEW))) {
        forms.add(NewJob.fromJson(job).set("timestamp", due.toString()));
      }
    }
    if (stored.status() == JobStatus.CANCELLED) {
      forms.add(placeholder(job));
    }
    return forms;
  }

  /** Returns the delay that {@link #fixed} has converted, which leaves the field as a JSON null. */
  private static @Nullable Duration convertedDelay(JsonObject job, Instant written) {
    Instant due = job.asMap().containsKey("delay") ? due(job) : null;
    return due == null ? null : Duration.between(written, due);
  }

  /** Returns a job's timestamp as the server stores it, or null unless it is in RFC 3339. */
  static @Nullable Instant due(JsonObject job) {
    try {
      return job.value("timestamp") instanceof String text ? roundedUp(Instant.parse(text)) : null;
    } catch (DateTimeException otherFormatOrRange) {
      return null;
    }
  }

  private static Duration delay(@Nullable Object value) {
    Duration delay = Durations.parse(value);
    if (delay != null
        && !delay.isNegative()
        && delay.compareTo(ChronoUnit.MILLENNIA.getDuration()) <= 0) {
      return delay;
    }
    throw new IllegalArgumentException(
        "invalid delay \""
            + value
            + "\": expected a duration from zero to 1000 years, such as 1h or PT1H");
  }

  /**
   * Returns what to send instead of a job that a later row replaces with {@code last}.
   *
   * <p>That is {@code last} itself, unless its delay puts it behind the rows of its concurrency key
   * that lie in between. It could start before those arrive, so only its own row makes it due.
   */
  static NewJob substitute(JsonObject job, JsonObject last) {
    NewJob substitute = NewJob.fromJson(last);
    Instant due = last.asMap().containsKey("delay") ? due(last) : null;
    return last.value("concurrency_key") == null || due == null || due.equals(due(job))
        ? substitute
        : substitute.set("timestamp", null).set("delay", PLACEHOLDER_DELAY.toString());
  }

  /**
   * Returns a job that reserves the ID of a job that is about to be cancelled, but is not due.
   *
   * <p>Creating the real job could run it before the cancellation arrives. Creating nothing would
   * let an earlier request for it, delayed in the network or in a frozen node, create it afterward.
   */
  static NewJob placeholder(JsonObject job) {
    NewJob placeholder = NewJob.fromJson(job).set("timestamp", null);
    SCHEDULE_FIELDS.stream()
        .filter(field -> job.value(field) != null)
        .forEach(field -> placeholder.set(field, null));
    return placeholder.set("delay", PLACEHOLDER_DELAY.toString());
  }
}
