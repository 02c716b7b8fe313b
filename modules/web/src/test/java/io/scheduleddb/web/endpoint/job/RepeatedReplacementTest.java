package io.scheduleddb.web.endpoint.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.RunningServer;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `Idempotency-Key` on `PUT` and `PATCH /jobs/{id}`.
@Tag("extended")
final class RepeatedReplacementTest {
  private static final String SOON = "{\"delay\":\"1s\",\"webhook_url\":\"http://h/x\"}";
  private static final String LATER = "{\"delay\":\"1h\",\"webhook_url\":\"http://h/later\"}";

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    assertEquals(201, server.put("/jobs/a", "application/json", LATER).statusCode());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpRequest.Builder request(String method, String path, String key, String body) {
    return server
        .request(path)
        .header("Content-Type", "application/json")
        .header("Idempotency-Key", key)
        .method(method, BodyPublishers.ofString(body));
  }

  private HttpResponse<String> send(String method, String path, String key, String body) {
    return server.send(request(method, path, key, body));
  }

  private int putNamespace(String body) {
    return server
        .send(
            request("PUT", "/namespaces/shop", "unused", body)
                .header("Authorization", "Bearer " + RunningServer.TOKEN))
        .statusCode();
  }

  private int callsAfterAMinute() {
    server.scheduler.advance(Duration.ofMinutes(1));
    return server.scheduler.receiver.calls.size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "PATCH"})
  void aRetryAfterTheJobHasRunDoesNotRunItAgain(String method) {
    assertEquals(200, send(method, "/jobs/a", "k", SOON).statusCode());
    assertEquals(1, callsAfterAMinute());
    HttpResponse<String> repeated = send(method, "/jobs/a", "k", SOON);
    assertEquals(200, repeated.statusCode());
    assertTrue(repeated.body().contains("\"status\":\"completed\""), repeated.body());
    assertEquals(1, callsAfterAMinute());
    assertEquals(200, send(method, "/jobs/a", "another", SOON).statusCode());
    assertEquals(2, callsAfterAMinute());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "PATCH"})
  void aLateRetryDoesNotUndoALaterChange(String method) {
    send(method, "/jobs/a", "first", SOON);
    String current = send(method, "/jobs/a", "second", LATER).body();
    assertEquals(current, send(method, "/jobs/a", "first", SOON).body());
    assertEquals(0, callsAfterAMinute());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "PATCH"})
  void aRetryIsNotRejectedBecauseOfItsOwnChange(String method) {
    HttpRequest.Builder conditional =
        request(method, "/jobs/a", "k", SOON).header("If-Match", "\"1\"");
    String changed = server.send(conditional).body();
    assertEquals(changed, server.send(conditional).body());
    assertEquals(412, server.send(conditional.setHeader("Idempotency-Key", "other")).statusCode());
  }

  @Test
  void aRetriedCreationIsNotRejectedBecauseItsJobExists() {
    HttpRequest.Builder creation =
        request("PUT", "/jobs/b", "k", SOON).header("If-None-Match", "*");
    assertEquals(201, server.send(creation).statusCode());
    assertEquals(200, server.send(creation).statusCode());
  }

  @Test
  void aRetryDoesNotRecreateADeletedJob() {
    send("PUT", "/jobs/a", "k", SOON);
    server.send(server.request("/jobs/a").DELETE());
    assertEquals(409, send("PUT", "/jobs/a", "k", SOON).statusCode());
    assertEquals(0, callsAfterAMinute());
  }

  @Test
  void aConditionalRetryDoesNotReturnANewJobWithTheSameId() {
    HttpRequest.Builder conditional =
        request("PUT", "/jobs/a", "k", SOON).header("If-Match", "\"1\"");
    assertEquals(200, server.send(conditional).statusCode());
    server.send(server.request("/jobs/a").DELETE());
    send("PUT", "/jobs/a", "recreated", LATER);
    send("PATCH", "/jobs/a", "changed", "{\"name\":\"other\"}");
    assertEquals(412, server.send(conditional).statusCode());
  }

  @Test
  void aRetryNeedsNoRoomInAFullNamespace() {
    String path = "/namespaces/shop/jobs/a";
    String large = LATER.replace("{", "{\"payload\":\"" + "x".repeat(100_000) + "\",");
    assertEquals(201, putNamespace("{}"));
    assertEquals(201, send("PUT", path, "large", large).statusCode());
    send("PUT", path, "small", LATER);
    assertEquals(200, putNamespace("{\"max_bytes\":70000}"));
    assertEquals(429, send("PUT", path, "new", large).statusCode());
    assertEquals(200, send("PUT", path, "large", large).statusCode());
  }

  @Test
  void aKeyCannotBeUsedForAnotherJobBodyOrMethod() {
    send("PUT", "/jobs/a", "k", SOON);
    assertEquals(422, send("PUT", "/jobs/b", "k", SOON).statusCode());
    assertEquals(422, send("PUT", "/jobs/a", "k", LATER).statusCode());
    assertEquals(422, send("PATCH", "/jobs/a", "k", SOON).statusCode());
  }

  @Test
  void patchesThatRemoveDifferentFieldsAreDifferentRequests() {
    assertEquals(200, send("PATCH", "/jobs/a", "k", "{\"labels\":null}").statusCode());
    assertEquals(422, send("PATCH", "/jobs/a", "k", "{\"description\":null}").statusCode());
  }

  @Test
  void neitherARejectedRequestNorADryRunUsesUpItsKey() {
    assertEquals(400, send("PATCH", "/jobs/a", "k", "{\"delay\":").statusCode());
    assertEquals(
        412,
        server
            .send(request("PUT", "/jobs/a", "k", LATER).header("If-Match", "\"7\""))
            .statusCode());
    assertEquals(200, send("PUT", "/jobs/a?dry_run=true", "k", LATER).statusCode());
    assertEquals(200, send("PUT", "/jobs/a", "k", SOON).statusCode());
    assertEquals(1, callsAfterAMinute());
  }
}
