package io.scheduleddb.schedule.icalendar;

import static io.scheduleddb.schedule.icalendar.Excluded.event;
import static io.scheduleddb.schedule.icalendar.Excluded.file;
import static io.scheduleddb.schedule.icalendar.Excluded.inJanuary;
import static io.scheduleddb.schedule.icalendar.Excluded.read;
import static io.scheduleddb.schedule.icalendar.Excluded.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class CalendarZonesTest {
  private static final String DAY = event("DTSTART;VALUE=DATE:20270106");
  private static final List<String> EPIPHANY = List.of("2027-01-06");

  /// Defines a zone whose DST starts in `month` and ends in October.
  private static String zone(String name, String month) {
    return String.join(
        "\r\n",
        "BEGIN:VTIMEZONE",
        "TZID:" + name,
        "BEGIN:STANDARD",
        "DTSTART:16010101T030000",
        "TZOFFSETFROM:+0200",
        "TZOFFSETTO:+0100",
        "RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=10",
        "END:STANDARD",
        "BEGIN:DAYLIGHT",
        "DTSTART:16010101T020000",
        "TZOFFSETFROM:+0100",
        "TZOFFSETTO:+0200",
        "RRULE:FREQ=YEARLY;INTERVAL=1;BYDAY=-1SU;BYMONTH=" + month,
        "END:DAYLIGHT",
        "END:VTIMEZONE");
  }

  private static String evening(String zone, String... more) {
    return event(
        "DTSTART;TZID=" + zone + ":20270106T180000", "DURATION:PT1H", String.join("\r\n", more));
  }

  @Test
  void aHolidayIsThatDayWhereverAJobIs() {
    String feed = "X-WR-TIMEZONE:UTC";
    for (String file : List.of(file(DAY), file(feed, DAY), file("X-WR-TIMEZONE:Etc/GMT", DAY))) {
      for (String zone : List.of("Asia/Tokyo", "America/New_York", "UTC")) {
        assertEquals(EPIPHANY, inJanuary(read(file), zone), zone);
      }
    }
  }

  @Test
  void aDateWithAZoneIsThatDayInTheZone() {
    String here = event("DTSTART;VALUE=DATE;TZID=Europe/Paris:20270106");
    byte[] plain = file(DAY).getBytes(StandardCharsets.UTF_8);
    for (CalendarFile file :
        List.of(
            read(file(here)),
            read(file("X-WR-TIMEZONE:Europe/Paris", DAY)),
            read(plain, "Europe/Paris"))) {
      assertEquals(List.of("2027-01-06T08:00/2027-01-07T08:00"), inJanuary(file, "Asia/Tokyo"));
    }
    assertEquals(
        List.of("2027-01-06T09:00/2027-01-07T09:00"), inJanuary(read(plain, "UTC"), "Asia/Tokyo"));
  }

  @Test
  void aLocalTimeUsesTheFileZoneOrElseTheJobZone() {
    String local = event("DTSTART:20270106T180000", "DTEND:20270106T190000");
    assertEquals(
        List.of("2027-01-06T18:00/2027-01-06T19:00"), inJanuary(read(file(local)), "Asia/Tokyo"));
    assertEquals(
        List.of("2027-01-07T03:00/2027-01-07T04:00"),
        inJanuary(read(file("X-WR-TIMEZONE:UTC", local)), "Asia/Tokyo"));
  }

  @Test
  void resolvesCommonZoneNames() {
    for (String zone :
        List.of(
            "Europe/Berlin",
            "europe/berlin",
            "\"W. Europe Standard Time\"",
            "/mozilla.org/20050126_1/Europe/Berlin",
            "/freeassociation.sourceforge.net/Europe/Berlin",
            "GMT+0100")) {
      assertEquals(
          List.of("2027-01-06T18:00/2027-01-06T19:00"), inJanuary(file(evening(zone))), zone);
    }
    assertEquals(
        "line 4: DTSTART \"20270106T180000\" names the time zone \"Mars\", which the file doesn't"
            + " define; expected an IANA name such as Europe/Berlin, or a Windows name",
        refusal(file(evening("Mars"))));
  }

  @Test
  void mapsACustomZoneToAnEquivalentIanaZone() {
    String summer =
        event("DTSTART;TZID=My Zone:20270106T180000", "DURATION:PT1H", "RRULE:FREQ=DAILY");
    CalendarFile file = read(file(zone("My Zone", "3"), summer));
    assertEquals(
        List.of("2027-07-01T18:00/2027-07-01T19:00"),
        Excluded.between(
            file, "Europe/Berlin", LocalDate.of(2027, 7, 1), LocalDate.of(2027, 7, 2)));
    String windows = file(zone("Romance Standard Time", "3"), evening("Romance Standard Time"));
    assertEquals("Europe/Paris", read(windows).exclusions().zone());
  }

  /// The file defines only the transitions on March 29 and October 25, 2026.
  @Test
  void extendsOneYearOfTransitionsToLaterYears() {
    String year =
        zone("(UTC+01:00) Berlin", "3")
            .replaceAll("\r\nRRULE:.*", "")
            .replace("16010101T03", "20261025T03")
            .replace("16010101T02", "20260329T02");
    String series = evening("(UTC+01:00) Berlin", "RRULE:FREQ=WEEKLY");
    assertEquals("Europe/Berlin", read(file(year, series)).exclusions().zone());
  }

  @Test
  void aZoneWithoutAnEquivalentSupportsOnlyFiniteSeries() {
    assertEquals(
        List.of("2027-01-06T18:00/2027-01-06T19:00", "2027-01-13T18:00/2027-01-13T19:00"),
        inJanuary(file(zone("Odd", "5"), evening("Odd", "RRULE:FREQ=WEEKLY;COUNT=2"))));
    assertEquals(
        "line 21: RRULE \"FREQ=WEEKLY\" has no end, and its time zone matches no IANA zone:"
            + " add UNTIL, or give DTSTART a TZID such as Europe/Berlin",
        refusal(file(zone("Odd", "5"), evening("Odd", "RRULE:FREQ=WEEKLY"))));
  }
}
