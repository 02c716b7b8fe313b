package io.scheduleddb.testkit.releases;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The upgrade steps that the changelog lists for the users of a release.
///
/// A step is a list item under the heading `### Upgrade steps` that begins with a bold title.
public final class UpgradeSteps {
  private static final String HEADING = "### Upgrade steps";
  private static final Pattern STEP = Pattern.compile("(?:-|\\d+\\.) \\*\\*(.+?)\\*\\*.*");

  private final String release;
  private final List<String> titles;

  private UpgradeSteps(String release, List<String> titles) {
    this.release = release;
    this.titles = titles;
  }

  /// Returns the steps of all sections that are newer than `release`, which are those above its
  /// own.
  ///
  /// @param changelog the text of `CHANGELOG.md`
  /// @throws IllegalArgumentException if the changelog has no section for the release
  public static UpgradeSteps from(String release, String changelog) {
    List<String> titles = new ArrayList<>();
    boolean isInSteps = false;
    for (String line : changelog.lines().toList()) {
      if (line.equals("## " + release)) {
        return new UpgradeSteps(release, titles);
      }
      Matcher step = STEP.matcher(line);
      if (line.startsWith("## ") || line.startsWith("### ")) {
        isInSteps = line.equals(HEADING);
      } else if (isInSteps && step.matches()) {
        titles.add(withoutPeriod(step.group(1)));
      }
    }
    throw new IllegalArgumentException(
        "CHANGELOG.md has no section for %s; expected \"## %s\"".formatted(release, release));
  }

  /// Checks that a step has this title. A final period doesn't matter.
  ///
  /// @throws IllegalArgumentException if there is no such step
  public void require(String title) {
    if (!titles.contains(withoutPeriod(title))) {
      throw new IllegalArgumentException(
          "CHANGELOG.md has no upgrade step \"%s\"; expected a bold title under \"%s\" in a section after %s: %s"
              .formatted(title, HEADING, release, titles));
    }
  }

  private static String withoutPeriod(String title) {
    return title.strip().replaceFirst("\\.$", "");
  }
}
