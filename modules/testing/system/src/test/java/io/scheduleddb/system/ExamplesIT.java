package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.system.MarkdownPage.Block;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the programs in `examples/` as their pages describe. They mostly wait, so all run
/// concurrently.
class ExamplesIT {
  enum Example {
    REMINDERS,
    NIGHTLY_REPORT("sleep 5", "sleep 10", "sleep 3", "sleep 10"),
    RATE_LIMITED_API("300", "25", "recent[0] < 1", "recent[0] < 0.5"),
    RECEIVER,
    LONG_EXPORT,
    PYTHON_WORKER,
    PIPELINE,
    CAMPAIGN(
        "10000+",
        "300",
        "10000",
        "300",
        "9900",
        "297",
        "100 failed",
        "3 failed",
        "100 executions",
        "3 executions");

    private final String folder = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /// Pairs of a text in the example and its replacement. They reduce the number of jobs and allow
    /// more time, because all examples run concurrently.
    private final List<String> changes;

    Example(String... changes) {
      this.changes = List.of(changes);
    }
  }

  /// A running example. `shown` is the output that its page shows.
  private record Run(Process process, Path output, String shown) {}

  private static final Map<Example, Run> RUNS = new EnumMap<>(Example.class);

  @TempDir private static Path folder;
  private static ServerProcess node;

  @BeforeAll
  static void start() throws Exception {
    Prerequisites.require(
        ExternalProgram.CURL,
        ExternalProgram.NODE,
        ExternalProgram.OPENSSL,
        ExternalProgram.PYTHON3);
    Path key = Files.writeString(folder.resolve("secrets.key"), "0123456789abcdef".repeat(4));
    Map<String, String> settings = Map.of("SECRETS_KEY_FILE", key.toString(), "SLOT_GAP", "1s");
    node = ServerProcess.started(IMAGE, folder, settings).awaitHealthy(WAIT_TIMEOUT);
    String secret = secret();
    for (Example example : Example.values()) {
      RUNS.put(example, run(example, secret));
    }
  }

  @AfterAll
  static void stop() {
    for (Run run : RUNS.values()) {
      run.process().descendants().forEach(ProcessHandle::destroyForcibly);
      run.process().destroyForcibly();
    }
    if (node != null) {
      node.close();
    }
  }

  /// Runs the common setup and returns the signing secret.
  private static String secret() throws Exception {
    String commands = MarkdownPage.text("examples/README.md", "sh") + "printenv WEBHOOK_SECRET";
    Process shell = UserShell.of(commands, folder, node.url()).start();
    List<String> printed = shell.inputReader().readAllLines();
    assertEquals(0, shell.waitFor(), printed::toString);
    return printed.getLast();
  }

  private static Run run(Example example, String secret) throws Exception {
    List<String> ports = List.of("" + NodePlace.freePort(), "" + NodePlace.freePort());
    Path here = Files.createDirectory(folder.resolve(example.folder));
    Path there = MarkdownPage.TOP.resolve("examples").resolve(example.folder);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(there, Files::isRegularFile)) {
      for (Path file : files) {
        String text = here(changed(Files.readString(file), example), ports);
        Files.writeString(here.resolve(file.getFileName()), text);
      }
    }
    List<Block> page = MarkdownPage.blocks("examples/" + example.folder + "/README.md");
    // As in a terminal, continue after a command fails.
    String commands = "set +e\n" + here(changed(block(page, "sh"), example), ports);
    Path output = here.resolve("output");
    ProcessBuilder shell = UserShell.of(commands, here, node.url()).redirectOutput(output.toFile());
    shell.redirectError(here.resolve("errors").toFile());
    shell.environment().put("WEBHOOK_SECRET", secret);
    shell
        .environment()
        .put(
            "PYTHONPATH",
            MarkdownPage.TOP.resolve("modules/sdks/python/src").toAbsolutePath().toString());
    shell
        .environment()
        .merge("PATH", System.getProperty("java.home") + "/bin:", (path, bin) -> bin + path);
    return new Run(shell.start(), output, here(changed(block(page, "text"), example), ports));
  }

  private static String block(List<Block> page, String language) {
    return page.stream()
        .filter(block -> block.language().equals(language))
        .findFirst()
        .orElseThrow()
        .text();
  }

  /// Adapts a text to this test's node, free ports and freshly built client.
  private static String here(String text, List<String> ports) {
    return text.replace("http://localhost:8080", node.url())
        .replaceAll("\\b9000\\b", ports.getFirst())
        .replaceAll("\\b9001\\b", ports.getLast())
        .replaceAll("\\S+/client/target/lib/\\S+", ClientLibrary.PATH);
  }

  private static String changed(String text, Example example) {
    String changed = text;
    for (int i = 0; i < example.changes.size(); i += 2) {
      changed = changed.replace(example.changes.get(i), example.changes.get(i + 1));
    }
    return changed;
  }

  @ParameterizedTest
  @EnumSource
  @Timeout(180)
  void doesWhatItsPageShows(Example example) throws Exception {
    Run run = RUNS.get(example);
    int status = run.process().waitFor();
    String printed = Files.readString(run.output());
    assertEquals(0, status, () -> printed + errors(run));
    MarkdownPage.assertShown("examples/" + example.folder, run.shown(), printed);
  }

  private static String errors(Run run) {
    try {
      return Files.readString(run.output().resolveSibling("errors"));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
