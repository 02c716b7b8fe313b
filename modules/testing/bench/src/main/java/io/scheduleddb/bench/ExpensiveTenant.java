package io.scheduleddb.bench;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A namespace whose schedules are as expensive as the limits allow. It has rules that rarely
/// match, rules that must be tested on each of 899 excluded days, and a large calendar that is used
/// in hundreds of time zones.
final class ExpensiveTenant {
  private static final String PATH = "/namespaces/expensive";
  private static final String RARE = "FREQ=DAILY;BYMONTH=2;BYMONTHDAY=29;BYDAY=WE";
  private static final int RULE_CALENDARS = 7;
  private static final int ZONES = 430;

  private final BenchCluster nodes;
  private final Instant start;
  private final String url;

  /// Creates a tenant whose jobs call `url`, beginning at `start`.
  ExpensiveTenant(BenchCluster nodes, Instant start, String url) {
    this.nodes = nodes;
    this.start = start;
    this.url = url;
  }

  /// Creates its calendars and about `jobs` expensive jobs that are due within `spread`.
  void create(int jobs, Duration spread) throws IOException, InterruptedException {
    nodes.change("PUT", PATH, "{}");
    for (int i = 0; i < RULE_CALENDARS; i++) {
      put("rare" + i, rules(RARE));
      put("daily" + i, rules("FREQ=DAILY"));
    }
    put("zdays", dates("UTC", day(start.plus(spread)).plusDays(1), 899));
    put("large", largeCalendar(0));
    List<String> zones =
        ZoneId.getAvailableZoneIds().stream()
            .filter(zone -> zone.matches("(Africa|America|Asia|Australia|Europe|Pacific)/.*"))
            .sorted()
            .limit(ZONES)
            .toList();
    IntFunction<Instant> due = i -> start.plus(spread.multipliedBy(i % 100).dividedBy(100));
    batch(zones.size(), i -> job("5s", due.apply(i), zones.get(i), "\"large\""));
    batch(jobs, i -> job("24h", due.apply(i), "UTC", calendars("rare")));
    batch(10, i -> job("24h", due.apply(10 * i), "UTC", calendars("rare", "daily")));
  }

  /// Changes a calendar and sends expensive requests, one after another, until `end`.
  void sendRequestsUntil(Instant end) throws IOException, InterruptedException {
    String job = job("24h", start, "UTC", calendars("rare", "daily"));
    String simulation =
        "{\"to\":\"" + start.plus(Duration.ofDays(3_000)) + "\"," + job.substring(1);
    for (int round = 1; Instant.now().isBefore(end); round++) {
      put("large", largeCalendar(round));
      // The server may reject either request as too expensive, so the responses are ignored.
      nodes.send("POST", PATH + "/jobs?dry_run=true", job);
      nodes.send("POST", PATH + "/simulate", simulation);
    }
  }

  private void put(String calendar, String json) throws IOException, InterruptedException {
    nodes.change("PUT", PATH + "/calendars/" + calendar, json);
  }

  private void batch(int count, IntFunction<String> job) throws IOException, InterruptedException {
    nodes.create(PATH, count, job);
  }

  private String job(String interval, Instant anchor, String zone, String calendars) {
    return ("{\"interval\":\"%s\",\"anchor\":\"%s\",\"time_zone\":\"%s\","
            + "\"exclude_calendars\":[%s],\"webhook_url\":\"%s\"}")
        .formatted(interval, anchor, zone, calendars, url);
  }

  private static String calendars(String... kinds) {
    StringBuilder names = new StringBuilder("\"zdays\"");
    for (String kind : kinds) {
      IntStream.range(0, RULE_CALENDARS).forEach(i -> names.append(",\"" + kind + i + "\""));
    }
    return names.toString();
  }

  private String largeCalendar(int version) {
    return dates("job", day(start).plusDays(10L + version), 10_000);
  }

  private static LocalDate day(Instant at) {
    return LocalDate.ofInstant(at, ZoneOffset.UTC);
  }

  private static String rules(String rrule) {
    String rule =
        "{\"rrule\":\"" + rrule + "\",\"start\":\"2001-01-01T03:00:17\",\"duration\":\"1s\"}";
    return "{\"rules\":[" + String.join(",", Collections.nCopies(200, rule)) + "]}";
  }

  private static String dates(String zone, LocalDate first, int count) {
    return first
        .datesUntil(first.plusDays(count))
        .map(date -> "\"" + date + "\"")
        .collect(Collectors.joining(",", "{\"time_zone\":\"" + zone + "\",\"dates\":[", "]}"));
  }
}
