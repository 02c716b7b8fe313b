package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class SimulationFormTest {
  @Test
  void startsAtAWholeMillisecondByDefault() {
    String json =
        "{\"delay\":\"0s\",\"webhook_url\":\"http://a/\",\"to\":\"2026-06-02T00:00:00Z\"}";
    Instant now = Instant.parse("2026-06-01T12:00:00.123456Z");
    assertEquals(
        Instant.parse("2026-06-01T12:00:00.123Z"),
        SimulationForm.read(json, now, NamespaceName.DEFAULT).script().from());
  }
}
