package io.scheduleddb.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerLinkException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class HealthClientTest {
  /// One body with the fields of both endpoints.
  private static final String IN_TROUBLE =
      """
      {"status":"unhealthy","node_id":"n1","version":"1.2","role":"follower",\
      "trouble":"the log has failed","checks":{"store":true,"leader":false,"working":false}}\
      """;

  private final HealthClient client = new HealthClient(TestOptions.withLongTimeouts(null));

  @AfterEach
  void close() {
    client.close();
  }

  private NodeHealth ask(String status, String body) {
    String head = "HTTP/1.1 %s\r\nContent-Length: %d\r\n\r\n".formatted(status, body.length());
    try (ScriptedPeer server = ScriptedPeer.responding(head + body)) {
      return client.ask(URI.create("http://" + server.address() + "/"));
    }
  }

  @Test
  void readsTheReportOfAnUnhealthyNode() {
    NodeHealth health = ask("503 Service Unavailable", IN_TROUBLE);
    List<String> failing = List.of("leader", "working");
    assertEquals(
        new NodeHealth("n1", "1.2", false, "follower", null, null, "the log has failed", failing),
        health);
  }

  @Test
  void rejectsAResponseThatIsNotFromANode() {
    for (String body : List.of("", "ok", "{}", "[]", "{\"status\":\"UP\"}")) {
      String message =
          String.valueOf(
              assertThrows(PeerLinkException.class, () -> ask("200 OK", body)).getMessage());
      assertTrue(message.contains("not a node's health report"), message);
    }
    assertThrows(PeerLinkException.class, () -> ask("404 Not Found", IN_TROUBLE));
  }

  @Test
  void timesOut() {
    Duration soon = Duration.ofMillis(200);
    LinkOptions.Limits limits = new LinkOptions.Limits(soon, soon, soon, soon, 1024, 1024);
    try (ScriptedPeer server = new ScriptedPeer(out -> {});
        HealthClient hasty = new HealthClient(new LinkOptions(null, limits))) {
      URI address = URI.create("http://" + server.address());
      assertThrows(PeerLinkException.class, () -> hasty.ask(address));
    }
  }
}
