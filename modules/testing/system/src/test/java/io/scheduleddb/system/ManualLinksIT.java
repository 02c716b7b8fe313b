package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every relative link in the README and the manual points to an existing file and heading.
class ManualLinksIT {
  private static final Path TOP = Path.of("../../..").toAbsolutePath().normalize();
  private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]*)#?([^)\\s]*)\\)");
  private static final List<Path> RELEASED_PATHS =
      Stream.of("alerts.md", "disk.md", "integrity.md", "metrics.md", "typescript.md")
          .map(Path::of)
          .toList();

  private static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(TOP.resolve("docs"));
        Stream<Path> kubernetes = Files.list(TOP.resolve("k8s"));
        Stream<Path> sdks = Files.walk(TOP.resolve("modules/sdks"), 2);
        Stream<Path> examples = Files.walk(TOP.resolve("examples"), 2)) {
      Stream<Path> pages =
          Stream.of(docs, kubernetes, sdks, examples)
              .flatMap(files -> files)
              .filter(each -> each.toString().endsWith(".md"));
      return Stream.concat(
              Stream.of(
                      "README.md",
                      "CONTRIBUTING.md",
                      "SECURITY.md",
                      "CHANGELOG.md",
                      "modules/README.md")
                  .map(TOP::resolve),
              pages)
          .sorted()
          .toList();
    }
  }

  @Test
  void everyLinkHasATarget() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      Matcher link = LINK.matcher(Files.readString(page));
      while (link.find()) {
        Path target =
            link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
        boolean found = Files.exists(target);
        if (found && !link.group(2).isEmpty()) {
          found = headings(target).contains(link.group(2));
        }
        if (!found) {
          broken.add(TOP.relativize(page) + ": " + link.group());
        }
      }
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    Path docs = TOP.resolve("docs");
    String index = Files.readString(docs.resolve("README.md"));
    for (Path page : pages()) {
      String link = "(" + docs.relativize(page) + ")";
      if (page.startsWith(docs) && !page.endsWith("README.md")) {
        assertTrue(index.contains(link) || RELEASED_PATHS.contains(docs.relativize(page)), link);
      }
    }
  }

  /// Other tests run the guides' examples, so a copy must not differ from its original.
  @ParameterizedTest
  @CsvSource({"client,java", "junit,testing", "outbox,outbox", "spring,spring"})
  void theReadmeOfALibraryHasTheExampleOfItsGuide(String library, String guide) throws IOException {
    String original = Files.readString(TOP.resolve("docs/sdks/" + guide + ".md"));
    for (String language : List.of("xml", "java")) {
      String copy = MarkdownPage.text("modules/sdks/" + library + "/README.md", language);
      assertTrue(original.contains(copy), copy);
    }
  }

  @Test
  void thePathsInReleasedAlertsAndMessagesExist() {
    for (Path page : RELEASED_PATHS) {
      assertTrue(Files.exists(TOP.resolve("docs").resolve(page)), page.toString());
    }
  }

  /// Returns the anchors of a page's headings.
  private static List<String> headings(Path page) {
    try (Stream<String> lines = Files.lines(page)) {
      return lines
          .filter(line -> line.startsWith("#"))
          .map(line ->
              line.replaceFirst("^#+ ", "")
                  .toLowerCase(Locale.ROOT)
                  .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                  .replace(' ', '-'))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
