package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QueueEndpointsTest {
  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> put(String name, String body) {
    return server.send(
        server
            .request("/queues/" + name)
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(body)));
  }

  private int delete(String name) {
    return server.send(server.request("/queues/" + name).DELETE()).statusCode();
  }

  @Test
  void setsShowsAndForgetsTheLimitsOfAQueue() {
    var created =
        put(
            "mail",
            "{\"rate\":{\"starts\":100,\"per\":\"1m\"},\"concurrency\":10,\"paused\":true}");
    assertEquals(201, created.statusCode());
    assertEquals("/queues/mail", created.headers().firstValue("Location").orElse(""));
    String settings =
        "{\"name\":\"mail\",\"rate\":{\"starts\":100,\"per\":\"PT1M\"},\"concurrency\":10,"
            + "\"key_concurrency\":1,\"paused\":true";
    assertEquals(settings + "}", created.body());
    assertEquals(settings + ",\"waiting\":0,\"in_flight\":0}", server.get("/queues/mail").body());
    assertEquals(200, put("mail", "{}").statusCode());
    assertEquals(204, delete("mail"));
    assertEquals(404, delete("mail"));
  }

  @Test
  void showsWaitingExecutionsAndCallsInFlight() {
    server.fillQueue("mail");
    assertEquals(
        "{\"name\":\"mail\",\"concurrency\":2,\"key_concurrency\":1,\"paused\":false,\"waiting\":3,"
            + "\"waiting_since\":\"2026-01-02T03:04:06.006Z\",\"in_flight\":2}",
        server.get("/queues/mail").body());
  }

  @Test
  void omitsCountsThatAreNotTracked() {
    server.create("{\"delay\":\"1h\",\"queue\":\"new\"}");
    assertEquals(
        "{\"name\":\"new\",\"key_concurrency\":1,\"paused\":false,\"waiting\":0}",
        server.get("/queues/new").body());
  }

  @Test
  void acceptsItsResponseAsARequest() {
    String shown =
        "{\"name\":\"mail\",\"concurrency\":10,\"key_concurrency\":1,\"paused\":false,\"reason\":\"x\","
            + "\"waiting\":3,\"waiting_since\":\"2026-01-02T03:02:35.006Z\","
            + "\"held_until\":\"2026-01-02T03:05:00.000Z\",\"in_flight\":2}";
    var response = put("mail", shown);
    assertEquals(201, response.statusCode(), response.body());
  }

  @Test
  void pausesForAReasonAndResumes() {
    String paused = server.post("/queues/mail/pause", "{\"reason\":\"receiver is down\"}").body();
    assertTrue(paused.contains("\"paused\":true,\"reason\":\"receiver is down\""), paused);
    String resumed = server.post("/queues/mail/resume", "{}").body();
    assertTrue(resumed.endsWith("\"paused\":false}"), resumed);
  }

  @Test
  void listsQueuesPageByPage() {
    put("a", "{}");
    put("b", "{}");
    put("c", "{}");
    String first = server.get("/queues?limit=2").body();
    assertTrue(first.contains("\"a\"") && first.contains("\"b\""), first);
    String cursor = first.replaceAll(".*\"next_cursor\":\"([^\"]+)\".*", "$1");
    String second = server.get("/queues?limit=2&cursor=" + cursor).body();
    assertTrue(second.startsWith("{\"queues\":[{\"name\":\"c\""), second);
    assertTrue(!second.contains("next_cursor"), second);
    assertEquals(400, server.get("/queues?cursor=%C3%A4").statusCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"concurrency":0}                     | /concurrency     | from 1 to 1000
          {"key_concurrency":1001}              | /key_concurrency | from 1 to 1000
          {"rate":{"starts":5}}                 | /rate            | must have starts and per
          {"rate":{"starts":0,"per":"1m"}}      | /rate/starts     | from 1 to 1000000
          {"rate":{"starts":5,"per":"10ms"}}    | /rate/per        | PT1S
          {"rate":7}                            | /rate            | an object
          {"paused":"yes"}                      | /paused          | true or false
          {"limit":7}                           | /limit           | not a known field
          """)
  void refusesABadFieldByItsPointer(String body, String pointer, String detail) {
    var response = put("mail", body);
    assertEquals(400, response.statusCode(), response.body());
    assertTrue(response.body().contains("{\"pointer\":\"" + pointer + "\""), response.body());
    assertTrue(response.body().contains(detail), response.body());
  }

  @Test
  void returns404ForAnInvalidName() {
    assertEquals(404, server.get("/queues/a%20b").statusCode());
    assertEquals(404, put("a%2Fb", "{}").statusCode());
  }

  @Test
  void showsTheOrder() {
    String shown =
        "{'name':'q','rate':{'starts':1,'per':'PT1S','burst':5},'key_concurrency':0,'key_rate':{'starts':2,'per':'PT1M'},"
                .replace('\'', '"')
            + "'order':'fair','strict_priority':true,'keep_completed':'PT1H','paused':false}"
                .replace('\'', '"');
    var response = put("q", shown);
    assertEquals(shown, response.body());
    assertEquals(List.of(), response.headers().allValues("Warning"));
    assertTrue(server.get("/queues/q").body().startsWith(shown.substring(0, shown.length() - 1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"order":"newest"}                               | /order
          {"order":"oldest","key_concurrency":0}           | /key_concurrency
          {"key_rate":{"burst":2}}                         | /key_rate
          {"rate":{"starts":1,"per":"1s","burst":0}}       | /rate/burst
          {"keep_completed":"59s"}                         | /keep_completed
          {"keep_completed":"400d"}                        | /keep_completed
          """)
  void rejectsAnInvalidOrderOrLimit(String body, String field) {
    var response = put("q", body);
    assertEquals(400, response.statusCode());
    assertTrue(response.body().contains(field + "\""), response.body());
  }
}
