package io.scheduleddb.web;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Acts as a user and as a worker of the queue `q`. JSON is written with single quotes.
record HttpWorker(KeyedClient client) {
  JsonObject send(int status, String method, String path, String body) {
    String text = client.expect(status, method, path, body).body();
    try (JsonReader reader = Json.createReader(new StringReader(text.isEmpty() ? "{}" : text))) {
      return reader.readObject();
    }
  }

  JsonObject get(String path) {
    return send(200, "GET", path, "");
  }

  void create(String id, String more) {
    send(
        201,
        "POST",
        "/jobs",
        "{'id':'%s','delay':'0s','queue':'q','handler':'h'%s}".formatted(id, more));
    advance(1);
  }

  void advance(long seconds) {
    client.server().scheduler.advance(Duration.ofSeconds(seconds));
  }

  List<JsonObject> poll(String more) {
    return send(
            200,
            "POST",
            "/queues/q/leases",
            "{'worker':'w 1','handlers':['h'],'wait':'0s'" + more + "}")
        .getJsonArray("leases")
        .getValuesAs(JsonObject.class);
  }

  JsonObject take() {
    return poll("").getFirst();
  }

  /// Takes the next lease as a worker that supports steps.
  JsonObject resume() {
    return poll(",'resumable':true").getFirst();
  }

  boolean isIdle() {
    return poll(",'resumable':true").isEmpty();
  }

  /// Returns each step as its name, use and order, such as `poll#2=3`.
  static String orders(JsonObject json) {
    return json.getJsonArray("steps").getValuesAs(JsonObject.class).stream()
        .map(step ->
            step.getString("name")
                + (step.containsKey("use") ? "#" + step.getInt("use") : "")
                + "="
                + at(step, "/order"))
        .collect(Collectors.joining(" "));
  }

  JsonObject report(int status, JsonObject lease, String action, String body) {
    return send(status, "POST", "/leases/" + lease.getString("token") + "/" + action, body);
  }

  JsonObject execution(JsonObject lease) {
    return get(path(lease));
  }

  static String path(JsonObject lease) {
    return "/jobs/" + lease.getString("job_id") + "/executions/" + lease.getString("scheduled_at");
  }

  /// Returns the values at the JSON pointers, separated by spaces, with `-` for a missing one.
  static String at(JsonObject json, String... pointers) {
    return Stream.of(pointers)
        .map(Json::createPointer)
        .map(pointer ->
            pointer.containsValue(json)
                ? pointer.getValue(json).toString().replace('"', '\'')
                : "-")
        .collect(Collectors.joining(" "));
  }
}
