package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Acts as a worker of one queue through the HTTP API, and asserts that each request succeeds.
///
/// @param resumable whether its polls accept steps. Otherwise they are those of release 1.1
record RestWorker(ApiClient api, String queue, boolean resumable) {
  /// Creates a job in the queue. `fields` are JSON members, including a schedule.
  void create(String id, String handler, String fields) throws Exception {
    post(
        "/jobs",
        "{\"id\":\"%s\",\"queue\":\"%s\",\"handler\":\"%s\",%s}"
            .formatted(id, queue, handler, fields));
  }

  /// Waits for a lease.
  Map<String, @Nullable Object> lease(String handler) throws Exception {
    return Await.LONG
        .untilValue(handler + " is leased in " + queue, () -> poll(handler, 5), it -> !it.isEmpty())
        .getFirst();
  }

  /// Waits for a lease, and returns its token.
  String take(String handler) throws Exception {
    return String.valueOf(lease(handler).get("token"));
  }

  /// Completes the next execution of a handler, and returns its lease.
  Map<String, @Nullable Object> complete(String handler, int result) throws Exception {
    Map<String, @Nullable Object> lease = lease(handler);
    report(String.valueOf(lease.get("token")), "complete", "{\"result\":" + result + "}");
    return lease;
  }

  void assertNoWork(String handler) throws Exception {
    assertEquals(List.of(), poll(handler, 0));
  }

  Map<String, @Nullable Object> report(String token, String action, String body) throws Exception {
    return post("/leases/" + token + "/" + action, body);
  }

  Map<String, @Nullable Object> post(String path, String body) throws Exception {
    Response response = api.post(path, body);
    assertTrue(response.isOk(), () -> path + " " + body + ": " + response);
    return response.json();
  }

  /// Returns one field of each element of the array `name`.
  static List<@Nullable Object> each(
      Map<String, @Nullable Object> json, String name, String field) {
    List<@Nullable Object> values = new ArrayList<>();
    Json.objects(json, name).forEach(element -> values.add(element.get(field)));
    return values;
  }

  private List<Map<String, @Nullable Object>> poll(String handler, int waitSeconds)
      throws Exception {
    String body =
        "{\"handlers\":[\"%s\"],\"wait\":\"%ds\"%s}"
            .formatted(handler, waitSeconds, resumable ? ",\"resumable\":true" : "");
    return Json.objects(post("/queues/" + queue + "/leases", body), "leases");
  }
}
