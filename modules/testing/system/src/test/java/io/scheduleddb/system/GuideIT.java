package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.system.MarkdownPage.Block;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the manual's commands and compares their output with what the manual shows. The TypeScript
/// SDK's `manual.test.ts` runs the tutorial, and the guides that use the test clock.
class GuideIT {
  private static final String NODE = "localhost:8080";

  /// Matches commands that contact a node: curl and our CLI.
  private static final Pattern ASKING =
      Pattern.compile("localhost:8080|^scheduled-db ", Pattern.MULTILINE);

  private static final Set<String> REPLIES = Set.of("json", "text");

  /// Makes curl print its `Warning` headers, as the CLI does.
  private static final String SHOW_WARNINGS =
      """
      curl() (
        headers=$(mktemp ./headers.XXXXXX)
        command curl -D "$headers" "$@" || exit
        grep '^Warning: ' "$headers" >&2 || :
      )
      """;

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

  /// Runs each shell block that contacts a node, in order. A following JSON or text block is its
  /// expected output; without one, no request may be rejected.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.md",
        "docs/guides/api.md",
        "docs/guides/calendars.md",
        "docs/guides/cli.md",
        "docs/reference/http.md",
        "docs/guides/explain-and-simulate.md"
      })
  @Timeout(180)
  void printsWhatThePageShows(String page) throws Exception {
    Prerequisites.require(ExternalProgram.CURL);
    List<Block> blocks = MarkdownPage.blocks(page);
    int port = URI.create(node.receiver.url("")).getPort();
    for (int i = 0; i < blocks.size(); i++) {
      Block block = blocks.get(i);
      if (block.language().equals("yaml")) {
        // The page names this file.
        Files.writeString(
            Files.createDirectories(folder.resolve("jobs")).resolve("a.yaml"), block.text());
      }
      if (block.language().equals("sh") && ASKING.matcher(block.text()).find()) {
        String place = page + ":" + block.line();
        String printed = printed(place, here(block.text(), port));
        if (i + 1 < blocks.size() && REPLIES.contains(blocks.get(i + 1).language())) {
          MarkdownPage.assertShown(place, blocks.get(i + 1).text(), printed);
        } else {
          assertFalse(printed.contains("/problems/"), () -> place + ": " + printed);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/reference/worker-protocol.md", "docs/guides/long-running-jobs.md"})
  @Timeout(180)
  void thePagesAboutLeasesPrintWhatTheyShow(String page) throws Exception {
    runInOneShell(page);
  }

  /// Runs a page whose variables or receiver must outlive the block that creates them.
  private static void runInOneShell(String page) throws Exception {
    Prerequisites.require(ExternalProgram.CURL, ExternalProgram.PYTHON3);
    StringBuilder commands = new StringBuilder();
    StringBuilder shown = new StringBuilder();
    for (Block block : MarkdownPage.blocks(page)) {
      (block.language().equals("sh") ? commands : shown).append(block.text());
    }
    String script = here(commands.toString(), NodePlace.freePort());
    MarkdownPage.assertShown(page, shown.toString(), printed(page, script));
  }

  /// Adapts commands to this test's node and a receiver on `port`, with longer waits for a busy
  /// machine.
  private static String here(String commands, int port) {
    return commands
        .replace(NODE, URI.create(node.node.url()).getAuthority())
        .replaceAll("\\b9000\\b", Integer.toString(port))
        .replaceAll("(?m)^sleep \\d+$", "$0; sleep 3")
        .replace("https://example.com", "http://localhost:" + port);
  }

  /// Returns the commands' standard output and error, and stops their background processes.
  private static String printed(String place, String commands) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder shell =
        UserShell.of(
                "trap '[ -z \"$!\" ] || kill $!' EXIT\n" + SHOW_WARNINGS + commands,
                folder,
                node.node.url())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // Hide curl's progress meter, which a terminal doesn't show either.
    Files.writeString(folder.resolve(".curlrc"), "silent\nshow-error\n");
    shell.environment().put("CURL_HOME", folder.toString());
    int status = shell.start().waitFor();
    String printed = Files.readString(output);
    assertEquals(0, status, () -> place + " failed: " + printed);
    assertFalse(printed.contains("Warning: "), () -> place + " warned: " + printed);
    return printed;
  }
}
