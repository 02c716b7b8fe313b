package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.Map;

/** Builds the schedule fields of a job. */
final class Schedules {
  private static final String ZONE = "time_zone";

  private Schedules() {}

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
