package io.scheduleddb.testkit.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClientFailuresTest {
  @Test
  void namesTheSlowestResponseOfAllClients() {
    ClientFailures slow = new ClientFailures();
    slow.note(created("n2", 3), "report");
    slow.note(created("n3", 1), "invoice");
    ClientFailures all = new ClientFailures();
    all.note(created("n1", 2), "reminder");

    all.add(slow);
    all.add(new ClientFailures());

    assertEquals(Duration.ofSeconds(3), all.longest());
    assertTrue(all.slowest().startsWith("201 from n2 for report at "), all.slowest());
  }

  private static Reached created(String node, int seconds) {
    return new Reached(node, new Response(201, "{}", null, -1), true, Duration.ofSeconds(seconds));
  }
}
