package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.checker.ManualTable;
import io.scheduleddb.web.RestServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that the server accepts input that people and programs commonly write. Each row has the
/// fields of a job, submitted at the start of June 1, 2026, and a fragment of the expected
/// response.
class OrdinaryInputTest {
  @TempDir static Path directory;
  private static RestServer rest;
  private static HttpClient client;

  @BeforeAll
  static void start() {
    rest = LoglessServer.start(directory, SimulateTest.FROZEN_CLOCK);
    client = HttpClient.newHttpClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    rest.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        // nulls and defaults
        "\"delay\":\"1h\",\"queue\":null,\"retry\":{\"max_attempts\":null},\"labels\":null,\"time_zone\":null"
            + " | \"next\":[\"2026-06-01T01:00:00.000Z\"]",
        "\"delay\":\"1h\",\"labels\":{\"a\":null,\"b\":\"1\"},\"webhook_headers\":{\"X\":null}"
            + " | \"labels\":{\"b\":\"1\"}",
        "\"delay\":\"1h\",\"webhook_method\":\"GET\",\"payload\":null"
            + " | \"next\":[\"2026-06-01T01:00:00.000Z\"]",
        "\"delay\":\"1h\",\"time_zone\":\"UTC\",\"cron_dialect\":\"unix\",\"dst_gap\":\"run_after\""
            + " | \"next\":[\"2026-06-01T01:00:00.000Z\"]",
        "\"delay\":\"1h\",\"overlap_policy\":\"skip\",\"max_occurrences\":1,\"exclude\":{},\"exclude_calendars\":[]"
            + " | \"next\":[\"2026-06-01T01:00:00.000Z\"]",
        "\"delay\":\"1h\",\"start_date\":\"2026-06-01T00:00:00Z\",\"last_date\":\"2026-07-01T00:00:00Z\""
            + " | \"next\":[\"2026-06-01T01:00:00.000Z\"]",
        "\"delay\":\"1h\",\"overlap_policy\":\"allow\"" + " | \"overlap_policy\":\"allow\"",
        "\"interval\":\"15m\",\"time_zone\":\"Europe/Berlin\",\"dst_overlap\":\"once\""
            + " | \"interval\":\"PT15M\"",
        "\"rrule\":\"FREQ=DAILY\",\"cron_dialect\":\"unix\",\"dst_gap\":\"run_after\",\"dst_overlap\":\"once\""
            + " | \"rrule\":\"FREQ=DAILY\"",
        // intervals
        "\"interval\":\"1h\",\"start_date\":\"2027-01-05T16:44:00Z\""
            + " | \"next\":[\"2027-01-05T16:44:00.000Z\"",
        "\"interval\":\"P1D\",\"start_date\":\"2027-01-05T16:44:00Z\""
            + " | \"next\":[\"2027-01-05T16:44:00.000Z\"",
        "\"interval\":\"P0DT1H0M0S\"" + " | \"interval\":\"PT1H\"",
        "\"interval\":\"2 months\"" + " | \"interval\":\"P2M\"",
        "\"interval\":\"1d\",\"time_zone\":\"UTC\"" + " | \"interval\":\"PT24H\"",
        "\"interval\":\"24h\",\"time_zone\":\"Europe/Berlin\"" + " | \"interval\":\"PT24H\"",
        // numbers and words
        "\"interval\":\"1h\",\"max_occurrences\":\"5\",\"priority\":7.0,\"retry\":{\"multiplier\":\"1.5\",\"max_attempts\":3e0}"
            + " | \"max_occurrences\":5,",
        "\"interval\":\"1h\",\"misfire_policy\":\"FIRE_ALL\",\"delivery\":\"AtMostOnce\",\"overlap_policy\":\"Queue\""
            + " | \"misfire_policy\":\"fire_all\",\"overlap_policy\":\"queue\"",
        // cron
        "\"cron_expression\":\"0 0 * * SAT-SUN\""
            + " | \"next\":[\"2026-06-06T00:00:00.000Z\",\"2026-06-07T00:00:00.000Z\",\"2026-06-13",
        "\"cron_expression\":\"@Daily\"" + " | \"next\":[\"2026-06-02T00:00:00.000Z\"",
        "\"cron_expression\":\"@daily\",\"cron_dialect\":\"quartz\""
            + " | \"next\":[\"2026-06-02T00:00:00.000Z\"",
        "\"cron_expression\":\"0 0 9 * * *\",\"cron_dialect\":\"quartz\""
            + " | \"cron_expression\":\"0 0 9 * * ?\"",
        // rules
        "\"rrule\":\"FREQ=DAILY;COUNT=2;\"" + " | \"rrule\":\"FREQ=DAILY;COUNT=2\"",
        "\"rrule\":\"DTSTART:20270101T090000Z\\nRRULE:FREQ=DAILY;COUNT=2\""
            + " | \"next\":[\"2027-01-01T09:00:00.000Z\",\"2027-01-02T09:00:00.000Z\"]",
        "\"rrule\":\"DTSTART;TZID=Europe/Berlin:20270101T090000\\r\\nRRULE:FREQ=DAILY;COUNT=2\\r\\n\""
            + " | \"next\":[\"2027-01-01T08:00:00.000Z\",\"2027-01-02T08:00:00.000Z\"]",
        "\"rrule\":\"DTSTART:20270101T090000\\nRRULE:FREQ=DAILY;COUNT=2\",\"time_zone\":\"Europe/Berlin\""
            + " | \"next\":[\"2027-01-01T08:00:00.000Z\",\"2027-01-02T08:00:00.000Z\"]",
        // zones
        "\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"EST\""
            + " | \"next\":[\"2026-06-01T14:00:00.000Z\"",
        "\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"europe/berlin\""
            + " | \"time_zone\":\"Europe/Berlin\"",
        // local times
        "\"interval\":\"1h\",\"exclude\":{\"dates\":[\"2027/05/13\",\"2027-05-14T00:00:00\"],\"weekdays\":[\"Sunday\"],\"hours\":[{\"from\":\"8:00\",\"to\":\"9:30\"}]}"
            + " | \"dates\":[\"2027-05-13\",\"2027-05-14\"],\"weekdays\":[\"sunday\"],\"hours\":[{\"from\":\"08:00\",\"to\":\"09:30\"}]",
        "\"interval\":\"1h\",\"exclude\":{\"periods\":[{\"from\":\"2027-05-13 08:00:00\",\"to\":\"2027-05-14 08:00:00\"}]}"
            + " | {\"from\":\"2027-05-13T08:00\",\"to\":\"2027-05-14T08:00\"}",
        "\"timestamp\":\"2026-12-20T10:00\",\"time_zone\":\"Europe/Berlin\""
            + " | \"next\":[\"2026-12-20T09:00:00.000Z\"]",
        "\"timestamp\":[2026,12,20,10,0],\"time_zone\":\"Europe/Berlin\""
            + " | \"next\":[\"2026-12-20T09:00:00.000Z\"]",
        "\"cron_expression\":\"0 9 * * *\",\"time_zone\":\"Europe/Berlin\",\"start_date\":\"2026-07-01\",\"last_date\":\"2026-07-02\""
            + " | \"next\":[\"2026-07-01T07:00:00.000Z\",\"2026-07-02T07:00:00.000Z\"]",
      })
  void isInterpretedAsIntended(String fields, String expected) throws Exception {
    String job = "{" + fields + ",\"webhook_url\":\"http://h/\"}";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rest.port() + "/jobs?dry_run=true"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(job))
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
    assertTrue(response.body().contains(expected), response.body());
  }

  @Test
  void matchesTheTableInTheManual() throws Exception {
    List<List<String>> rows =
        ManualTable.rows(
            Path.of("src/test/resources/request-cases.md"), "Times, durations and zones");
    assertEquals(10, rows.size());
    for (List<String> row : rows) {
      isInterpretedAsIntended(row.get(0), row.get(1));
    }
  }
}
