package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.CollectedSpan;
import io.scheduleddb.testkit.receiver.Collector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Every node serves every request, so clients don't need to know the leader.
@Timeout(600)
class AnyNodeIT {
  private static final int ROUNDS = 10;

  @TempDir private Path folder;

  @Test
  void everyNodeWritesReadsAndCancels() throws Exception {
    try (Collector collector = new Collector();
        ServerCluster cluster = traced(collector)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      List<ServerProcess> followers = cluster.others(leader);
      for (int round = 0; round < ROUNDS; round++) {
        for (ServerProcess writer : cluster.nodes()) {
          String job = "j" + round + writer.node();
          long index = Clusters.create(writer, job).index();
          for (ServerProcess reader : cluster.nodes()) {
            assertSees(reader, job, "", Map.of());
            assertSees(reader, job, "?consistency=leader", Map.of());
          }
          ServerProcess other = cluster.others(writer).getFirst();
          Map<String, String> own = Map.of("Scheduled-Db-Index", Long.toString(index));
          assertSees(other, job, "?consistency=local", own);
        }
      }
      cancelsOnOneFollowerWhatTheOtherCreated(followers.getFirst(), followers.getLast(), leader);
      assertForwardingIsTraced(collector, followers.getFirst(), leader);
    }
  }

  private ServerCluster traced(Collector collector) {
    Map<String, String> settings = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", collector.url());
    return Clusters.withSteadyLeader(folder, 3, settings);
  }

  /// The receiving node's trace shows where it forwarded the command and when it applied it.
  private static void assertForwardingIsTraced(
      Collector collector, ServerProcess asked, ServerProcess leader) throws Exception {
    Await.LONG.until(
        "the propose and apply spans are collected",
        () -> {
          List<CollectedSpan> applied = spans(collector, "apply", asked);
          return spans(collector, "propose", asked).stream()
              .filter(propose -> propose.attribute("scheduled_db.leader").equals(leader.node()))
              .anyMatch(propose -> applied.stream().anyMatch(apply -> apply.isChildOf(propose)));
        });
  }

  private static List<CollectedSpan> spans(Collector collector, String name, ServerProcess node) {
    return collector.spans(name).stream()
        .filter(span -> node.node().equals(span.resource().get("service.instance.id")))
        .toList();
  }

  private static void assertSees(
      ServerProcess node, String job, String query, Map<String, String> headers) throws Exception {
    Response response = node.api().send("GET", "/jobs/" + job + query, "", headers);
    assertEquals(200, response.status(), () -> node.node() + " " + job + query + response.body());
  }

  private static void cancelsOnOneFollowerWhatTheOtherCreated(
      ServerProcess first, ServerProcess second, ServerProcess leader) throws Exception {
    Clusters.create(first, "unwanted");
    Response cancelled = second.api().post("/jobs/unwanted/cancel", "{}");
    assertEquals(200, cancelled.status(), cancelled.body());
    for (ServerProcess node : List.of(first, second, leader)) {
      String status = node.api().get("/jobs/unwanted/status").body();
      assertTrue(status.contains("\"cancelled\""), status);
    }
    assertEquals(204, first.api().delete("/jobs/unwanted").status());
    assertEquals(404, second.api().get("/jobs/unwanted").status());
  }
}
