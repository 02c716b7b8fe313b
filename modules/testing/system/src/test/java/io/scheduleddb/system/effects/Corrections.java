package io.scheduleddb.system.effects;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The differences from a release that are allowed, because `docs/upgrading.md` lists them as
/// corrections. `src/test/effects/README.md` describes the file.
final class Corrections {
  private static final String CORRECTS = "Corrects: ";
  private static final Pattern SECTION = Pattern.compile("## Upgrading from (\\d+\\.\\d+).*");

  private final List<String> differences = new ArrayList<>();

  /// Parses the list for the release `version`.
  ///
  /// @param upgrading the text of `docs/upgrading.md`
  /// @throws IllegalArgumentException if a difference has no entry in that text
  Corrections(String version, String list, String upgrading) {
    Set<String> entries = entriesSince(version, upgrading);
    boolean hasEntry = false;
    for (String line :
        list.lines().filter(each -> !each.isBlank() && !each.startsWith("#")).toList()) {
      if (line.startsWith(CORRECTS)) {
        hasEntry = true;
        if (!entries.contains(line.substring(CORRECTS.length()))) {
          throw new IllegalArgumentException(
              "\"%s\" names no entry of docs/upgrading.md; expected the first cell of a row for upgrades from %s or later"
                  .formatted(line, version));
        }
      } else if (hasEntry) {
        differences.add(line.strip());
      } else {
        throw new IllegalArgumentException(
            "\"%s\" has no entry; expected \"%s…\" before it".formatted(line, CORRECTS));
      }
    }
  }

  /// Returns the first cell of each table row in the sections for `version` and later releases.
  private static Set<String> entriesSince(String version, String upgrading) {
    Set<String> entries = new HashSet<>();
    boolean applies = false;
    boolean isInTable = false;
    for (String line : upgrading.lines().toList()) {
      if (line.startsWith("## ")) {
        Matcher section = SECTION.matcher(line);
        applies = section.matches() && !isBefore(section.group(1), version);
      } else if (applies && isInTable && line.startsWith("| ")) {
        entries.add(line.substring(2, line.indexOf(" | ")));
      }
      isInTable = line.startsWith("|---") || (isInTable && line.startsWith("|"));
    }
    return entries;
  }

  private static boolean isBefore(String version, String other) {
    return Arrays.compare(numbers(version), numbers(other)) < 0;
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }

  /// Returns the programs that the list names.
  Set<String> programs() {
    return differences.stream().map(line -> line.split(" ")[0]).collect(Collectors.toSet());
  }

  /// Returns the differences that the list lacks.
  List<String> unlisted(List<String> found) {
    return found.stream().filter(line -> !differences.contains(line)).toList();
  }

  /// Returns the listed differences of a program that no longer occur.
  List<String> outdated(String program, List<String> found) {
    return differences.stream()
        .filter(line -> line.startsWith(program + " ") && !found.contains(line))
        .toList();
  }
}
