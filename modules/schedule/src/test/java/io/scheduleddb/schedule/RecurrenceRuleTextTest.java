package io.scheduleddb.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.schedule.recurrence.RecurrenceRuleParser;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests rules in the formats of rrule.js, python-dateutil and calendar applications.
class RecurrenceRuleTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "FREQ=DAILY | | false |",
        "DTSTART:20270101T090000Z~RRULE:FREQ=DAILY | 2027-01-01T09:00 | true |",
        "dtstart:20270101T090000z~rrule:freq=daily | 2027-01-01T09:00 | true |",
        "RRULE:FREQ=DAILY~DTSTART:20270101T090000 | 2027-01-01T09:00 | false |",
        "DTSTART:20270101T090000Z RRULE:FREQ=DAILY; | 2027-01-01T09:00 | true |",
        "DTSTART;VALUE=DATE:20270101~RRULE:FREQ=DAILY | 2027-01-01T00:00 | false |",
        "DTSTART;TZID=Europe/Berlin:20270101T090000~RRULE:FREQ=DAILY | 2027-01-01T09:00 | false | Europe/Berlin",
        "FREQ=DAILY;DTSTART=20270101T090000Z;INTERVAL=1 | 2027-01-01T09:00 | true |",
        "DTSTART:20270101T090000Z~RRULE:FREQ=~ DAILY | 2027-01-01T09:00 | true |",
      })
  void separatesTheStartFromTheRule(
      String text, @Nullable LocalDateTime start, boolean utc, @Nullable String zone) {
    for (String end : new String[] {"\n", "\r\n"}) {
      RecurrenceRuleText read = RecurrenceRuleText.read(text.replace("~", end));
      assertEquals("FREQ=DAILY", RecurrenceRuleParser.parse(read.rule()).text());
      assertEquals(new RecurrenceRuleText(read.rule(), start, utc, zone), read);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RRULE:FREQ=DAILY\nEXDATE:20270101T090000Z",
        "DTSTART:20270230T090000Z\nRRULE:FREQ=DAILY",
        "DTSTART:tomorrow\nRRULE:FREQ=DAILY"
      })
  void rejectsUnsupportedContent(String text) {
    assertThrows(IllegalArgumentException.class, () -> RecurrenceRuleText.read(text));
  }
}
