package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.http.Endpoint;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a dry run sees every acknowledged write, as a read does.
final class DryRunFreshnessTest {
  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aDryRunOnALaggingNodeFindsThatTheIdIsTaken() {
    String job = "{\"id\":\"a\",\"delay\":\"9d\",\"webhook_url\":\"http://h\",\"payload\":%d}";
    server.replicator.unapplied.set(() -> server.create(job.formatted(1)));
    assertEquals(409, server.post("/jobs?dry_run=true", job.formatted(2)).statusCode());
  }

  @Test
  void noDryRunIsAnsweredWithoutALeader() throws Exception {
    server.replicator.readable = false;
    List<String> requests =
        EndpointTable.api().stream()
            .filter(each -> each.query().contains("dry_run") || isAlwaysDry(each))
            .map(each ->
                each.route().replaceAll("\\{\\w+}", "a")
                    + (isAlwaysDry(each) ? "" : "?dry_run=true"))
            .toList();
    assertTrue(
        requests.containsAll(List.of("POST /simulate", "PUT /queues/a?dry_run=true")),
        requests::toString);
    for (String request : requests) {
      String[] parts = request.split(" ");
      var sent = server.request(parts[1]).method(parts[0], BodyPublishers.noBody()).build();
      assertEquals(503, server.client.send(sent, BodyHandlers.discarding()).statusCode(), request);
    }
  }

  private static boolean isAlwaysDry(Endpoint endpoint) {
    return endpoint.effect() == Endpoint.Effect.DRY_RUN;
  }
}
