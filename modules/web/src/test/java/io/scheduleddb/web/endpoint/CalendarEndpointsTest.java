package io.scheduleddb.web.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.http.Cursor;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CalendarEndpointsTest {
  private static final String JSON = "application/json";
  private static final String ICS = "text/calendar";

  private RunningServer server;

  @BeforeAll
  void start() {
    server = RunningServer.serving();
  }

  @AfterAll
  void stop() {
    server.close();
  }

  private static String content(HttpResponse<String> reply) {
    String body = reply.body();
    return body.substring(0, Math.max(0, body.indexOf(",\"created_at\"")));
  }

  @Test
  void returnsACalendarThatCanBeSentBack() {
    String all =
        "{\"description\":\"d\",\"time_zone\":\"Europe/Berlin\",\"dates\":[\"2026-12-24\"],"
            + "\"yearly\":[\"02-29\",\"12-25\"],\"weekdays\":[\"saturday\",\"sunday\"],"
            + "\"hours\":[{\"from\":\"22:00\",\"to\":\"06:00\"}],"
            + "\"periods\":[{\"from\":\"2026-07-27\",\"to\":\"2026-08-14\"},"
            + "{\"from\":\"2026-06-01T08:00\",\"to\":\"2026-06-01\"},"
            + "{\"from\":\"2026-06-01T08:00:00.000Z\",\"to\":\"2026-06-02T08:00:00.000Z\"}],"
            + "\"rules\":[{\"rrule\":\"FREQ=MONTHLY\",\"start\":\"2026-01-31T12:00\","
            + "\"duration\":\"PT1H\",\"time_zone\":\"UTC\",\"except\":[\"2026-03-31T12:00\"]}]}";
    HttpResponse<String> created = server.put("/calendars/all", JSON, all);
    assertEquals(201, created.statusCode());
    assertEquals("/calendars/all", created.headers().firstValue("Location").orElse(""));
    assertEquals("{\"name\":\"all\"," + all.substring(1, all.length() - 1), content(created));
    assertEquals(200, server.put("/calendars/all", JSON, all).statusCode());
    assertEquals(created.body(), server.get("/calendars/all").body());
    String holidays = "{\"time_zone\":\"job\",\"dates\":[\"2026-12-25\"]";
    assertEquals(
        holidays.replace("{", "{\"name\":\"each\","),
        content(server.put("/calendars/each", JSON, holidays + "}")));
  }

  @Test
  void namesWhatIsWrongWithEachField() {
    HttpResponse<String> refused =
        server.put(
            "/calendars/bad",
            JSON,
            "{\"dates\":[\"2026-12-25\",\"2026-02-30\"],\"weekdays\":[\"sun\"],\"hours\":[{\"from\":"
                + "\"25:00\",\"to\":\"06:00\"}],\"periods\":[{\"from\":\"2026-01-01\"}],\"x\":1}");
    assertEquals(400, refused.statusCode());
    for (String pointer : List.of("/dates/1", "/weekdays/0", "/hours/0/from", "/periods/0", "/x")) {
      assertTrue(refused.body().contains("\"" + pointer + "\""), pointer + refused.body());
    }
    assertEquals(404, server.get("/calendars/bad").statusCode());
    assertEquals(404, server.put("/calendars/b%20d", JSON, "{}").statusCode());
    HttpResponse<String> untyped = server.put("/calendars/bad", "text/plain", "BEGIN:VCALENDAR");
    assertEquals(415, untyped.statusCode());
    assertTrue(untyped.body().contains("text/calendar"), untyped.body());
  }

  @Test
  void listsPageByPage() {
    for (String name : List.of("l1", "l2", "l3")) {
      assertEquals(201, server.put("/calendars/" + name, JSON, "{}").statusCode());
    }
    HttpResponse<String> first = server.get("/calendars?limit=1&cursor=" + Cursor.of("l1"));
    assertTrue(first.body().contains("\"l2\"") && !first.body().contains("\"l3\""));
    assertTrue(first.body().contains("\"next_cursor\":\"" + Cursor.of("l2") + "\""));
    String link = first.headers().firstValue("Link").orElse("");
    String next = link.substring(1, link.indexOf('>'));
    assertTrue(server.get(next).body().contains("\"l3\""), next);
    assertEquals(204, server.send(server.request("/calendars/l3").DELETE()).statusCode());
    assertEquals(404, server.get("/calendars/l3").statusCode());
  }

  private static String file(String... lines) {
    return "BEGIN:VCALENDAR\r\nX-WR-CALNAME:Schule\\, Hof\r\n"
        + String.join("\r\n", lines)
        + "\r\nEND:VCALENDAR\r\n";
  }

  private static String event(String... lines) {
    return "BEGIN:VEVENT\r\n" + String.join("\r\n", lines) + "\r\nEND:VEVENT";
  }

  @Test
  void readsTheEventsOfAnIcalendarFile() {
    String file =
        file(
            "BEGIN:VTIMEZONE\r\nTZID:Europe/Berlin\r\nEND:VTIMEZONE",
            event("DTSTART;VALUE=DATE:20261225", "SUMMARY:Weih", " nachten; DTSTART:1"),
            event("DTSTART;VALUE=DATE:20260727", "DTEND;VALUE=DATE:20260815"),
            event("DTSTART;TZID=\"Europe/Berlin\":20260601T080000", "DURATION:PT90M"),
            event("DTSTART:20260601T080000Z", "DTEND:20260601T090000Z"),
            event("DTSTART:20260602T080000", "STATUS:CANCELLED", "DURATION:P1D"),
            event(
                "DTSTART;TZID=Europe/Madrid:20260105T100000",
                "DTEND;TZID=Europe/Madrid:20260105T110000",
                "RRULE:FREQ=WEEKLY",
                "EXDATE;TZID=Europe/Madrid:20260112T100000,20260119T100000",
                "RDATE:20260106T090000Z",
                "BEGIN:VALARM\r\nDURATION:PT1M\r\nEND:VALARM"));
    HttpResponse<String> created =
        server.put("/calendars/ics?time_zone=Europe/Berlin", ICS + "; charset=utf-8", file);
    assertEquals(
        "{\"name\":\"ics\",\"description\":\"Schule, Hof\",\"time_zone\":\"Europe/Berlin\","
            + "\"dates\":[\"2026-12-25\"],"
            + "\"periods\":[{\"from\":\"2026-07-27\",\"to\":\"2026-08-14\"},"
            + "{\"from\":\"2026-06-01T08:00\",\"to\":\"2026-06-01T09:30\"},"
            + "{\"from\":\"2026-06-01T08:00:00.000Z\",\"to\":\"2026-06-01T09:00:00.000Z\"},"
            + "{\"from\":\"2026-01-06T09:00:00.000Z\",\"to\":\"2026-01-06T10:00:00.000Z\"}],"
            + "\"rules\":[{\"rrule\":\"FREQ=WEEKLY\",\"start\":\"2026-01-05T10:00\","
            + "\"duration\":\"PT1H\",\"time_zone\":\"Europe/Madrid\","
            + "\"except\":[\"2026-01-12T10:00\",\"2026-01-19T10:00\"]}]}",
        content(created) + "}",
        created.body());
  }

  private void assertRefused(String file, String why) {
    HttpResponse<String> refused = server.put("/calendars/refused", ICS, file);
    assertEquals(400, refused.statusCode());
    assertTrue(refused.body().contains(why), refused.body());
  }

  @Test
  void acceptsAnyContentTypeParameters() {
    byte[] latin = file(event("DTSTART:20261225")).replace("Hof", "Höfe").getBytes(ISO_8859_1);
    for (String type :
        List.of(
            "text/calendar;charset=iso-8859-1",
            "Text/Calendar; method=PUBLISH; charset=\"ISO-8859-1\"; component=vevent",
            "text/calendar;")) {
      HttpResponse<String> stored =
          server.send(
              server
                  .request("/calendars/typed")
                  .header("Content-Type", type)
                  .PUT(BodyPublishers.ofByteArray(latin)));
      assertEquals(
          "{\"name\":\"typed\",\"description\":\"Schule, Höfe\",\"time_zone\":\"job\","
              + "\"dates\":[\"2026-12-25\"]",
          content(stored),
          stored.body());
    }
    String file = file(event("DTSTART:20261225"));
    assertEquals(415, server.put("/calendars/typed", ICS + ";charset=x", file).statusCode());
    assertEquals(400, server.put("/calendars/typed", ICS, "").statusCode());
  }

  @Test
  void rejectsAnInvalidFileWithTheLineNumber() {
    assertRefused("{}", "line 1: ");
    assertRefused(file(event("DTSTART:2026")), "line 4: DTSTART ");
    HttpResponse<String> refused =
        server.put("/calendars/refused?time_zone=Mars", ICS, file(event("DTSTART:20261225")));
    assertTrue(refused.body().contains("\"?time_zone\""), refused.body());
  }

  @Test
  void namesTheLineOfARuleThatTheSchedulerRefuses() {
    server.spy.fail("put", new ProblemException(Problem.field("/rules/1/rrule", "is too much")));
    try {
      assertRefused(
          file(
              event("DTSTART:20260101", "RRULE:FREQ=DAILY"),
              event("DTSTART:20260101", "RRULE:FREQ=WEEKLY")),
          "line 9: RRULE \\\"FREQ=WEEKLY\\\" is too much");
    } finally {
      server.spy.restore("put");
    }
  }
}
