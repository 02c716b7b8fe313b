package io.scheduleddb.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks how `scripts/test` handles missing tools, in a copy of the scripts whose Maven only
/// writes a test report.
class ExternalProgramTest {
  private static final Path SCRIPTS = Path.of("../../../scripts");

  private static final String MAVEN =
      """
      #!/bin/sh
      mkdir -p jlink modules/web/target/surefire-reports
      cat >modules/web/target/surefire-reports/TEST-PageTest.xml <<'END'
      <testcase name="opens" classname="io.scheduleddb.web.PageTest" time="0.0">
        <skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
      org.opentest4j.TestAbortedException: Assumption failed: not installed: absent-tool
      END
      """;

  @TempDir private Path project;

  @Test
  void theScriptsKnowEveryProgramThatTestsNeed() throws IOException {
    List<String> listed =
        Files.readAllLines(SCRIPTS.resolve("lib/tools.txt")).stream()
            .filter(line -> !line.startsWith("#") && !line.startsWith("/"))
            .map(line -> line.split(" ")[0])
            .toList();
    assertEquals(
        Stream.of(ExternalProgram.values()).map(ExternalProgram::command).toList(), listed);
  }

  @Test
  void aRunWithoutAToolPassesAndListsTheSkippedTests() throws Exception {
    Result result = runTests("");
    assertEquals(0, result.status(), result.output());
    assertTrue(result.output().contains("1 in PageTest: not installed: absent-tool\n"));
    assertTrue(result.output().endsWith("sudo apt-get install its-package\n"), result.output());
  }

  @Test
  void aMissingToolFailsCiBeforeAnyTestRuns() throws Exception {
    Result result = runTests("true");
    assertEquals(1, result.status(), result.output());
    assertTrue(result.output().contains("absent-tool"), result.output());
    assertFalse(Files.exists(project.resolve("modules")));
  }

  @Test
  void aFailedTestOfTheTypeScriptSdkFailsTheRun() throws Exception {
    Files.createFile(project.resolve("sdk-is-broken"));
    assertEquals(1, runTests("").status());
  }

  private Result runTests(String ci) throws Exception {
    Files.createDirectories(project.resolve("scripts/lib"));
    for (String file : List.of("test", "lib/project.sh", "lib/tools.sh", "lib/skipped-tests.awk")) {
      Files.copy(SCRIPTS.resolve(file), project.resolve("scripts").resolve(file));
    }
    Files.writeString(
        project.resolve("scripts/lib/tools.txt"),
        "sh dash scripts\nabsent-tool its-package pages\n");
    Files.setPosixFilePermissions(
        Files.writeString(project.resolve("mvnw"), MAVEN),
        PosixFilePermissions.fromString("rwx------"));
    Files.setPosixFilePermissions(
        Files.writeString(
            project.resolve("scripts/test-typescript"), "#!/bin/sh\n! test -e sdk-is-broken\n"),
        PosixFilePermissions.fromString("rwx------"));
    ProcessBuilder builder = new ProcessBuilder("sh", "scripts/test").directory(project.toFile());
    builder.environment().put("CI", ci);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }
}
