package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.system.MarkdownPage.Block;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Follows the tutorial, and runs the migration guide's example, in Python and Java. The TypeScript
/// SDK's `manual.test.ts` does so in its language.
class TutorialIT {
  private static final String TUTORIAL = "docs/getting-started/tutorial.md";
  private static final String MIGRATING = "docs/getting-started/migrating.md";

  /// Matches the commands that start a node or install an SDK, which this test supplies.
  private static final Pattern INSTALLING =
      Pattern.compile("(?m)^(\\./scripts/|clone=|mkdir |python3 -m venv |export CLASSPATH=).*");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"python,Python", "java,Java"})
  @Timeout(300)
  void theTutorialPrintsWhatItShows(String language, String name) throws Exception {
    Prerequisites.require(ExternalProgram.CURL, ExternalProgram.PYTHON3);
    Path project = Files.createDirectory(folder.resolve("signups"));
    Path output = folder.resolve("output");
    try (NodeUnderTest node = new NodeUnderTest(folder)) {
      String address = URI.create(node.node.url()).getAuthority();
      Process shell = shell("exec sh -e", project, node).redirectOutput(output.toFile()).start();
      try (Writer input = shell.outputWriter()) {
        for (Block block : MarkdownPage.blocks(TUTORIAL)) {
          String text = block.text().replace("localhost:8080", address);
          if (block.language().equals(language)) {
            String file = text.substring(text.indexOf(' ') + 1, text.indexOf('\n'));
            Files.writeString(project.resolve(file), text);
          } else if (block.language().equals("text")) {
            awaitShown(text, output);
          } else if (block.language().equals("sh") && isFor(name, text)) {
            if (text.startsWith("kill -9")) {
              // A reader sees the sleep in the dashboard before this step.
              Await.LONG.untilValue(
                  "the trial sleeps",
                  () -> node.api.get("/jobs/trial-ada").body(),
                  job -> job.contains("\"sleeping\":true"));
            }
            input.write(INSTALLING.matcher(text).replaceAll(":"));
            input.flush();
          }
        }
        input.write("exit\n");
        input.flush();
        assertEquals(0, shell.waitFor());
      } finally {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
      }
    }
    String printed = Files.readString(output);
    assertEquals(1, printed.lines().filter(line -> line.startsWith("Created")).count(), printed);
    assertTrue(printed.contains("Trial 1001 has ended"), printed);
  }

  @ParameterizedTest
  @CsvSource({"python,python3,report.py", "java,java,report.java"})
  @Timeout(120)
  void theMigratedTaskPrintsItsResult(String language, String program, String file)
      throws Exception {
    Prerequisites.require(ExternalProgram.PYTHON3);
    Path output = folder.resolve("output");
    try (NodeUnderTest node = new NodeUnderTest(folder)) {
      String address = URI.create(node.node.url()).getAuthority();
      String source = MarkdownPage.text(MIGRATING, language).replace("localhost:8080", address);
      Files.writeString(folder.resolve(file), source);
      Process process =
          shell("exec " + program + " " + file, folder, node)
              .redirectOutput(output.toFile())
              .start();
      try {
        awaitShown(MarkdownPage.text(MIGRATING, "text"), output);
        assertEquals(0, process.waitFor());
      } finally {
        process.destroyForcibly();
      }
    }
  }

  /// A block that begins with a comment applies only to the language that it names.
  private static boolean isFor(String name, String commands) {
    return !commands.startsWith("# ") || commands.startsWith("# " + name + "\n");
  }

  /// Waits until the output has the shown lines in order. The SDKs' logs can come between them.
  private static void awaitShown(String shown, Path output) throws Exception {
    List<String> parts =
        Pattern.compile("[…\n]+").splitAsStream(shown).map(Pattern::quote).toList();
    Pattern expected = Pattern.compile(String.join(".*?", parts), Pattern.DOTALL);
    Await.LONG.untilValue(
        "the output has " + shown,
        () -> Files.readString(output),
        printed -> expected.matcher(printed).find());
  }

  /// Returns a shell that runs `commands` with both SDKs installed.
  private static ProcessBuilder shell(String commands, Path project, NodeUnderTest node)
      throws Exception {
    ProcessBuilder shell = UserShell.of(commands, project, node.node.url());
    Map<String, String> environment = shell.environment();
    environment.put("CLASSPATH", ClientLibrary.PATH);
    environment.put(
        "PYTHONPATH",
        MarkdownPage.TOP.resolve("modules/sdks/python/src").toAbsolutePath().toString());
    environment.put("PYTHONUNBUFFERED", "1");
    environment.merge("PATH", System.getProperty("java.home") + "/bin:", (path, bin) -> bin + path);
    return shell.redirectErrorStream(true);
  }
}
