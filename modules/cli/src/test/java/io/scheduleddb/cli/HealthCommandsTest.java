package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.terminal.CliException;
import org.junit.jupiter.api.Test;

/// The health of jobs in lists and descriptions.
class HealthCommandsTest extends CommandLineTest {
  private static final String JOB =
      """
      {"id":"a","status":"pending","health":{"status":"unhealthy","reason":"no_worker","detail":"it waits",
       "since":"2026-03-05T12:00:00Z","last_success_at":"2026-03-04T12:00:00Z"}}
      """;

  @Test
  void theFilterAddsTheReasonAndTheLastSuccess() {
    responses.put("GET /jobs?health=unhealthy&limit=5", "{\"jobs\":[" + JOB + "]}");
    assertEquals(0, run("jobs", "list", "--limit=5", "--health", "unhealthy"), this::err);
    assertTrue(requests.getFirst().contains("health=unhealthy"), requests::toString);
    assertTrue(out().matches("(?s).*UNHEALTHY +LAST-SUCCESS.*no worker +2026-03-04.*"), this::out);
  }

  @Test
  void acknowledgingContinuesAfterARefusalAndMentionsAPause() {
    responses.put("POST /jobs/a/acknowledge", "409 {\"detail\":\"is a one-time job\"}");
    responses.put("POST /jobs/b/acknowledge", "{\"status\":\"paused\"}");

    assertEquals(CliException.REFUSED, run("jobs", "acknowledge", "a", "b"), this::err);

    assertEquals("job/b acknowledged\n", out());
    assertTrue(err().contains("job/a: is a one-time job"), this::err);
    assertTrue(err().contains("jobs resume b"), this::err);
  }

  @Test
  void aPipeKeepsItsColumns() {
    responses.put("GET /jobs?limit=5", "{\"jobs\":[" + JOB + "]}");
    assertEquals(0, run("jobs", "list", "--limit=5", "-o", "wide"), this::err);
    assertFalse(out().contains("UNHEALTHY"), this::out);
  }

  @Test
  void aDescriptionOfAHealthyJobHasNoStartOfAProblem() {
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"health\":{\"status\":\"healthy\"}}");
    responses.put("GET /jobs/a/next?count=5", "{}");
    responses.put("GET /jobs/a/executions?limit=5", "{\"executions\":[]}");
    assertEquals(0, run("jobs", "describe", "a"), this::err);
    assertTrue(out().contains("Health:      healthy\n"), this::out);
  }

  @Test
  void aDescriptionExplainsTheProblem() {
    responses.put("GET /jobs/a", JOB);
    responses.put("GET /jobs/a/next?count=5", "{}");
    responses.put("GET /jobs/a/executions?limit=5", "{\"executions\":[]}");
    assertEquals(0, run("jobs", "describe", "a"), this::err);
    assertTrue(out().contains("unhealthy (no worker) since 2026-03-05"), this::out);
    assertTrue(out().contains(": it waits\nSucceeded:   2026-03-04"), this::out);
  }
}
