package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the fenced code blocks of a page of the manual.
final class MarkdownPage {
  /// The repository root.
  static final Path TOP = Path.of("../../..");

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w+)\\n(.*?)^```$");

  /// In a page's expected output, this matches any text or none.
  private static final String LEFT_OUT = "…";

  /// A code block.
  ///
  /// @param language the word after the opening fence
  /// @param line its first line in the page, for messages
  record Block(String language, String text, long line) {}

  private MarkdownPage() {}

  /// Returns the blocks of a page, whose path is relative to the repository root.
  static List<Block> blocks(String page) throws IOException {
    String text = Files.readString(TOP.resolve(page));
    List<Block> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      long line = 1 + text.substring(0, matcher.start()).lines().count();
      blocks.add(new Block(matcher.group(1), matcher.group(2), line));
    }
    return blocks;
  }

  /// Returns the text of a page's first block in `language`.
  static String text(String page, String language) throws IOException {
    return blocks(page).stream()
        .filter(block -> block.language().equals(language))
        .map(Block::text)
        .findFirst()
        .orElseThrow();
  }

  /// Asserts that the output matches what a page shows.
  ///
  /// @param place the location in the manual, for messages
  static void assertShown(String place, String shown, String printed) {
    String expected =
        shown
            .strip()
            .lines()
            .map(line ->
                Arrays.stream(line.split(LEFT_OUT, -1))
                    .map(Pattern::quote)
                    .collect(Collectors.joining(".*")))
            .collect(Collectors.joining("\\s*"));
    boolean fits = Pattern.compile(expected, Pattern.DOTALL).matcher(printed.strip()).matches();
    assertTrue(fits, () -> place + " shows\n" + shown + "and what was printed is\n" + printed);
  }
}
