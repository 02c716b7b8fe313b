package io.scheduleddb.schedule.icalendar;

import static io.scheduleddb.schedule.icalendar.Excluded.by;
import static io.scheduleddb.schedule.icalendar.Excluded.event;
import static io.scheduleddb.schedule.icalendar.Excluded.file;
import static io.scheduleddb.schedule.icalendar.Excluded.inJanuary;
import static io.scheduleddb.schedule.icalendar.Excluded.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventSeriesTest {
  /// Three Mondays: January 4, 11 and 18.
  private static final String MONDAYS =
      event(
          "UID:a",
          "DTSTART;TZID=Europe/Berlin:20270104T200000",
          "DURATION:PT1H",
          "RRULE:FREQ=WEEKLY;COUNT=3");

  private static final String FOURTH = "2027-01-04T20:00/2027-01-04T21:00";
  private static final String EIGHTEENTH = "2027-01-18T20:00/2027-01-18T21:00";

  @Test
  void aMovedInstanceExcludesItsNewTime() {
    String moved =
        event(
            "UID:a",
            "RECURRENCE-ID:20270111T190000Z",
            "DTSTART;TZID=Europe/Berlin:20270112T200000",
            "DURATION:PT2H");
    List<String> all = List.of(FOURTH, "2027-01-12T20:00/2027-01-12T22:00", EIGHTEENTH);
    assertEquals(all, inJanuary(file(MONDAYS, moved)));
    assertEquals(all, inJanuary(file(moved, MONDAYS)), "in any order");
    assertEquals(all, inJanuary(file(MONDAYS) + file(moved)), "in calendars of their own");
    assertEquals(all.subList(1, 2), inJanuary(file(moved)), "alone");
  }

  @Test
  void cancelsOneInstanceOrTheWholeSeries() {
    String one = event("UID:a", "RECURRENCE-ID;VALUE=DATE:20270111", "STATUS:CANCELLED");
    assertEquals(List.of(FOURTH, EIGHTEENTH), inJanuary(file(MONDAYS, one)));
    String all = event("UID:a", "SEQUENCE:1", "DTSTART:20270104T190000Z", "STATUS:Cancelled");
    assertEquals(List.of(), inJanuary(file(MONDAYS, all)));
    assertEquals(List.of(), inJanuary(file("METHOD:CANCEL", MONDAYS)));
  }

  @Test
  void theHighestSequenceCounts() {
    String old = event("UID:b", "SEQUENCE:9", "DTSTART;VALUE=DATE:20270105");
    String newer = event("UID:b", "SEQUENCE:10", "DTSTART;VALUE=DATE:20270106");
    assertEquals(List.of("2027-01-06"), inJanuary(file(newer, old)));
    String same = event("UID:b", "SEQUENCE:10", "DTSTART;VALUE=DATE:20270108");
    assertEquals(List.of("2027-01-06", "2027-01-08"), inJanuary(file(newer, old, same)));
  }

  @Test
  void exceptionsAreReadHoweverTheyAreWritten() {
    for (String date :
        List.of(
            ";TZID=Europe/Berlin:20270111T200000",
            ":20270111T200000",
            ":20270111T190000Z",
            ";TZID=America/New_York:20270111T140000",
            ";VALUE=DATE:20270111",
            ";VALUE=DATE:20270101,20270111,")) {
      String series = MONDAYS.replace("RRULE", "EXDATE" + date + "\r\nRRULE");
      assertEquals(List.of(FOURTH, EIGHTEENTH), inJanuary(file(series)), date);
    }
    List<String> days = List.of("2027-01-04", "2027-01-06");
    for (String date :
        List.of(":20270105", ":20270105T000000", ";TZID=Asia/Tokyo:20270105T000000")) {
      assertEquals(
          days, by("DTSTART;VALUE=DATE:20270104", "RRULE:FREQ=DAILY;COUNT=3;", "EXDATE" + date));
    }
    assertEquals(
        List.of("2027-01-08T00:00/2027-01-09T00:00").size(),
        by("DTSTART:20270108", "RRULE:FREQ=DAILY;COUNT=3", "EXRULE:FREQ=WEEKLY;BYDAY=SA,SU")
            .size());
  }

  @Test
  void rdateAddsInstances() {
    assertEquals(
        List.of(FOURTH, "2027-01-06T20:00/2027-01-06T21:00", "2027-01-09T11:00/2027-01-09T14:00"),
        by(
            "DTSTART;TZID=Europe/Berlin:20270104T200000",
            "DTEND;TZID=Europe/Berlin:20270104T210000",
            "RDATE;TZID=Europe/Berlin:20270106T200000",
            "RDATE;VALUE=PERIOD:20270109T100000Z/PT3H"));
  }

  @Test
  void aSeriesEndsWithTheDayOrTimeThatUntilNames() {
    String start = "DTSTART;TZID=Europe/Berlin:20270104T200000";
    for (String until : List.of("20270105", "20270105T200000", "20270105T190000Z")) {
      assertEquals(
          List.of(FOURTH, "2027-01-05T20:00/2027-01-05T21:00"),
          by(start, "DURATION:PT1H", "RRULE:FREQ=DAILY;UNTIL=" + until),
          until);
    }
    for (String until :
        List.of(
            "20270105",
            "20270105T000000",
            "20270105T000000Z",
            "20270104T230000Z",
            "20270105T050000Z",
            "20270105T235959Z")) {
      assertEquals(
          List.of("2027-01-04T00:00/2027-01-06T00:00"),
          by("DTSTART:20270104", "RRULE:FREQ=DAILY;UNTIL=" + until),
          until);
    }
  }

  /// January 1, 2027 is a Friday.
  @Test
  void theStartIsTheFirstInstanceWhateverTheRuleNames() {
    assertEquals(
        List.of("2027-01-01T00:00/2027-01-04T00:00"),
        by("DTSTART:20270101", "RRULE:FREQ=WEEKLY;BYDAY=SA,SU;COUNT=3"));
  }

  @Test
  void allLaterInstancesMayChangeTogether() {
    String later = "RECURRENCE-ID;RANGE=THISANDFUTURE:20270111T190000Z";
    assertEquals(
        List.of(FOURTH, "2027-01-12T21:00/2027-01-12T23:00", "2027-01-19T21:00/2027-01-19T23:00"),
        inJanuary(
            file(MONDAYS, event("UID:a", later, "DTSTART:20270112T200000Z", "DURATION:PT2H"))));
    assertEquals(
        List.of(FOURTH), inJanuary(file(MONDAYS, event("UID:a", later, "STATUS:CANCELLED"))));
    assertEquals(
        "line 12: DTSTART \"20270112T200000Z\" moves a series whose RRULE specifies days or times:"
            + " add an RRULE to this event",
        refusal(
            file(
                MONDAYS.replace("COUNT=3", "BYDAY=MO"),
                event("UID:a", later, "DTSTART:20270112T200000Z"))));
  }

  @Test
  @Tag("extended")
  void refusesAFileWhoseSeriesHaveTooManyInstancesTogether() {
    String series =
        event(
            "DTSTART:20270101T000000Z",
            "DURATION:PT1M",
            "RRULE:FREQ=HOURLY;COUNT=9000",
            "EXRULE:FREQ=HOURLY;COUNT=8999");
    String message = refusal(file(series, series, series, series));
    assertTrue(message.contains("limit of 100,000 instances and exceptions"), message);
  }

  @Test
  void refusesAFileThatRepeatsItsExceptionsForTooManyRules() {
    String series =
        event(
            "DTSTART:20270101T000000Z",
            "DURATION:PT1M",
            IntStream.range(2028, 5028)
                .mapToObj(year -> year + "0101T000000Z")
                .collect(Collectors.joining(",", "EXDATE:", "")),
            IntStream.rangeClosed(1, 40)
                .mapToObj(days -> "RRULE:FREQ=DAILY;INTERVAL=" + days)
                .collect(Collectors.joining("\r\n")));
    String message = refusal(file(series));
    assertTrue(message.contains("limit of 100,000 instances and exceptions"), message);
  }
}
