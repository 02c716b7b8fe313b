package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rewrites jobs so that they mean the same however late and however often they are sent. */
final class OutboxJobs {
  private static final Pattern ID = Pattern.compile("(?!\\.{1,2}$)[A-Za-z0-9._~-]{1,128}");

  /** The fields that a placeholder drops, because they schedule the job or make it recurring. */
  private static final List<String> SCHEDULE_FIELDS =
      List.of(
          "type",
          "delay",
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
          "overlap_policy",
          "pause_after_failures");

  private static final Duration PLACEHOLDER_DELAY = Duration.ofDays(3650);

  private OutboxJobs() {}

  static String checkedId(@Nullable Object id) {
    if (id instanceof String text && ID.matcher(text).matches()) {
      return text;
    }
    throw new IllegalArgumentException(
        "invalid job ID \"" + id + "\": expected 1 to 128 characters from A-Z a-z 0-9 . _ ~ -");
  }

  /** Returns the job with an ID, and with its delay converted to a timestamp. */
  static JsonObject fixed(JsonObject job, Instant now) {
    if (job.value("max_delay") != null) {
      throw new IllegalArgumentException(
          "max_delay is not supported in the outbox, because debouncing replaces a job");
    }
    NewJob copy = NewJob.fromJson(job);
    copy.id(job.value("id") == null ? UUID.randomUUID().toString() : checkedId(job.value("id")));
    // The delay of a dependent job counts from the end of its predecessors.
    if (job.value("delay") != null
        && job.value("after") == null
        && job.value("timestamp") == null) {
      Instant due = now.plus(delay(job.value("delay"))).plusNanos(999_999);
      copy.set("delay", null).set("timestamp", due.truncatedTo(ChronoUnit.MILLIS).toString());
    }
    return copy.toJson(PayloadCodec.plain());
  }

  private static Duration delay(@Nullable Object value) {
    try {
      Duration delay = Duration.parse(String.valueOf(value));
      if (!delay.isNegative()) {
        return delay;
      }
    } catch (DateTimeParseException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "invalid delay \""
            + value
            + "\": expected an ISO 8601 duration of zero or more, such as PT1H");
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
