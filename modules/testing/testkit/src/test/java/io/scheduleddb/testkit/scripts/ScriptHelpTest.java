package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs copies of the scripts, so that one that ignores the flag can't change the project.
class ScriptHelpTest {
  @Test
  void everyScriptPrintsItsUsage(@TempDir Path directory) throws Exception {
    ScriptProject project = new ScriptProject(directory);
    try (Stream<Path> files = Files.list(Path.of("../../../scripts"))) {
      for (Path script : files.filter(Files::isRegularFile).toList()) {
        String summary = Files.readAllLines(script).get(1).substring("# ".length());
        assertContains(summary, project.run(0, "scripts/" + script.getFileName() + " --help"));
      }
    }
  }
}
