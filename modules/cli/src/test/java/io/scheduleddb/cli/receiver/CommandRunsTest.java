package io.scheduleddb.cli.receiver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.Headers;
import io.scheduleddb.cli.terminal.YamlDocuments;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A command runs once per execution, however often its call arrives.
class CommandRunsTest {
  private final CommandRuns runs = new CommandRuns();
  private final AtomicInteger count = new AtomicInteger();

  @Test
  void aRepeatedCallGetsTheResultOfTheFirst() throws Exception {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var first =
          threads.submit(() ->
              runs.result(
                  "a",
                  () -> {
                    started.countDown();
                    end.await();
                    return new CommandRun(0, "done " + count.incrementAndGet());
                  }));
      started.await();
      var second = threads.submit(() -> runs.result("a", () -> new CommandRun(0, "again")));
      end.countDown();
      assertEquals("done 1", first.get().output());
      assertEquals("done 1", second.get().output());
    }
    assertEquals("done 1", runs.result("a", () -> new CommandRun(0, "again")).output());
  }

  @Test
  void aFailedCommandRunsAgain() throws Exception {
    assertEquals(3, runs.result("a", () -> new CommandRun(3, "")).exitCode());
    assertEquals(0, runs.result("a", () -> new CommandRun(0, "")).exitCode());
  }

  @Test
  void aCommandHasItsInputItsVariablesAndTheEndOfItsOutput() throws Exception {
    ListedCommand command =
        new ListedCommand(
            "cat; echo $A $WEBHOOK_ID >&2; exit 2", "in\n", Map.of(), Map.of("A", "b"), null, null);
    assertEquals(new CommandRun(2, "in\nb w\n"), CommandRun.of(command, Map.of("WEBHOOK_ID", "w")));
    ListedCommand loud = new ListedCommand("seq 1 100000", "", Map.of(), Map.of(), null, null);
    String output = CommandRun.of(loud, Map.of()).output();
    assertTrue(output.endsWith("99999\n100000\n") && output.length() == 4_096, output);
  }

  private static CommandRun run(String yaml, Map<String, String> variables)
      throws InterruptedException {
    var documents = YamlDocuments.parse("commands: {a: {" + yaml + "}}", "test");
    return CommandRun.of(ListedCommand.read(documents, "test").get("a"), variables);
  }

  @Test
  void aTildeIsTheHomeDirectory(@TempDir Path home) throws Exception {
    String yaml = "run: pwd -P, directory: '~', environment: {HOME: '" + home + "'}";
    assertEquals(new CommandRun(0, home.toRealPath() + "\n"), run(yaml, Map.of()));
  }

  @Test
  void placeholdersInTheInputAreFilledInWithCheckedValues() throws Exception {
    Headers headers = new Headers();
    headers.add("Scheduled-Time", "2027-01-04T18:00:00.000Z");
    headers.add("Scheduled-Attempt", "1, \"admin\": true");
    String yaml =
        "run: cat, input: '<t> [<n>]', placeholders: {<t>: SCHEDULED_TIME, <n>: SCHEDULED_ATTEMPT}";
    assertEquals("2027-01-04T18:00:00Z []", run(yaml, CallVariables.of("w", headers)).output());
  }

  @Test
  void aCommandIsKilledAfterItsTimeout() throws Exception {
    assertEquals(124, run("run: tail -f /dev/null, timeout: 50ms", Map.of()).exitCode());
  }

  @Test
  @Timeout(60)
  @Tag("extended")
  void aBackgroundProcessDoesNotDelayTheResultAndCanStillWrite(@TempDir Path directory)
      throws Exception {
    String where = "directory: '" + directory + "', ";
    String start =
        "run: 'mkfifo go result; (read x <go; seq 100000; echo $? >result) & echo started'";
    assertEquals(new CommandRun(0, "started\n"), run(where + start, Map.of()));
    assertEquals("0\n", run(where + "run: 'echo >go; cat result'", Map.of()).output());
  }
}
