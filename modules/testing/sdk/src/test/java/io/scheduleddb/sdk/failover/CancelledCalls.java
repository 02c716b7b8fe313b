package io.scheduleddb.sdk.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.BulkAction;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.receiver.Receiver;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Webhooks that are due during one fault, and are stopped in several ways as it begins.
final class CancelledCalls {
  private static final int JOBS = 40;
  private static final Duration SPACING = Duration.ofMillis(150);

  /// How long a call that has started may take to arrive.
  private static final Duration TRANSIT = Duration.ofMillis(100);

  private final String name;
  private final Receiver receiver;
  private final Instant start;

  /// When each way of stopping was acknowledged, by the path that its jobs call.
  private final Map<String, Instant> responses = new ConcurrentHashMap<>();

  /// Creates the jobs, of which the first are due at `start`.
  CancelledCalls(String name, Receiver receiver, Instant start, ApiClient api) throws Exception {
    this.name = name;
    this.receiver = receiver;
    this.start = start.truncatedTo(ChronoUnit.MILLIS);
    for (String way : List.of("bulk-cancel", "bulk-delete")) {
      post(
          api,
          "/jobs/batch",
          jobs(way, "'labels':{'set':'%s-%s'},'name':'%%d'".formatted(name, way)));
    }
    for (String way : List.of("parent-cancel", "parent-delete")) {
      String id = name + "-" + way;
      post(api, "/jobs", "{'id':'%s','delay':'0s','queue':'p','handler':'h'}".formatted(id));
      String lease = post(api, "/queues/p/leases", "{'handlers':['h'],'resumable':true}");
      String path = "/leases/" + lease.replaceAll("(?s).*\"token\":\"([^\"]+)\".*", "$1");
      post(api, path + "/children", "{'name':'g','jobs':" + jobs(way, "'key':'%d'") + "}");
      post(api, path + "/suspend", "{'children':'g'}");
    }
  }

  /// @param fields a format for the job's number
  private String jobs(String way, String fields) {
    return IntStream.range(0, JOBS)
        .mapToObj(i ->
            "{%s,'timestamp':'%s','webhook_url':'%s'}"
                .formatted(
                    fields.replace("%d", "" + i),
                    start.plus(SPACING.multipliedBy(i)),
                    receiver.url(path(way))))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private String path(String way) {
    return "/" + name + "/" + way;
  }

  private static String post(ApiClient api, String path, String json) throws Exception {
    ApiClient.Response response = api.post(path, json.replace('\'', '"'));
    assertTrue(response.isOk(), response::body);
    return response.body();
  }

  /// Stops the jobs in all ways at once, and waits for the responses.
  void stop(ScheduledDbClient client) {
    var jobs = client.jobs().async();
    Map.of(
            "bulk-cancel",
                jobs.changeAll(
                    new JobFilter().label("set", name + "-bulk-cancel"), BulkAction.CANCEL),
            "bulk-delete",
                jobs.changeAll(
                    new JobFilter().label("set", name + "-bulk-delete"), BulkAction.DELETE),
            "parent-cancel", jobs.cancel(name + "-parent-cancel"),
            "parent-delete", jobs.delete(name + "-parent-delete"))
        .entrySet()
        .stream()
        .map(each ->
            each.getValue().thenRun(() -> responses.put(path(each.getKey()), Instant.now())))
        .toList()
        .forEach(CompletableFuture::join);
  }

  void assertNoneStartedAfterItsResponse() {
    List<String> late =
        receiver.received().stream()
            .filter(call -> responses.containsKey(call.path()))
            .filter(call -> call.at().isAfter(responses.get(call.path()).plus(TRANSIT)))
            .map(call -> call.path() + " at " + call.at())
            .toList();
    assertEquals(List.of(), late, responses::toString);
  }
}
