package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import jakarta.json.JsonObject;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// `PATCH /queues/{name}` changes only what it names.
final class QueuePatchTest {
  private final KeyedClient admin = KeyedClient.administrator();
  private final HttpWorker http = new HttpWorker(admin);

  @AfterEach
  void stop() {
    admin.close();
  }

  private JsonObject patch(String body) {
    return http.send(200, "PATCH", "/queues/q", body);
  }

  @Test
  void keepsOtherSettingsAndThePause() {
    http.send(
        201, "PUT", "/queues/q", "{'key_concurrency':1,'rate':{'starts':1,'per':'1s','burst':5}}");
    http.send(200, "POST", "/queues/q/pause", "{'reason':'outage'}");
    assertEquals(
        "1 2 5 true 'outage'",
        at(
            patch("{'order':'fair','rate':{'starts':2}}"),
            "/key_concurrency",
            "/rate/starts",
            "/rate/burst",
            "/paused",
            "/reason"));
    assertEquals(
        "0 - 'outage'",
        at(
            patch("{'key_concurrency':null,'rate':null,'paused':true}"),
            "/key_concurrency",
            "/rate",
            "/reason"));
    assertEquals(
        "1 false", at(patch("{'order':'oldest','paused':false}"), "/key_concurrency", "/paused"));
  }

  @Test
  void aQueueWithoutSettingsGetsTheDefaultsOfItsOrder() {
    assertEquals(
        "0", at(http.send(201, "PATCH", "/queues/q", "{'order':'fair'}"), "/key_concurrency"));
  }

  @Test
  void rejectsWhatItWouldIgnore() {
    admin.expect(400, "PATCH", "/queues/q", "{'concurency':null}", "did you mean concurrency?");
    admin.expect(400, "PATCH", "/queues/q", "{'reason':'outage'}", "read-only");
    admin.expect(400, "PATCH", "/queues/q", "{'rate':{'burst':5}}", "must have starts and per");
  }

  @Test
  void concurrentPatchesAllTakeEffect() throws Exception {
    http.send(201, "PUT", "/queues/q", "{}");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 2; i < 12; i++) {
        String concurrency = "{'concurrency':" + i + "}";
        String keys = "{'key_concurrency':" + i + "}";
        Future<JsonObject> other = threads.submit(() -> patch(concurrency));
        patch(keys);
        other.get();
        assertEquals(i + " " + i, at(http.get("/queues/q"), "/concurrency", "/key_concurrency"));
      }
    }
  }

  @Test
  void keepsHiddenCredentialsWithoutRevealingOrRedirectingThem() {
    http.send(
        201,
        "PUT",
        "/queues/q",
        "{'on_failure':{'url':'http://a.test/hidden','headers':{'X':'hidden'}}}");
    KeyedClient writer = admin.issue("'scopes':['write']");
    assertFalse(
        writer.expect(200, "PATCH", "/queues/q", "{'concurrency':1}").body().contains("hidden"));
    writer.expect(
        403,
        "PATCH",
        "/queues/q",
        "{'on_failure':{'url':'http://b.test/'}}",
        "on_failure.headers.X");
    assertEquals("'hidden'", at(http.get("/queues/q"), "/on_failure/headers/X"));
  }
}
