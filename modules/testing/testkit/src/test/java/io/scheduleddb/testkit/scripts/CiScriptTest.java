package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks which stages `.ci/run` runs and reports, in a copy of the scripts that installs nothing.
/// Each stage only records its name, and fails if the variable `BROKEN` contains that name.
@Tag("extended")
class CiScriptTest {
  private static final Path WORKFLOW = Path.of("../../../.github/workflows/ci.yml");
  private static final String MAVEN =
      """
      case "$*" in
        *--version*) ;;
        *-DskipTests*) record build ;;
        *-DskipITs*) record unit ;;
        *RollingUpgradeIT*) record upgrade ;;
        *) record integration ;;
      esac
      """;

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws IOException {
    project = ScriptProject.withCi(directory);
    project.script("bin/record", "echo $1 >>ran; case $BROKEN in *$1*) exit 1 ;; esac");
    project.script("mvnw", MAVEN);
    project.script("scripts/check", "record check");
    project.script("scripts/mutate", "record faults");
    for (String stage : List.of("typescript", "python", "installation")) {
      project.script("scripts/test-" + stage, "record " + stage);
    }
  }

  private List<String> stages() throws Exception {
    return List.of(project.run(0, ".ci/run --list").strip().split(" "));
  }

  private List<String> ran() throws IOException {
    return Files.readAllLines(project.path("ran"));
  }

  private List<String> failedStages(String command) throws Exception {
    String last = project.run(1, command).lines().toList().getLast();
    return Stream.of(last.replace("ci: failed: ", "").split(", ")).sorted().toList();
  }

  @Test
  void withoutArgumentsEveryStageRunsOnce() throws Exception {
    assertContains("ci: passed", project.run(0, ".ci/run"));
    assertEquals(stages().stream().sorted().toList(), ran().stream().sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "unit"})
  void aStageThatCompilesByItselfRunsAlone(String stage) throws Exception {
    assertEquals(List.of(stage), failedStages("BROKEN=%s .ci/run %1$s".formatted(stage)));
    assertEquals(List.of(stage), ran());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"integration", "upgrade", "typescript", "python", "installation", "faults"})
  void anotherStageRunsAloneAfterABuild(String stage) throws Exception {
    project.run(0, ".ci/run " + stage);
    assertEquals(List.of("build", stage), ran());
  }

  @Test
  void everyFailedStageIsReported() throws Exception {
    List<String> all = stages().stream().sorted().toList();
    assertEquals(all, failedStages("BROKEN=" + String.join(",", all) + " .ci/run"));
    assertEquals(List.of("python", "unit"), failedStages("BROKEN=unit,python .ci/run"));
  }

  @Test
  void aStageThatCannotStartFails() throws Exception {
    assertEquals(List.of("build"), failedStages("BROKEN=build .ci/run python"));
    project.freeSpace(100);
    assertEquals(List.of("python", "unit"), failedStages(".ci/run check unit python"));
  }

  @Test
  void anUnknownStageIsRejectedBeforeAnythingRuns() throws Exception {
    assertContains(
        "no stage \"pyton\"; expected one of: check unit", project.run(2, ".ci/run unit pyton"));
    assertFalse(Files.exists(project.path("ran")));
  }

  @Test
  void theWorkflowRunsEveryStage() throws Exception {
    assertContains("stage: " + stages(), Files.readString(WORKFLOW));
  }
}
