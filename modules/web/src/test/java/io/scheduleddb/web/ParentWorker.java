package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Acts as the resumable handlers of the queue `q`, on top of an [HttpWorker].
record ParentWorker(HttpWorker http) implements AutoCloseable {
  ParentWorker() {
    this(new HttpWorker(KeyedClient.administrator()));
  }

  /// Leases what can start within a second.
  List<JsonObject> poll() {
    http.advance(1);
    return http.poll(",'resumable':true,'max':100");
  }

  /// Returns the payloads of the jobs that can start within a second.
  String payloads() {
    return poll().stream()
        .map(lease -> HttpWorker.at(lease, "/data"))
        .collect(Collectors.joining(" "));
  }

  JsonObject take() {
    List<JsonObject> leases = poll();
    assertEquals(1, leases.size(), leases::toString);
    return leases.getFirst();
  }

  /// Takes the only job that can start, which must have this text as its payload.
  JsonObject take(String payload) {
    JsonObject lease = take();
    assertEquals(payload, lease.getString("data"));
    return lease;
  }

  /// Creates a job whose ID is also its payload.
  void create(String id, String fields) {
    http.create(id, ",'payload':'" + id + "'" + fields);
  }

  JsonObject start(String id, String fields) {
    create(id, fields);
    return take(id);
  }

  /// Adds children to the group `g`, with their keys as payloads, and returns their IDs.
  List<String> children(JsonObject parent, String fields, String... keys) {
    String body =
        Stream.of(keys)
            .map(key -> "{'key':'%s','payload':'%s'%s}".formatted(key, key, fields))
            .collect(Collectors.joining(",", "{'name':'g','jobs':[", "]}"));
    return http
        .report(200, parent, "children", body)
        .getJsonArray("jobs")
        .getValuesAs(JsonObject.class)
        .stream()
        .map(child -> child.getString("id"))
        .toList();
  }

  void awaitChildren(JsonObject lease) {
    http.report(200, lease, "suspend", "{'children':'g'}");
  }

  void sleep(JsonObject lease, String delay) {
    http.report(200, lease, "suspend", "{'name':'sleep %s','delay':'%s'}".formatted(delay, delay));
  }

  void complete(JsonObject lease) {
    http.report(200, lease, "complete", "");
  }

  void fail(JsonObject lease) {
    http.report(200, lease, "fail", "{'final':true}");
  }

  void post(String path, String body) {
    http.send(200, "POST", path, body);
  }

  /// Sends a request, and returns its warning or an empty string.
  String warning(int status, String path) {
    return http.client()
        .expect(status, "POST", path, "")
        .headers()
        .firstValue("Warning")
        .orElse("");
  }

  String status(String id) {
    return http.get("/jobs/" + id).getString("status");
  }

  String explain(String id) {
    String due = http.get("/jobs/" + id).getString("timestamp");
    return http.get("/jobs/" + id + "/explain?at=" + due).toString();
  }

  @Override
  public void close() {
    http.client().close();
  }
}
