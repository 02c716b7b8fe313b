package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.List;

/**
 * A partial update of a job. Fields that are not set keep their values, and a new schedule replaces
 * the existing one.
 *
 * <pre>{@code
 * client.jobs().change("reminder-42", new JobChange().in(Duration.ofHours(2)).label("moved", "yes"));
 * }</pre>
 */
public final class JobChange extends JobSettings<JobChange> {
  /** Creates an empty update. */
  public JobChange() {}

  @Override
  JobChange self() {
    return this;
  }

  /** Schedules the job once, at this instant; see {@link NewJob#at}. */
  public JobChange at(Instant instant) {
    return schedule(Schedules.at(instant));
  }

  /** Schedules the job once, this long after the update; see {@link NewJob#in}. */
  public JobChange in(Duration delay) {
    return schedule(Schedules.in(delay));
  }

  /** Sets a cron schedule; see {@link NewJob#cron}. */
  public JobChange cron(String expression, ZoneId zone) {
    return schedule(Schedules.cron(expression, zone));
  }

  /** Sets a fixed interval; see {@link NewJob#every(Duration)}. */
  public JobChange every(Duration interval) {
    return schedule(Schedules.every(interval));
  }

  /** Sets a calendar interval; see {@link NewJob#every(Period, ZoneId)}. */
  public JobChange every(Period interval, ZoneId zone) {
    return schedule(Schedules.every(interval, zone));
  }

  /** Sets a recurrence rule; see {@link NewJob#rrule}. */
  public JobChange rrule(String rule, ZoneId zone) {
    return schedule(Schedules.rrule(rule, zone));
  }

  /** Sets a fixed delay; see {@link NewJob#fixedDelay}. */
  public JobChange fixedDelay(Duration delay) {
    return set("fixed_delay", delay.toString());
  }

  /** Replaces the schedule with predecessors; see {@link NewJob#after(String...)}. */
  public JobChange after(String... jobIds) {
    return set("after", List.of(jobIds));
  }

  /** Removes the schedule; see {@link NewJob#manual}. */
  public JobChange manual() {
    return set("manual", true);
  }

  /**
   * Removes a field, which restores its default.
   *
   * @param name the field's name in the API, such as {@code queue}
   */
  public JobChange remove(String name) {
    return set(name, null);
  }
}
