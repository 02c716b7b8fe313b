package io.scheduleddb.system.effects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.scheduleddb.testkit.releases.UpgradeSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs that were recorded from each release, and compares their effects. See
/// `src/test/effects/README.md`.
class ReleasedEffectsIT {
  private static final Path CHANGELOG = Path.of("../../../CHANGELOG.md");

  private static TestNodeProcess node;

  @TempDir Path directory;

  @BeforeAll
  static void start() throws IOException {
    node = new TestNodeProcess(Path.of(System.getProperty("scheduled-db.image")));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @TestFactory
  List<DynamicTest> releasedProgramsHaveTheSameEffectsExceptForListedCorrections()
      throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (RecordedRelease release : RecordedRelease.all()) {
      List<Recording> recordings = Recording.readAll(release.directory());
      Differences differences = new Differences(recordings);
      Corrections corrections =
          new Corrections(
              Files.readString(release.corrections()),
              UpgradeSteps.from(release.version(), Files.readString(CHANGELOG)));
      Set<String> unknown = new TreeSet<>(corrections.programs());
      for (Recording recording : recordings) {
        String name = recording.program().name();
        unknown.remove(name);
        tests.add(
            dynamicTest(
                release.version() + " " + name,
                () -> compare(release, recording, differences, corrections)));
      }
      assertEquals(Set.of(), unknown, release.corrections() + " names unknown programs");
    }
    return tests;
  }

  private void compare(
      RecordedRelease release, Recording released, Differences differences, Corrections corrections)
      throws IOException, InterruptedException {
    Program program = released.program();
    List<String> found = differences.between(released, ProgramRun.of(program, node, directory, 0));
    List<String> unlisted = corrections.unlisted(found);
    assertTrue(
        unlisted.isEmpty(),
        () ->
            "%s has other effects than in release %s. Restore them, or list them with their upgrade step in %s:%n%s"
                .formatted(
                    program.name(),
                    release.version(),
                    release.corrections(),
                    withSteps(program, unlisted)));
    assertEquals(
        List.of(),
        corrections.outdated(program.name(), found),
        release.corrections() + " lists differences that don't occur");
  }

  /// Puts each step before its differences, as a comment.
  private static String withSteps(Program program, List<String> differences) {
    StringBuilder text = new StringBuilder();
    int lastStep = 0;
    for (String difference : differences) {
      int step = Integer.parseInt(difference.split(" ")[1]);
      if (step != lastStep) {
        text.append("# ").append(program.lines().get(step - 1)).append('\n');
      }
      lastStep = step;
      text.append(difference).append('\n');
    }
    return text.toString();
  }
}
