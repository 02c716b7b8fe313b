package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the commands that accept an execution ID.
final class ExecutionIdTest extends CommandLineTest {
  private static final String ID = "a%2Eb@1000";
  private static final String PATH = "/jobs/a.b/executions/1970-01-01T00%3A00%3A01Z";

  @Test
  void anIdAddressesOneExecution() {
    responses.put("GET " + PATH, "{\"job_id\":\"a.b\"}");
    responses.put("POST " + PATH + "/redeliver", "{}");
    responses.put("POST " + PATH + "/events", "{\"applied\":true}");
    assertEquals(0, run("jobs", "execution", ID), this::err);
    assertEquals(0, run("jobs", "redeliver", ID), this::err);
    assertEquals(0, run("jobs", "send-event", ID, "approval"), this::err);
    run("jobs", "explain", ID);
    assertTrue(requests.contains("GET /jobs/a.b/explain?at=1970-01-01T00%3A00%3A01Z"));
  }

  @Test
  void cancelLeavesTheJobAloneAndReportsTheOutcome() {
    responses.put("POST " + PATH + "/cancel", "{\"outcome\":\"cancelled\"}");
    assertEquals(0, run("jobs", "cancel", ID), this::err);
    assertEquals(List.of("POST " + PATH + "/cancel {}"), requests);
    responses.put("POST " + PATH + "/cancel", "{\"outcome\":\"completed\"}");
    assertEquals(1, run("jobs", "cancel", ID));
    assertTrue(out().contains("ended as completed"), this::out);
  }

  @Test
  void ambiguousArgumentsSendNothing() {
    assertEquals(64, run("jobs", "cancel", "billing%2F" + ID));
    assertTrue(err().contains("use -n billing"), this::err);
    assertEquals(64, run("jobs", "cancel", ID, "--dry-run"));
    assertEquals(64, run("jobs", "cancel", "other", ID));
    assertEquals(64, run("jobs", "execution", ID, "12:00"));
    assertEquals(64, run("jobs", "execution", "a@x"));
    assertEquals(64, run("jobs", "send-event", "other", "e", "--execution", ID));
    assertEquals(List.of(), requests);
  }
}
