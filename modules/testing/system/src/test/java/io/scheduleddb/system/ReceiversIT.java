package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the receivers in `docs/guides/webhooks.md` as the page describes.
class ReceiversIT {
  @TempDir private static Path folder;
  private static NodeUnderTest node;

  @BeforeAll
  static void start() throws Exception {
    node = new NodeUnderTest(folder);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "python,receiver.py,python3,PYTHON3",
    "js,receiver.js,node,NODE",
    "go,receiver.go,go run,GO"
  })
  @Timeout(180)
  void doesTheWorkOnceWhenACallComesTwice(
      String language, String file, String command, ExternalProgram program) throws Exception {
    Prerequisites.require(program);
    doesTheWorkOnce(language, file, command);
  }

  /// Uses this test's JDK, because the one on the path may be older.
  @Test
  @Timeout(180)
  void doesTheWorkOnceInJava() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
    doesTheWorkOnce("java", "Receiver.java", java);
  }

  private static void doesTheWorkOnce(String language, String file, String command)
      throws Exception {
    int port = NodePlace.freePort();
    List<String> done;
    try (ListeningProgram receiver = start(language, file, command, port)) {
      String job =
          "{\"id\":\"%s\",\"delay\":\"0s\",\"webhook_url\":\"http://localhost:%d/\",\"payload\":\"é\"}"
              .formatted(language, port);
      assertEquals(201, node.api.post("/jobs", job).status());
      Await.LONG.until(
          "the first call to " + language + " is delivered", () -> isDelivered(language, 1));
      String again = "/executions/redeliver?status=completed&job=" + language;
      assertEquals(202, node.api.post(again, "{}").status());
      Await.LONG.until(
          "the second call to " + language + " is delivered", () -> isDelivered(language, 2));
      Await.LONG.untilValue(
          "the receiver prints the payload", () -> receiver.output(), it -> it.contains("to do: "));
      done = receiver.output().lines().filter(line -> line.startsWith("to do: ")).toList();
    }
    assertEquals(1, done.size(), done::toString);
    assertTrue(done.getFirst().endsWith("\"attempt\":1,\"data\":\"é\"}"), done::toString);
  }

  private static ListeningProgram start(String language, String file, String command, int port)
      throws Exception {
    String program = MarkdownPage.text("docs/guides/webhooks.md", language);
    Files.writeString(folder.resolve(file), program.replace("9000", Integer.toString(port)));
    List<String> line = new ArrayList<>(List.of(command.split(" ")));
    line.add(file);
    return ListeningProgram.start(
        new ProcessBuilder(line).directory(folder.toFile()), folder.resolve(file + ".log"), port);
  }

  private static boolean isDelivered(String job, int attempts) throws Exception {
    String state = node.api.get("/jobs/" + job + "/status").body();
    return state.contains("\"attempts\":" + attempts)
        && state.contains("\"outcome\":\"completed\"");
  }
}
