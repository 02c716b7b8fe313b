package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// A server for tests of job health, whose clock starts at 04:00. Bodies use `'` for `"`.
abstract class HealthFixture {
  static final String ALARMS = "https://alarms.example.com/";
  static final String RULE = ",'on_failure':{'url':'" + ALARMS + "'}";

  /// Both are first due an hour after the start.
  static final String NIGHTLY = "'cron_expression':'0 5 * * *'";

  static final String HOURLY = "'interval':'PT1H','anchor':'2026-01-02T05:00:00Z'";
  static final String WORKER = ",'queue':'q','handler':'h'";
  static final String WEBHOOK = ",'webhook_url':'https://example.com/'";

  final ParentWorker worker = new ParentWorker();
  final HttpWorker http = worker.http();
  final InProcessScheduler scheduler = http.client().server().scheduler;

  @BeforeEach
  void start() {
    scheduler.advance(Duration.between(scheduler.now(), Instant.parse("2026-01-02T04:00:01Z")));
  }

  @AfterEach
  void close() {
    worker.close();
  }

  static String rule(String fields) {
    return ",'on_failure':{'url':'" + ALARMS + "'," + fields + "}";
  }

  void create(String id, String fields) {
    http.send(201, "POST", "/jobs", "{'id':'" + id + "'," + fields + "}");
  }

  void respond(String job, int status) {
    scheduler.receiver.respondTo(job, status, null);
  }

  void minutes(int count) {
    scheduler.advance(Duration.ofMinutes(count));
  }

  void hours(int count) {
    minutes(count * 60);
  }

  void completeOne() {
    worker.complete(http.poll(",'max':1").getFirst());
  }

  /// Completes everything that a worker can take.
  void work() {
    for (var leases = worker.poll(); !leases.isEmpty(); leases = worker.poll()) {
      leases.forEach(worker::complete);
    }
  }

  /// Returns why a job is unhealthy, or `healthy`.
  String health(String id) {
    JsonObject health = http.get("/jobs/" + id).getJsonObject("health");
    return health.getString("reason", health.getString("status"));
  }

  /// Returns the bodies of the notifications that have been accepted since the last call.
  List<JsonObject> received() {
    http.advance(1);
    List<JsonObject> bodies =
        scheduler.receiver.accepted.stream()
            .filter(call -> call.job().isNotification())
            .map(call -> parse(String.valueOf(call.target().payload())))
            .toList();
    scheduler.receiver.accepted.clear();
    return bodies;
  }

  private static JsonObject parse(String body) {
    try (JsonReader reader = Json.createReader(new StringReader(body))) {
      return body.startsWith("[") ? reader.readArray().getJsonObject(0) : reader.readObject();
    }
  }

  /// Asserts what has been received, such as `failed a` or PagerDuty's `resolve`, and returns it.
  List<JsonObject> expect(String... events) {
    List<JsonObject> bodies = received();
    assertEquals(
        List.of(events),
        bodies.stream()
            .map(body ->
                (body.getString("event", body.getString("event_action", "alert"))
                        + " "
                        + body.getString("job_id", ""))
                    .strip())
            .toList(),
        bodies::toString);
    return bodies;
  }
}
