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

/// Checks what `scripts/test` runs and reports, in a copy of the scripts whose Maven only writes
/// test reports.
class TestScriptTest {
  private static final Path SCRIPTS = Path.of("../../../scripts");

  private static final String MAVEN =
      """
      #!/bin/sh
      mkdir -p jlink modules/web/target/surefire-reports
      cat >modules/web/target/surefire-reports/TEST-PageTest.xml <<'END'
      <testcase name="opens" classname="io.scheduleddb.web.PageTest" time="0.0">
        <skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
      org.opentest4j.TestAbortedException: Assumption failed: not installed: absent-tool]]></skipped>
      END
      [ -e java-is-broken ] || exit 0
      [ "$1" != --version ] || exit 0
      mkdir -p modules/testing/system/target/failsafe-reports
      cat >modules/testing/system/target/failsafe-reports/TEST-NodeIT.xml <<'END'
      <testcase name="starts" classname="io.scheduleddb.system.NodeIT" time="0.0">
        <failure message="expected: &lt;1&gt;&#10;more" type="AssertionError"><![CDATA[trace
        <error message="printed by the test">
      ]]></failure>
      <testcase name="stops" classname="io.scheduleddb.system.NodeIT" time="0.0">
        <error type="java.lang.NullPointerException"/>
      END
      echo '[INFO] Scheduled-DB :: SDK tests .......... SKIPPED'
      exit 1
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
    Result result = runTests("", "--all");
    assertEquals(0, result.status(), result.output());
    assertTrue(result.output().contains("1 in PageTest: not installed: absent-tool\n"));
    assertTrue(result.output().contains("sudo apt-get install its-package\n"), result.output());
  }

  @Test
  void aMissingToolFailsCiBeforeAnyTestRuns() throws Exception {
    Result result = runTests("true", "--all");
    assertEquals(1, result.status(), result.output());
    assertTrue(result.output().contains("absent-tool"), result.output());
    assertFalse(Files.exists(project.resolve("modules")));
  }

  @Test
  void aFailedTestOfTheTypeScriptSdkFailsTheRun() throws Exception {
    Files.createFile(project.resolve("sdk-is-broken"));
    assertEquals(1, runTests("", "--remaining").status());
  }

  @Test
  void theEverydaySuiteNeedsNeitherOptionalToolsNorTheTypeScriptSdk() throws Exception {
    Files.createFile(project.resolve("sdk-is-broken"));
    Result result = runTests("true", "");
    assertEquals(0, result.status(), result.output());
    assertTrue(result.output().endsWith("test: passed\n"), result.output());
  }

  @Test
  void aFailedRunEndsWithTheTotalsAndTheFailedTests() throws Exception {
    Files.createFile(project.resolve("java-is-broken"));
    Files.createFile(project.resolve("sdk-is-broken"));
    Result result = runTests("", "--all");
    assertEquals(1, result.status(), result.output());
    assertEquals(
        """
        Not run because of a failure:
          SDK tests
          TypeScript SDK
          installation
          planted faults
        Skipped tests:
            1 in PageTest: not installed: absent-tool
        web        Tests run: 1, Failures: 0, Errors: 0, Skipped: 1
        system     Tests run: 2, Failures: 1, Errors: 1, Skipped: 0
        Total      Tests run: 3, Failures: 1, Errors: 1, Skipped: 1
        Failed tests:
          NodeIT.starts: expected: <1>
          NodeIT.stops: java.lang.NullPointerException
        test: failed: maven
        """,
        result.output().substring(result.output().indexOf("Not run")));
  }

  private Result runTests(String ci, String option) throws Exception {
    Files.createDirectories(project.resolve("scripts/lib"));
    for (String file : List.of("test", "lib/project.sh", "lib/tools.sh", "lib/test-summary.awk")) {
      Files.copy(SCRIPTS.resolve(file), project.resolve("scripts").resolve(file));
    }
    Files.writeString(
        project.resolve("scripts/lib/tools.txt"),
        "sh dash scripts\nabsent-tool its-package pages\n");
    script("mvnw", MAVEN);
    script("scripts/test-typescript", "#!/bin/sh\n! test -e sdk-is-broken\n");
    script("scripts/test-installation", "#!/bin/sh\n");
    script("scripts/mutate", "#!/bin/sh\n");
    ProcessBuilder builder =
        new ProcessBuilder("sh", "scripts/test", option).directory(project.toFile());
    builder.environment().put("CI", ci);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  private void script(String path, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(project.resolve(path), text),
        PosixFilePermissions.fromString("rwx------"));
  }
}
