package io.scheduleddb.schedule.icalendar;

import static io.scheduleddb.schedule.icalendar.Excluded.by;
import static io.scheduleddb.schedule.icalendar.Excluded.event;
import static io.scheduleddb.schedule.icalendar.Excluded.file;
import static io.scheduleddb.schedule.icalendar.Excluded.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventDurationTest {
  private static final List<String> EPIPHANY = List.of("2027-01-06");

  @Test
  void aDayIsADayHoweverItsEndIsWritten() {
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106", "DTEND;VALUE=DATE:20270107"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106", "DTEND;VALUE=DATE:20270106"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106", "DURATION:P1D"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106", "DURATION:PT0S"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106", "DTEND:20270107T000000"));
    assertEquals(EPIPHANY, by("DTSTART;VALUE=DATE:20270106T000000"));
    assertEquals(EPIPHANY, by("DTSTART:20270106"));
    assertEquals(EPIPHANY, by("DTSTART:2027-01-06"));
  }

  @Test
  void midnightToMidnightIsOneDay() {
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000", "DTEND:20270107T000000"));
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000", "DTEND:20270106T240000"));
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000", "DTEND:20270106T235959"));
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000", "DTEND:20270106T235900"));
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000", "DTEND:20270106T000000"));
    assertEquals(EPIPHANY, by("DTSTART:20270106T000000"));
  }

  @Test
  void theEndOrDurationDeterminesTheLength() {
    List<String> evening = List.of("2027-01-06T18:00/2027-01-06T20:00");
    assertEquals(evening, by("DTSTART:20270106T180000", "DTEND:20270106T200000"));
    assertEquals(evening, by("DTSTART:20270106T180000", "DURATION:PT2H"));
    assertEquals(
        evening, by("DTSTART:20270106T180000", "DTEND:20270106T200000", "DURATION:PT120M"));
    assertEquals(
        List.of("2027-01-06T18:00/2027-01-14T20:00"),
        by("DTSTART:20270106T180000", "DURATION:P1W1DT2H"));
    assertEquals(List.of(), by("DTSTART:20270106T180000"), "a moment");
  }

  /// DST starts on March 28, 2027.
  @Test
  void anEndIsWallClockTimeAndADurationIsElapsedTime() {
    LocalDate from = LocalDate.of(2027, 3, 1);
    LocalDate to = LocalDate.of(2027, 5, 1);
    String start = "DTSTART;TZID=Europe/Berlin:20270327T180000";
    for (String end : List.of("DTEND;TZID=Europe/Berlin:20270405T080000", "DURATION:P8DT14H")) {
      assertEquals(
          List.of("2027-03-27T18:00/2027-04-05T08:00"),
          Excluded.between(Excluded.read(file(event(start, end))), "Europe/Berlin", from, to));
    }
    assertEquals(
        List.of("2027-03-27T18:00/2027-03-28T19:00"),
        Excluded.between(
            Excluded.read(file(event(start, "DURATION:PT24H"))), "Europe/Berlin", from, to));
  }

  @Test
  void rejectsInvalidEnds() {
    assertEquals(
        "line 5: DTEND \"20270105\" is before DTSTART \"20270106\"",
        refusal(file(event("DTSTART:20270106", "DTEND:20270105"))));
    assertEquals(
        "line 5: DTEND \"20270106T100000\" and DTSTART \"20270106\" must both be dates or both be times",
        refusal(file(event("DTSTART:20270106", "DTEND:20270106T100000"))));
    assertEquals(
        "line 6: DURATION \"PT3H\" contradicts DTEND \"20270106T200000\"",
        refusal(file(event("DTSTART:20270106T180000", "DTEND:20270106T200000", "DURATION:PT3H"))));
    for (String duration : List.of("-PT1H", "P", "PT", "1h", "P1Y", "")) {
      assertEquals(
          "line 5: DURATION \"%s\" must be a non-negative duration such as P1D or PT1H30M"
              .formatted(duration),
          refusal(file(event("DTSTART:20270106T180000", "DURATION:" + duration))));
    }
    assertEquals(
        "line 4: DTSTART \"20270106\" makes the event end after the year 9999",
        refusal(file(event("DTSTART:20270106", "DURATION:P9999999D"))));
  }
}
