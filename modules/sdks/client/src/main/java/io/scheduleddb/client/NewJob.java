package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The definition of a job to create. Start with the factory method for its schedule:
 *
 * <pre>{@code
 * NewJob reminder =
 *     NewJob.in(Duration.ofHours(1))
 *         .webhookUrl("https://example.com/remind")
 *         .payload(Map.of("text", "Call Ada"));
 *
 * NewJob report =
 *     NewJob.cron("0 2 * * *", ZoneId.of("Europe/Berlin"))
 *         .id("nightly-report")
 *         .webhookUrl("https://example.com/report");
 * }</pre>
 */
public final class NewJob extends JobSettings<NewJob> {
  private NewJob() {}

  @Override
  NewJob self() {
    return this;
  }

  /** Defines a one-time job that is due as soon as it is created. */
  public static NewJob now() {
    return in(Duration.ZERO);
  }

  /** Defines a one-time job that is due at this instant. */
  public static NewJob at(Instant instant) {
    return new NewJob().schedule(Schedules.at(instant));
  }

  /** Defines a one-time job that is due this long after it is created. */
  public static NewJob in(Duration delay) {
    return new NewJob().schedule(Schedules.in(delay));
  }

  /**
   * Defines a recurring job with a cron schedule.
   *
   * @param expression a five-field cron expression, such as {@code 0 9 * * MON-FRI}
   * @param zone the time zone in which the expression is evaluated
   */
  public static NewJob cron(String expression, ZoneId zone) {
    return new NewJob().schedule(Schedules.cron(expression, zone));
  }

  /**
   * Defines a recurring job with a fixed interval. A day is always 24 hours, regardless of daylight
   * saving time.
   */
  public static NewJob every(Duration interval) {
    return new NewJob().schedule(Schedules.every(interval));
  }

  /**
   * Defines a recurring job with a calendar interval, which keeps the same local time in {@code
   * zone} on each day or month.
   */
  public static NewJob every(Period interval, ZoneId zone) {
    return new NewJob().schedule(Schedules.every(interval, zone));
  }

  /**
   * Defines a recurring job with a recurrence rule.
   *
   * @param rule an RFC 5545 rule, such as {@code FREQ=MONTHLY;BYDAY=-1FR;BYHOUR=18}
   * @param zone the time zone in which the rule is evaluated
   */
  public static NewJob rrule(String rule, ZoneId zone) {
    return new NewJob().schedule(Schedules.rrule(rule, zone));
  }

  /** Defines a recurring job that is due this long after its previous execution has ended. */
  public static NewJob fixedDelay(Duration delay) {
    return new NewJob().set("fixed_delay", delay.toString());
  }

  /** Defines a job that runs when the given jobs have ended, instead of on a schedule. */
  public static NewJob after(String... jobIds) {
    return new NewJob().set("after", List.of(jobIds));
  }

  /** Defines a job that runs when the jobs of these handles have ended. */
  public static NewJob after(JobHandle<?> first, JobHandle<?>... others) {
    return after(
        Stream.concat(Stream.of(first.id()), Arrays.stream(others).map(JobHandle::id))
            .toArray(String[]::new));
  }

  /** Defines a job that runs this long after the last of the given jobs has ended. */
  public static NewJob after(Duration delay, String... jobIds) {
    return after(jobIds).schedule(Schedules.in(delay));
  }

  /** Defines a job without a schedule, which runs only when it is triggered. */
  public static NewJob manual() {
    return new NewJob().set("manual", true);
  }

  /**
   * Defines a debounced job, for {@link Jobs#replace}. Each replacement postpones the job by {@code
   * delay}, but not beyond {@code maxDelay} after the first one.
   */
  public static NewJob debounced(Duration delay, Duration maxDelay) {
    return in(delay).set("max_delay", maxDelay.toString());
  }

  /**
   * Sets the job's ID. If it is omitted, the server generates one. Creating an identical job with
   * the same ID again is not an error.
   *
   * @param id 1 to 128 characters from {@code A-Z a-z 0-9 . _ ~ - :}
   */
  public NewJob id(String id) {
    return set("id", id);
  }

  /**
   * Returns the job as the body of {@code POST /jobs}.
   *
   * @param codec converts the payload
   * @throws IllegalArgumentException if a value cannot be converted to JSON
   */
  public JsonObject toJson(PayloadCodec codec) {
    return JsonObject.parse(JsonWriter.write(fields(codec)));
  }

  /** Defines a job from a body of {@code POST /jobs}, such as the result of {@link #toJson}. */
  public static NewJob fromJson(JsonObject fields) {
    NewJob job = new NewJob();
    fields.asMap().forEach(job::set);
    return fields.value("payload") == null
        ? job
        : job.payloadJson(JsonWriter.write(fields.value("payload")));
  }
}
