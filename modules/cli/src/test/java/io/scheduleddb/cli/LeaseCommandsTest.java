package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LeaseCommandsTest extends CommandLineTest {
  @TempDir private Path folder;

  private String write(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "file", ".yaml"), text).toString();
  }

  @Test
  void leasesShowTheirHolderAndProgress() {
    responses.put(
        "GET /leases?queue=q&limit=500",
        """
        {"leases":[{"job_id":"a","attempt":1,"handler":"h","worker":"host-1","progress":0.999},
          {"job_id":"b","attempt":2,"message":"page 7","stop":"cancelled"}]}\
        """);
    assertEquals(0, run("leases", "list", "--queue", "q"), requests::toString);
    assertTrue(
        out().matches("(?s).*host-1.*99%.*\\(callback\\).*\\(cancelled, stopping\\) page 7\n"));
  }

  @Test
  void changingAQueueSendsOnlyTheNamedLimits() {
    responses.put(
        "GET /queues/q",
        "{\"name\":\"q\",\"leased\":1,\"workers\":[{\"worker\":\"w\",\"handlers\":[\"h\"]}]}");
    responses.put("PATCH /queues/q", "{}");
    assertEquals(0, run("queues", "set", "q", "--concurrency", "2", "--rate", "none"));
    assertEquals("PATCH /queues/q {\"concurrency\":2,\"rate\":null}", requests.getLast());
    assertEquals(0, run("queues", "workers", "q", "-o", "name"));
    assertEquals("w\n", out());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aWorkerWhoseKeyIsRejectedExitsWithAdvice() throws IOException {
    responses.put("POST /queues/q/leases", "403 {\"detail\":\"not allowed\"}");
    assertEquals(1, run("work", "--queue", "q", "--config", write("commands: {a: {run: ls}}")));
    assertTrue(err().contains("scope work"), err());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void invalidWorkerOptionsAndFilesAreRejectedByName() throws IOException {
    String file = write("commands: {a: {run: ls}}");
    for (List<String> option :
        List.of(
            List.of("--concurrency", "1001"),
            List.of("--shutdown-timeout", "soon"),
            List.of("--failover", "ftp://b"))) {
      assertEquals(64, run("work", "--queue=q", "--config", file, option.get(0), option.get(1)));
      assertTrue(err().contains(option.get(1)), err());
    }
    assertEquals(64, run("work", "--config", file));
    assertEquals(65, run("work", "--queue=q", "--config", write("commands: {a/b: {run: ls}}")));
    assertTrue(err().contains("\"a/b\""), err());
    assertEquals(65, run("work", "--queue=q", "--config", write("commands: {}")));
    assertEquals(List.of(), requests);
  }

  @Test
  void importedCommandsCanBeRunByAWorker() throws IOException {
    String dkron =
        write(
            """
            - {name: backup, schedule: '@daily', executor: shell, retries: 2,
               executor_config: {command: backup, timeout: 3h}}
            - {name: clean, schedule: '@daily', executor: shell, executor_config: {command: clean}}
            """);
    String commands = folder.resolve("commands.yaml").toString();
    assertEquals(0, run("import", "dkron", dkron, "--queue=db", "--commands", commands), this::err);
    for (String text :
        List.of(
            "queue: db",
            "handler: backup",
            "work_timeout: 10810s",
            "work_timeout: 30d",
            "work_failed")) {
      assertTrue(out().contains(text), out());
    }
    assertTrue(out().indexOf("overdue_after: 1d") > out().indexOf("id: clean"), out());
    assertTrue(err().contains("on_failure.overdue_after: 1d"), err());
    assertFalse(out().contains(" timeout:") || out().contains("webhook_url"), out());
    assertTrue(err().contains("scheduled-db work --queue db") && !err().contains("1h"), err());
    assertEquals(64, run("import", "dkron", dkron, "--queue=db", "--receiver=http://localhost:1"));
  }

  @Test
  void aNewRateLeavesItsBurstAloneAndABurstNeedsARate() {
    responses.put(
        "GET /queues/q",
        "200 {'key_concurrency':1,'rate':{'starts':1,'per':'PT1S','burst':5}}".replace('\'', '"'));
    responses.put("PATCH /queues/q", "200 {}");
    assertEquals(
        0,
        run("queues", "set", "q", "--order", "fair", "--rate", "2/m", "--strict-priority", "true"));
    assertEquals(
        "PATCH /queues/q {'order':'fair','strict_priority':true,'rate':{'starts':2,'per':'1m'}}",
        requests.getLast().replace('"', '\''));
    assertEquals(64, run("queues", "set", "q", "--key-burst", "5"));
    assertTrue(err().contains("--key-burst needs a rate"), err());
  }
}
