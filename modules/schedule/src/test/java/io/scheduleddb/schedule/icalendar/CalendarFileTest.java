package io.scheduleddb.schedule.icalendar;

import static io.scheduleddb.schedule.icalendar.Excluded.event;
import static io.scheduleddb.schedule.icalendar.Excluded.file;
import static io.scheduleddb.schedule.icalendar.Excluded.inJanuary;
import static io.scheduleddb.schedule.icalendar.Excluded.read;
import static io.scheduleddb.schedule.icalendar.Excluded.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.schedule.Exclusions;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CalendarFileTest {
  private static final String DAY = event("UID:1", "DTSTART;VALUE=DATE:20270106");
  private static final String NAMED = file("X-WR-CALNAME:Überall\\, immer", DAY);
  private static final List<String> EPIPHANY = List.of("2027-01-06");

  private static void assertReads(byte[] file) {
    CalendarFile read = read(file, null);
    assertEquals(EPIPHANY, inJanuary(read, "Europe/Berlin"));
    assertEquals("Überall, immer", read.name());
  }

  @Test
  void readsEveryEncodingInWhichFilesAreSaved() {
    assertReads(NAMED.getBytes(StandardCharsets.UTF_8));
    assertReads(("\uFEFF" + NAMED).getBytes(StandardCharsets.UTF_8));
    assertReads(NAMED.getBytes(StandardCharsets.UTF_16));
    assertReads(NAMED.getBytes(StandardCharsets.UTF_16LE));
    assertReads(("\uFEFF" + NAMED).getBytes(StandardCharsets.UTF_16LE));
    assertReads(NAMED.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void usesTheDeclaredEncoding() {
    Charset declared = Charset.forName("ISO-8859-2");
    byte[] file = file("X-WR-CALNAME:Święta", DAY).getBytes(declared);
    assertEquals("Święta", CalendarFile.read(file, declared, null, Instant.EPOCH).name());
  }

  @Test
  void readsLinesHoweverTheyEndAndAreFolded() {
    for (String end : List.of("\n", "\r", "\r\r\n", "\r\n\r\n", " \r\n")) {
      assertReads(NAMED.replace("\r\n", end).getBytes(StandardCharsets.UTF_8));
    }
    assertReads(NAMED.strip().getBytes(StandardCharsets.UTF_8));
    assertReads(NAMED.replace("2027", "20\r\n 2\n\t7").getBytes(StandardCharsets.UTF_8));
    ByteArrayOutputStream folded = new ByteArrayOutputStream();
    for (byte octet : NAMED.getBytes(StandardCharsets.UTF_8)) {
      folded.write(octet);
      if (octet == (byte) 0xc3) {
        folded.writeBytes("\r\n ".getBytes(StandardCharsets.US_ASCII));
      }
    }
    assertReads(folded.toByteArray());
  }

  @Test
  void ignoresComponentsOtherThanEvents() {
    String others =
        String.join(
            "\r\n",
            "BEGIN:VTODO\r\nDTSTART:20270107\r\nEND:VTODO",
            "BEGIN:VFREEBUSY",
            "DTSTART:20270108T000000Z",
            "DTEND:20270109T000000Z",
            "END:VFREEBUSY");
    String alarm =
        event("dtstart;value=date:20270106", "BEGIN:VALARM\r\nDURATION:PT5M\r\nEND:VALARM");
    String text = event("DTSTART:20270106", "DESCRIPTION;ALTREP:Am Tor", "um zehn", "Tel; 1: 2");
    String free = event("DTSTART:20270106", "TRANSP:TRANSPARENT", "STATUS:TENTATIVE");
    for (String event : List.of(DAY, alarm, text, free)) {
      assertEquals(EPIPHANY, inJanuary(file(others, event)));
    }
    assertEquals(
        "line 3: BEGIN \"VTODO\" is not an event, and the file has no VEVENT; only events exclude times",
        refusal(file(others)));
    assertEquals(List.of(), inJanuary(file("X-WR-CALNAME:none yet")));
  }

  /// Builds one event for each of `count` days before January 7, 2027.
  private static Exclusions days(int count, String rule) {
    String[] events = new String[count];
    for (int i = 0; i < count; i++) {
      events[i] = event("DTSTART:" + LocalDate.of(2027, 1, 6).minusDays(i), rule);
    }
    return read(file(events)).exclusions();
  }

  @Test
  @Tag("extended")
  void dropsPastEventsBeyondTheCalendarLimits() {
    assertEquals(10_000, days(10_000, "").dates().size());
    assertEquals(LocalDate.of(2026, 12, 17), days(10_001, "").dates().first());
    String twice = "RRULE:FREQ=DAILY;COUNT=2";
    assertEquals(200, days(200, twice).rules().size());
    assertEquals(
        LocalDate.of(2026, 12, 16).atStartOfDay(), days(201, twice).rules().getLast().start());
    assertEquals(201, days(201, "RRULE:FREQ=DAILY").rules().size(), "for the scheduler to refuse");
  }

  @Test
  void rejectsInvalidInputWithLineNameAndValue() {
    assertEquals("line 1: is not BEGIN:VCALENDAR", refusal(" "));
    assertEquals(
        "line 1: is not a content line such as DTSTART:20261225T080000Z", refusal("<html>"));
    assertEquals(
        "line 4: DTSTART \"20270230\" must be a date or time such as 20261225 or 20261225T080000Z",
        refusal(file(event("DTSTART:20270230"))));
    assertEquals(
        "line 4: DTSTART \"20270106T100000\" has VALUE=DATE but includes a time; expected a date such as"
            + " 20261225",
        refusal(file(event("DTSTART;VALUE=DATE:20270106T100000"))));
    assertEquals(
        "line 4: \"TZID\" is not a parameter such as TZID=Europe/Berlin",
        refusal(file(event("DTSTART;TZID:20270106"))));
    assertEquals(
        "line 5: is not a content line such as DTSTART:20261225T080000Z",
        refusal(file(event("DTSTART:20270106", "DTEND 20270109"))));
    assertEquals(
        "line 3: BEGIN \"VEVENT\" begins an event without DTSTART",
        refusal(file(event("SUMMARY:x"))));
    assertEquals(
        "line 5: RRULE \"FREQ=NEVER\" is invalid: FREQ=NEVER is not one of [SECONDLY, MINUTELY,"
            + " HOURLY, DAILY, WEEKLY, MONTHLY, YEARLY]",
        refusal(file(event("DTSTART:20270106", "RRULE:FREQ=NEVER"))));
    assertEquals(
        "line 4: DTSTART \"20270106\" is the last line, but VEVENT has no END",
        refusal(file("BEGIN:VEVENT", "DTSTART:20270106").replace("END:VCALENDAR", "")));
    assertEquals(
        "line 3: CALSCALE \"JULIAN\" is not supported; the calendar scale must be GREGORIAN",
        refusal(file("CALSCALE:JULIAN", DAY)));
  }
}
