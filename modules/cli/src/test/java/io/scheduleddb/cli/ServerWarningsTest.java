package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The server's warnings go to standard error and don't fail the command.
class ServerWarningsTest extends CommandLineTest {
  @Test
  void printsEachWarningOnce() {
    responses.put("DELETE /secrets/crm", "{}");
    warnings.add("299 - \"used by 2 jobs (a, b)\", 299 - \"used by 1 queue (mail)\"");
    warnings.add("299 - \"used by 1 queue (mail)\"");
    warnings.add("110 proxy \"Response is stale\"");
    assertEquals(0, run("secrets", "delete", "crm"), this::err);
    assertEquals("Warning: used by 2 jobs (a, b)\nWarning: used by 1 queue (mail)\n", err());
    assertEquals("secret/crm deleted\n", out());
  }

  @Test
  void printsALimitedNumberAlsoForLists() {
    responses.put("GET /queues?explain=true&limit=500", "{\"queues\":[]}");
    for (int i = 0; i < 150; i++) {
      warnings.add("299 - \"" + i + "\"");
    }
    warnings.add("299 - \"further warnings were omitted: 7\"");
    assertEquals(0, run("queues", "list"), this::err);
    assertTrue(
        err()
            .endsWith(
                "Warning: 99\nNo queues found.\nWarning: further warnings were omitted: 57\n"),
        err());
  }

  @Test
  void aTableOfQueuesCountsRetriesButAnExportOmitsThem() {
    responses.put(
        "GET /queues?explain=true&limit=500",
        "{\"queues\":[{\"name\":\"q\",\"waiting\":0,\"retrying\":20}]}");
    assertEquals(0, run("queues", "list"), this::err);
    assertTrue(out().matches("(?s).*WAITING +RETRYING.*open +0 +20\\b.*"), out());
    responses.put("GET /queues?limit=500", "{\"queues\":[{\"name\":\"q\"}]}");
    assertEquals(0, run("queues", "list", "-o", "yaml"), this::err);
    assertFalse(out().contains("retrying"), out());
  }

  @Test
  void applySaysThatAnUnchangedResourceDoesNotRun(@TempDir Path directory) throws IOException {
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"manual\":true,\"status\":\"cancelled\"}");
    responses.put("PUT /jobs/a?dry_run=true", "{\"job\":{\"id\":\"a\",\"manual\":true}}");
    responses.put("GET /queues/q", "{\"name\":\"q\",\"paused\":true}");
    responses.put("PUT /queues/q?dry_run=true", "{\"name\":\"q\",\"paused\":false}");
    String file =
        Files.writeString(
                directory.resolve("a.yaml"),
                "{queues: [{name: q, paused: false}], jobs: [{id: a, manual: true}]}")
            .toString();
    assertEquals(0, run("apply", "-f", file), this::err);
    assertEquals("queue/q unchanged (paused)\njob/a unchanged (cancelled)\n", out());
    assertTrue(err().contains("run queues resume q"), err());
  }

  @Test
  void applySaysThatANewScheduleRevivesACancelledJob(@TempDir Path directory) throws IOException {
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"manual\":true,\"status\":\"cancelled\"}");
    responses.put("PUT /jobs/a?dry_run=true", "{\"job\":{\"id\":\"a\",\"interval\":\"PT1H\"}}");
    responses.put("PUT /jobs/a", "{\"id\":\"a\",\"status\":\"pending\"}");
    Path file = Files.writeString(directory.resolve("a.yaml"), "{jobs: [{id: a, interval: 1h}]}");
    assertEquals(0, run("apply", "-f", file.toString()), this::err);
    assertTrue(err().contains("job/a was cancelled, but a new schedule makes it run"), err());
  }

  @Test
  void applySaysThatItDoesNotPauseAJob(@TempDir Path directory) throws IOException {
    responses.put("PUT /jobs/a?dry_run=true", "{\"job\":{\"id\":\"a\",\"manual\":true}}");
    Path file = directory.resolve("a.yaml");
    Files.writeString(file, "{jobs: [{id: a, manual: true, paused: true}]}");
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"manual\":true,\"paused\":true}");
    assertEquals(0, run("apply", "-f", file.toString()), this::err);
    assertFalse(err().contains("Warning"), err());

    responses.put("GET /jobs/a", "{\"id\":\"a\",\"manual\":true,\"status\":\"pending\"}");
    assertEquals(0, run("apply", "-f", file.toString()), this::err);
    assertTrue(err().contains("paused: true was not applied to job/a"), err());
  }

  @Test
  void createSaysThatItDoesNotPauseACopy(@TempDir Path directory) throws IOException {
    responses.put("POST /jobs", "{\"id\":\"a\",\"manual\":true,\"status\":\"pending\"}");
    Path file =
        Files.writeString(
            directory.resolve("a.yaml"), "{id: original, manual: true, paused: true}");
    assertEquals(0, run("jobs", "create", "a", "-f", file.toString()), this::err);
    assertTrue(err().contains("paused: true was not applied to job/a"), err());
  }

  @Test
  void omitsEndedSchedulesThatTheCommandAlsoDeletes() {
    responses.put("DELETE /jobs/a", "{}");
    responses.put("DELETE /jobs/b", "{}");
    warnings.add("299 - \"the schedule of job b ends\", 299 - \"the schedule of job b2 ends\"");
    assertEquals(0, run("jobs", "delete", "a", "b"), this::err);
    assertEquals("Warning: the schedule of job b2 ends\n", err());
  }
}
