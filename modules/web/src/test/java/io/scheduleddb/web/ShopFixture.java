package io.scheduleddb.web;

import io.scheduleddb.testkit.cluster.Json;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// A server with worker jobs, for which the test acts as the worker.
record ShopFixture(KeyedClient admin) implements AutoCloseable {
  static final String ONE_ATTEMPT = ",'retry':{'max_attempts':1}";

  ShopFixture() {
    this(KeyedClient.administrator());
  }

  /// Creates a job in the queue `shop` that is due now.
  void enqueue(String id, String handler, String more) {
    admin.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'%s','delay':'0s','queue':'shop','handler':'%s'%s}".formatted(id, handler, more));
  }

  /// Returns the tokens of at most one lease.
  List<String> poll(String handler) {
    String body =
        admin
            .expect(
                200,
                "POST",
                "/queues/shop/leases",
                "{'worker':'w','wait':'0s','resumable':true,'handlers':['" + handler + "']}")
            .body();
    return Json.objects(Json.object(body), "leases").stream()
        .map(lease -> Json.text(lease, "token"))
        .toList();
  }

  void complete(String token) {
    admin.expect(200, "POST", "/leases/" + token + "/complete", "{}");
  }

  void fail(String handler, String error) {
    admin.expect(
        200, "POST", "/leases/" + poll(handler).getFirst() + "/fail", "{'error':'" + error + "'}");
  }

  void pass(int seconds) {
    admin.server().scheduler.advance(Duration.ofSeconds(seconds));
  }

  /// Returns one field of each item in a list, separated by commas.
  static String column(KeyedClient client, String path, String list, String field) {
    return Json.objects(Json.object(client.expect(200, "GET", path, "").body()), list).stream()
        .map(item -> String.valueOf(item.get(field)))
        .collect(Collectors.joining(","));
  }

  @Override
  public void close() {
    admin.close();
  }
}
