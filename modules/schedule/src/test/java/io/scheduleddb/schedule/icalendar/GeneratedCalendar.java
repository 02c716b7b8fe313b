package io.scheduleddb.schedule.icalendar;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// A random calendar of series with moved, cancelled and removed instances, and the periods that it
/// should exclude.
final class GeneratedCalendar {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");
  private static final List<String> ZONES =
      List.of("Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Asia/Kolkata");
  private static final LocalDateTime FIRST = LocalDateTime.of(2027, 1, 1, 0, 0);
  private static final int DAYS = 400;

  private record Span(Instant from, Instant to) {}

  private final Random random;
  private final List<Span> spans = new ArrayList<>();
  private final List<String> events = new ArrayList<>();

  GeneratedCalendar(Random random) {
    this.random = random;
    for (int n = random.nextInt(3); n >= 0; n--) {
      addSeries("series" + n);
    }
    Collections.shuffle(events, random);
  }

  /// Returns a daytime value, so that it never falls in a DST transition.
  private LocalDateTime time() {
    return FIRST.plusDays(random.nextInt(DAYS)).plusHours(5 + random.nextInt(17)).plusMinutes(30);
  }

  private void addSeries(String uid) {
    ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
    LocalDateTime start = time();
    LocalDateTime end =
        start.toLocalDate().plusDays(random.nextInt(3)).atTime(22, 15 * random.nextInt(4));
    Duration length = Duration.between(start, end);
    int every = 1 + random.nextInt(9);
    int count = 1 + random.nextInt(12);
    boolean byCount = random.nextBoolean();
    LocalDateTime last = start.plusDays((long) every * (count - 1));
    List<String> lines = new ArrayList<>();
    lines.add("UID:" + uid);
    lines.add("DTSTART" + in(zone, start));
    lines.add("DTEND" + in(zone, end));
    lines.add(
        "RRULE:FREQ=DAILY;INTERVAL=" + every + (byCount ? ";COUNT=" + count : until(zone, last)));
    for (int i = 0; i < count; i++) {
      LocalDateTime begin = start.plusDays((long) every * i);
      switch (random.nextInt(6)) {
        case 0 -> lines.add("EXDATE" + (random.nextBoolean() ? in(zone, begin) : day(begin)));
        case 1 -> events.add(event("UID:" + uid, instead(zone, begin), "STATUS:CANCELLED"));
        case 2 -> {
          LocalDateTime moved = time();
          events.add(
              event(
                  "UID:" + uid,
                  instead(zone, begin),
                  "DTSTART" + in(zone, moved),
                  "DURATION:PT1H"));
          add(zone, moved, moved.plusHours(1));
        }
        default -> add(zone, begin, begin.plus(length));
      }
    }
    events.add(event(lines.toArray(String[]::new)));
  }

  private void add(ZoneId zone, LocalDateTime from, LocalDateTime to) {
    spans.add(new Span(from.atZone(zone).toInstant(), to.atZone(zone).toInstant()));
  }

  private static String event(String... lines) {
    return Excluded.event(lines);
  }

  private String instead(ZoneId zone, LocalDateTime begin) {
    return "RECURRENCE-ID" + in(zone, begin);
  }

  private static String day(LocalDateTime begin) {
    return ";VALUE=DATE:" + TIME.format(begin).substring(0, 8);
  }

  /// Formats a time with its zone, in one of the ways that programs write it.
  private String in(ZoneId zone, LocalDateTime time) {
    return ";TZID="
        + (random.nextBoolean() ? zone.getId() : "/example.com/" + zone.getId())
        + ":"
        + TIME.format(time);
  }

  private String until(ZoneId zone, LocalDateTime last) {
    LocalDateTime utc = LocalDateTime.ofInstant(last.atZone(zone).toInstant(), ZoneOffset.UTC);
    return ";UNTIL="
        + switch (random.nextInt(3)) {
          case 0 -> TIME.format(last).substring(0, 8);
          case 1 -> TIME.format(last);
          default -> TIME.format(utc) + "Z";
        };
  }

  String text() {
    return Excluded.file(events.toArray(String[]::new));
  }

  /// Returns the text with random folding and a random encoding.
  byte[] file() {
    Charset charset = random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16LE;
    StringBuilder folded = new StringBuilder();
    for (char c : text().toCharArray()) {
      folded.append(c).append(random.nextInt(40) == 0 && c > ' ' ? "\r\n " : "");
    }
    return folded.toString().getBytes(charset);
  }

  /// Returns an instant to test, often at the boundary of a period.
  Instant instant() {
    if (spans.isEmpty() || random.nextInt(3) == 0) {
      return time().toInstant(ZoneOffset.UTC);
    }
    Span span = spans.get(random.nextInt(spans.size()));
    return (random.nextBoolean() ? span.from : span.to).minusSeconds(random.nextInt(2));
  }

  boolean excludes(Instant at) {
    return spans.stream().anyMatch(span -> !at.isBefore(span.from) && at.isBefore(span.to));
  }
}
