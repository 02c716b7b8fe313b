package io.scheduleddb.cli.receiver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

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
        new ListedCommand("cat; echo $A $WEBHOOK_ID >&2; exit 2", "in\n", Map.of("A", "b"), null);
    assertEquals(new CommandRun(2, "in\nb w\n"), CommandRun.of(command, Map.of("WEBHOOK_ID", "w")));
    ListedCommand loud = new ListedCommand("seq 1 100000", "", Map.of(), null);
    String output = CommandRun.of(loud, Map.of()).output();
    assertTrue(output.endsWith("99999\n100000\n") && output.length() == 4_096, output);
  }
}
