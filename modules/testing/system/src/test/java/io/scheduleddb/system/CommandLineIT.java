package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs CLI commands in a shell, as users do.
@Timeout(180)
class CommandLineIT {
  @TempDir private static Path folder;
  private static ServerProcess node;

  @BeforeAll
  static void start() throws Exception {
    Path key = Files.writeString(folder.resolve("secrets.key"), "0123456789abcdef".repeat(4));
    node =
        ServerProcess.started(
            IMAGE, folder, Map.of("SECRETS_KEY_FILE", key.toString(), "SLOT_GAP", "1s"));
    node.awaitHealthy(WAIT_TIMEOUT);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static ProcessBuilder shell(String commands) {
    return UserShell.of(commands, folder, node.url()).redirectErrorStream(true);
  }

  /// Runs commands and returns their standard output and error.
  private static String run(String commands, int expected) throws Exception {
    Process process = shell(commands).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(expected, process.waitFor(), () -> commands + "\n" + printed);
    return printed;
  }

  private static void write(String file, String text) throws IOException {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  @Test
  void applyUpdatesTheServerToMatchTheFiles() throws Exception {
    write(
        "set/a.yaml",
        "[{id: one, interval: 1h, webhook_url: 'http://localhost:9/'},"
            + " {id: two, cron_expression: '@daily', webhook_url: 'http://localhost:9/'}]");
    run("scheduled-db jobs create other --cron @daily --url http://localhost:9/", 0);
    assertEquals("job/one created\njob/two created\n", run("scheduled-db apply -f set --set s", 0));
    String first = run("scheduled-db jobs next one -n 1 -o name", 0);
    assertEquals(
        "job/one unchanged\njob/two unchanged\n", run("scheduled-db apply -f set --set s", 0));
    assertEquals(first, run("scheduled-db jobs next one -n 1 -o name", 0));

    write(
        "set/a.yaml",
        "jobs: [{id: one, interval: 2h, webhook_url: 'http://localhost:9/', labels: {a: b}}]");
    assertTrue(
        run("scheduled-db apply -f set --set s --prune --dry-run", 0)
            .endsWith("job/two deleted (dry run)\n"));
    String printed = run("scheduled-db apply -f set --set s --prune", 0);
    assertTrue(printed.contains("~ interval: PT1H -> PT2H\n"), printed);
    assertTrue(printed.contains("+ labels.a: b\n"), printed);
    assertTrue(printed.endsWith("job/two deleted\n"), printed);
    assertEquals("other\n", run("scheduled-db jobs get other -o name", 0));

    write("set/b.yaml", "{id: three, interval: 1x, webhook_url: 'http://localhost:9/'}");
    String refused = run("scheduled-db apply -f set", 1);
    assertTrue(refused.contains("job/three: ") && refused.contains("/interval"), refused);
    assertTrue(refused.endsWith("nothing was changed\n"), refused);
  }

  @Test
  void onlyMembersAreRemoved() throws Exception {
    String refused = run("scheduled-db cluster remove n9", 1);
    assertTrue(refused.contains("unknown member \"n9\""), refused);
  }

  @Test
  void teamsHaveNamespaces() throws Exception {
    String seen =
        run(
            """
            scheduled-db namespaces set billing --max-jobs 9 --create-rate 5/s
            scheduled-db -n billing jobs create ours --cron @daily --url http://localhost:9/ -o name
            scheduled-db jobs list -A -q ours
            """,
            0);
    assertTrue(seen.startsWith("namespace/billing created\nours\nNAMESPACE   ID "), seen);
    assertTrue(seen.contains("\nbilling     ours "), seen);
    assertEquals(
        "namespace/billing deleted with 1 job\n",
        run("scheduled-db namespaces delete billing --force", 0));
  }

  @Test
  void aJobIsChangedInAnEditor() throws Exception {
    run("scheduled-db jobs create edited --cron '0 9 * * *' --url http://localhost:9/", 0);
    write("editor", "sed -i 's/0 9/30 10/' $1\n");
    assertEquals(
        "job/edited changed\n", run("EDITOR='sh editor' scheduled-db jobs edit edited", 0));
    assertTrue(run("scheduled-db jobs get edited -o yaml", 0).contains("cron_expression: 30 10 "));
    assertEquals("job/edited unchanged\n", run("EDITOR=true scheduled-db jobs edit edited", 0));
  }

  @Test
  void anImportedCrontabRunsOnItsOriginalMachine() throws Exception {
    Prerequisites.require(ExternalProgram.CURL);
    int port = NodePlace.freePort();
    write("crontab", "HOME=" + folder + "\n* * * * * cat && date +\\%Y >> ran%input\n@reboot x\n");
    String imported =
        run(
            """
            echo "whsec_$(head -c 24 /dev/urandom | base64)" > secret
            scheduled-db secrets set run-commands < secret
            scheduled-db import crontab crontab --receiver http://127.0.0.1:%d \
              --commands commands.yaml > jobs.yaml || echo "import: $?"
            scheduled-db apply -f jobs.yaml
            """
                .formatted(port),
            0);
    assertTrue(imported.contains("line 3 skipped: @reboot is not a schedule"), imported);
    assertTrue(imported.contains("import: 1\n"), imported);
    assertTrue(imported.endsWith("job/cat created\n"), imported);
    assertEquals("600\n", run("stat -c %a commands.yaml", 0));
    Process receiver =
        shell(
                "exec scheduled-db run-commands --config commands.yaml --secret-file secret"
                    + " --listen 127.0.0.1:"
                    + port)
            .redirectOutput(folder.resolve("receiver.log").toFile())
            .start();
    try {
      Path log = folder.resolve("receiver.log");
      Await.within(WAIT_TIMEOUT)
          .untilValue(
              "the log mentions port " + port,
              () -> Files.readString(log),
              it -> it.contains("on port " + port));
      run("scheduled-db jobs trigger cat", 0);
      Await.within(WAIT_TIMEOUT)
          .until(
              "the job completes",
              () -> run("scheduled-db jobs history cat", 0).contains("completed"),
              () -> "see " + log);
      assertTrue(run("scheduled-db jobs history cat -o json", 0).contains("input"));
      assertTrue(Files.readString(folder.resolve("ran")).startsWith("20"));
      String unsigned = "curl -s -o /dev/null -w '%{http_code}' -d x http://127.0.0.1:" + port;
      assertEquals("401", run(unsigned + "/cat", 0));
    } finally {
      receiver.destroy();
      receiver.waitFor();
    }
  }
}
