package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks what `scripts/test` runs and reports, in a copy of the scripts whose Maven only writes
/// test reports.
@Tag("extended")
class TestScriptTest {
  private static final String MAVEN =
      """
      [ "$1" != --version ] || exit 0
      echo "$*" >maven-arguments
      if [ -e errors ]; then cat errors; exit 1; fi
      mkdir -p modules/web/target/surefire-reports
      cat >modules/web/target/surefire-reports/TEST-PageTest.xml <<'END'
      <testsuite name="io.scheduleddb.web.PageTest" time="72.4">
      <testcase name="opens" classname="io.scheduleddb.web.PageTest" time="0.0">
        <skipped type="org.opentest4j.TestAbortedException"><![CDATA[\
      org.opentest4j.TestAbortedException: Assumption failed: not installed: absent-tool]]></skipped>
      END
      [ -e java-is-broken ] || exit 0
      mkdir -p modules/testing/system/target/failsafe-reports
      cat >modules/testing/system/target/failsafe-reports/TEST-NodeIT.xml <<'END'
      <testcase name="starts" classname="io.scheduleddb.system.NodeIT" time="0.0">
        <failure message="expected: &lt;1&gt;&#10;more" type="AssertionError"><![CDATA[trace
        <error message="printed by the test">
      ]]></failure>
      <testcase name="stops" classname="io.scheduleddb.system.NodeIT" time="3.0">
        <error type="java.lang.NullPointerException"/>
      END
      echo '[INFO] Scheduled-DB :: SDK tests .......... SKIPPED'
      exit 1
      """;

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws IOException {
    project = new ScriptProject(directory);
    project.jdk("jdks/25", "25", true);
    project.write("scripts/lib/tools.txt", "sh dash scripts\nabsent-tool its-package pages\n");
    project.script("mvnw", MAVEN);
    project.script("scripts/test-typescript", "! test -e sdk-is-broken");
    project.script("scripts/test-installation", "");
    project.script("scripts/test-python", "");
    project.script("scripts/mutate", "");
  }

  @Test
  void theScriptsKnowEveryProgramThatTestsNeed() throws IOException {
    List<String> listed =
        Files.readAllLines(ScriptProject.SCRIPTS.resolve("lib/tools.txt")).stream()
            .filter(line -> !line.startsWith("#") && !line.startsWith("/"))
            .map(line -> line.split(" ")[0])
            .toList();
    assertEquals(
        Stream.of(ExternalProgram.values()).map(ExternalProgram::command).toList(), listed);
  }

  @Test
  void aRunWithoutAToolPassesAndListsTheSkippedTests() throws Exception {
    String output = project.run(0, "scripts/test --all");
    assertTrue(output.contains("1 in PageTest: not installed: absent-tool\n"));
    assertTrue(output.contains("sudo apt-get install its-package\n"), output);
  }

  @Test
  void aMissingToolFailsCiBeforeAnyTestRuns() throws Exception {
    String output = project.run(1, "CI=true scripts/test --all");
    assertTrue(output.contains("absent-tool"), output);
    assertFalse(Files.exists(project.path("maven-arguments")));
  }

  @Test
  void aFailedTestOfTheTypeScriptSdkFailsTheRun() throws Exception {
    project.write("sdk-is-broken", "");
    assertContains("test: failed: typescript", project.run(1, "scripts/test --remaining"));
  }

  @Test
  void theEverydaySuiteNeedsNeitherOptionalToolsNorTheTypeScriptSdk() throws Exception {
    project.write("sdk-is-broken", "");
    String output = project.run(0, "CI=true scripts/test");
    assertTrue(output.endsWith("test: passed\n"), output);
  }

  @Test
  void aFailedRunEndsWithTheTotalsAndTheFailedTests() throws Exception {
    project.write("java-is-broken", "");
    project.write("sdk-is-broken", "");
    String output = project.run(1, "scripts/test --all");
    assertEquals(
        """
        Not run because of a failure:
          SDK tests
          the stage integration
          the stage upgrade
          the stage typescript
          the stage python
          the stage installation
          the stage faults
        Steps, which took TIME in total:
          unit TIME, CPU TIME
          build TIME, CPU TIME
        Skipped tests:
            1 in PageTest: not installed: absent-tool
        Slowest classes:
            1:12 PageTest
        web          Tests run: 1, Failures: 0, Errors: 0, Skipped: 1, Time: 1:12
        system       Tests run: 2, Failures: 1, Errors: 1, Skipped: 0, Time: 0:03
        Total        Tests run: 3, Failures: 1, Errors: 1, Skipped: 1, Time: 1:15
        Failed tests:
          NodeIT.starts: expected: <1>
          NodeIT.stops: java.lang.NullPointerException
        test: failed: unit, build
        """,
        output
            .substring(output.indexOf("Not run"))
            .replaceAll("(took|unit|build|CPU) +\\d+:\\d\\d", "$1 TIME"));
  }

  @Test
  void aFailureOutsideTheTestsEndsWithItsCauseAndNotWithHints() throws Exception {
    project.write("errors", "[ERROR] Job.java:[1,1] cannot find symbol\n[ERROR] -> [Help 1]\n");
    String output = project.run(1, "scripts/test --all");
    String summary = output.substring(output.indexOf("Full output"));
    assertContains("Errors:\n  [ERROR] Job.java:[1,1] cannot find symbol\ntest: failed", summary);
    assertFalse(summary.contains("absent-tool"), summary);
  }

  @Test
  void macOsRunsTheUnitTestsAndListsTheRest() throws Exception {
    project.platform("Darwin", "arm64");
    project.jdk("jdks/25", "25", false);
    String output = project.run(0, "scripts/test");
    assertContains("they need Linux:\n  the image and its end-to-end tests\n", output);
    assertContains("!jlink/image", Files.readString(project.path("maven-arguments")));
  }

  @Test
  void aJdkThatCannotLinkRunsOnlyTheQuickSuite() throws Exception {
    project.jdk("jdks/25", "25", false);
    assertContains("scripts/test --quick runs", project.run(1, "scripts/test"));
    assertFalse(Files.exists(project.path("maven-arguments")));
    project.run(0, "scripts/test --quick");
  }

  @Test
  void tooFewOpenFilesOrTooLittleSpaceStopTheRunBeforeItStarts() throws Exception {
    assertContains("open files is 256", project.run(1, "ulimit -n 256; scripts/test"));
    project.freeSpace(1_200);
    assertContains("has 1200 MB free, but 1500 MB are needed", project.run(1, "scripts/test"));
    assertFalse(Files.exists(project.path("maven-arguments")));
  }
}
