package io.scheduleddb.web;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.web.job.JobFields;
import io.scheduleddb.web.job.SimulationForm;
import io.scheduleddb.web.resource.ExclusionFields;
import io.scheduleddb.web.resource.QueueFields;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Generated clients send every field that they know, with null for those that aren't set.
final class NullFieldsTest {
  private static String nulls(Collection<String> names, String... but) {
    return names.stream()
        .filter(name -> !List.of(but).contains(name))
        .map(name -> "\"" + name + "\":null")
        .collect(joining(","));
  }

  @Test
  void areTreatedAsAbsent() {
    try (RunningServer server = RunningServer.serving()) {
      String plain = "\"id\":\"a\",\"delay\":\"1h\",\"webhook_url\":\"http://h/\"";
      String all =
          nulls(JobFields.TABLE.keySet(), "id", "delay", "webhook_url", "payload", "retry");
      String retry = "\"retry\":{" + nulls(JobFields.namesOfRetries()) + "}";
      assertEquals(201, server.create("{" + plain + "}").statusCode());
      assertEquals(200, server.create("{" + plain + "," + all + ",\"retry\":null}").statusCode());
      String exclude = "\"exclude\":{" + nulls(ExclusionFields.TABLE.keySet()) + "}";
      var other =
          server.create(
              "{\"delay\":\"1h\",\"webhook_url\":\"http://h/\"," + retry + "," + exclude + "}");
      assertEquals(201, other.statusCode(), other.body());
      String calendar = "{" + nulls(ExclusionFields.TABLE.keySet()) + ",\"description\":null}";
      assertEquals(201, server.put("/calendars/c", "application/json", calendar).statusCode());
      String queue = "{" + nulls(QueueFields.TABLE.keySet()) + "}";
      assertEquals(201, server.put("/queues/q", "application/json", queue).statusCode());
      String pause = "{\"until\":null,\"misfire_policy\":null,\"reason\":null}";
      assertEquals(200, server.post("/jobs/a/pause", pause).statusCode());
      String simulation = nulls(SimulationForm.TABLE.keySet(), "to");
      var played = server.post("/simulate", "{" + plain + ",\"to\":1770000000," + simulation + "}");
      assertEquals(200, played.statusCode(), played.body());
    }
  }
}
