package io.scheduleddb.testkit.checker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Reads tables of examples from the manual, so that tests can run them.
public final class ManualTable {
  private ManualTable() {}

  /// Returns the rows of the first table in a section. The first column is omitted, because it only
  /// states the rule that the row illustrates.
  public static List<List<String>> rows(Path page, String section) throws IOException {
    return Files.readString(page)
        .split("\n## " + section + "\n", -1)[1]
        .split("\n## ", 2)[0]
        .lines()
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(line -> line.substring(1, line.length() - 1).split("\\|", -1))
        .map(cells -> Arrays.stream(cells).skip(1).map(ManualTable::cell).toList())
        .toList();
  }

  private static String cell(String text) {
    return text.replace("`", "").strip();
  }
}
