package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the schedule fields of a job. */
final class Schedules {
  private static final String ZONE = "time_zone";
  private static final List<String> FIELDS =
      List.of(
          "delay",
          "timestamp",
          "cron_expression",
          "interval",
          "fixed_delay",
          "rrule",
          "after",
          "manual");

  private Schedules() {}

  /** Returns whether a job's fields say when it runs. */
  static boolean isIn(Map<String, @Nullable Object> fields) {
    for (String name : FIELDS) {
      Object value = fields.get(name);
      if (value != null && !value.equals(false)) {
        return true;
      }
    }
    return false;
  }

  static Map<String, String> at(Instant instant) {
    return Map.of("timestamp", instant.toString());
  }

  static Map<String, String> in(Duration delay) {
    return Map.of("delay", delay.toString());
  }

  static Map<String, String> cron(String expression, ZoneId zone) {
    return Map.of("cron_expression", expression, ZONE, JobSettings.text(zone));
  }

  static Map<String, String> every(Duration interval) {
    return Map.of("interval", interval.toString());
  }

  static Map<String, String> every(Period interval, ZoneId zone) {
    return Map.of("interval", interval.toString(), ZONE, JobSettings.text(zone));
  }

  static Map<String, String> rrule(String rule, ZoneId zone) {
    return Map.of("rrule", rule, ZONE, JobSettings.text(zone));
  }
}
