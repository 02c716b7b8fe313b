package io.scheduleddb.testkit.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks which tests `scripts/lib/checkers.txt` excludes from reruns.
@Tag("extended")
class CheckersScriptTest {
  private static final Path ROOT = ScriptProject.SCRIPTS.getParent().toAbsolutePath();

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws IOException {
    project = new ScriptProject(directory);
  }

  private String objection(Path root, String file) throws Exception {
    project.environment.put("ROOT", root.toString());
    return project.run(
        0,
        """
        cd "$ROOT" && . scripts/lib/checkers.sh &&
          file=$(find modules -name target -prune -o -name %s -print) && [ -f "$file" ] &&
          rerun_objection "$file"
        """
            .formatted(file));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RandomHistoryTest.java",
        "ReleasedLogsTest.java",
        "FoundingModelTest.java",
        "StoreHistoryTest.java",
        "PartitionIT.java",
        "KillLoopIT.java",
        "RollingUpgradeIT.java",
        "replay-property.test.ts",
        "test_generated_handlers.py",
        "test_value_property.py"
      })
  void theSimulationAndTheCheckersAreNeverRerun(String file) throws Exception {
    assertNotEquals("", objection(ROOT, file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ApiKeysIT.java", "worker.test.ts", "test_client.py"})
  void ordinaryTestsMayBeRerun(String file) throws Exception {
    assertEquals("", objection(ROOT, file));
  }

  @Test
  void aNewTestIsRecognizedThroughItsHelpers() throws Exception {
    String tests = "modules/a/src/test/java/p/";
    project.write(tests + "NewIT.java", "Outer.run();");
    project.write(tests + "Outer.java", "new Inner();");
    project.write(tests + "Inner.java", "import io.scheduleddb.testkit.trial.Trial;");
    assertEquals(
        "runs the checkers of the guarantees\n", objection(project.path(""), "NewIT.java"));
  }

  /// The script doesn't examine this helper, so it must not hide a trial from its callers.
  @Test
  void everyMethodOfClustersThatUsesATrialDeclaresIt() throws IOException {
    Path file =
        ROOT.resolve("modules/testing/system/src/test/java/io/scheduleddb/system/Clusters.java");
    for (String member : Files.readString(file).replaceAll("///.*", "").split("\n  static ")) {
      if (!member.startsWith("package") && member.matches("(?s).*[Tt]rial.*")) {
        assertTrue(member.substring(0, member.indexOf('{')).contains("Trial"), member);
      }
    }
  }
}
