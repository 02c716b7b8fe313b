package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.RequestBody;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A server for tests of dependencies. Bodies use `'` for `"`.
final class GraphFixture implements AutoCloseable {
  static final String HOURLY = "'interval':'PT1H','anchor':'2026-01-02T04:00:00Z'";
  static final String FIRST_RUN = "2026-01-02T04:00:00.000Z";

  final KeyedClient admin = KeyedClient.administrator();
  final InProcessScheduler scheduler = admin.server().scheduler;

  static String job(String id, String fields) {
    return "{'id':'%s','webhook_url':'https://example.com/%s',%s}".formatted(id, id, fields);
  }

  static String after(String... predecessors) {
    return "'after':['" + String.join("','", predecessors) + "']";
  }

  static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  void create(String id, String fields) {
    admin.expect(201, "POST", "/jobs", job(id, fields));
  }

  void createAll(List<String> jobs) {
    admin.expect(201, "POST", "/jobs/batch?atomic=true", "[" + String.join(",", jobs) + "]");
  }

  /// Creates `export` with this schedule, `t1` and `t2` after it, and `report` after those.
  void diamond(String schedule) {
    createAll(
        List.of(
            job("report", after("t1", "t2")),
            job("t2", after("export")),
            job("t1", after("export")),
            job("export", schedule)));
  }

  String get(String path) {
    return admin.expect(200, "GET", path, "").body().replace('"', '\'');
  }

  void post(int status, String path, String body) {
    admin.expect(status, "POST", path, body);
    scheduler.advance(Duration.ofMillis(20));
  }

  void advanceHours(int hours) {
    scheduler.advance(Duration.ofHours(hours));
  }

  /// Returns the IDs of the jobs that were called since the last time, sorted.
  List<String> called() {
    List<String> called =
        scheduler.receiver.calls.stream().map(call -> call.job().value()).sorted().toList();
    scheduler.receiver.calls.clear();
    return called;
  }

  /// Returns the body of a job's last call.
  String body(String id) {
    CallSender.Delivery call =
        scheduler.receiver.calls.stream()
            .filter(each -> each.job().value().equals(id))
            .toList()
            .getLast();
    return new String(RequestBody.of(call, "POST", Instant.EPOCH), StandardCharsets.UTF_8)
        .replace('"', '\'');
  }

  /// Returns the states in a job's graph, as in `a=completed b=waiting`.
  String states(String id) {
    return Pattern.compile("'id':'([^']+)'.*?'state':'(\\w+)'")
        .matcher(get("/jobs/" + id + "/graph"))
        .results()
        .map(match -> match.group(1) + "=" + match.group(2))
        .collect(Collectors.joining(" "));
  }

  @Override
  public void close() {
    admin.close();
  }
}
