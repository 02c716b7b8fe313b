package io.scheduleddb.system.effects;

import io.scheduleddb.testkit.releases.UpgradeSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The differences from a release that are allowed, because the changelog has their upgrade steps.
/// `src/test/effects/README.md` describes the file.
final class Corrections {
  private static final String UPGRADE_STEP = "Upgrade step:";

  private final List<String> differences = new ArrayList<>();

  /// Parses the list of a release.
  ///
  /// @throws IllegalArgumentException if a difference names none of the release's `steps`
  Corrections(String list, UpgradeSteps steps) {
    boolean hasStep = false;
    for (String line :
        list.lines().filter(each -> !each.isBlank() && !each.startsWith("#")).toList()) {
      if (line.startsWith(UPGRADE_STEP)) {
        steps.require(line.substring(UPGRADE_STEP.length()).strip());
        hasStep = true;
      } else if (hasStep) {
        differences.add(line.strip());
      } else {
        throw new IllegalArgumentException(
            "\"%s\" has no upgrade step; expected \"%s TITLE\" before it"
                .formatted(line, UPGRADE_STEP));
      }
    }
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
