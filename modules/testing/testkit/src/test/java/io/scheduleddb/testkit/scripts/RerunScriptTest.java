package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks how `.ci/run` reruns failed test classes. Maven, Node.js and Python are imitations, which
/// run the script `plan/NAME.N` when they are called for the Nth time under that name.
@Tag("extended")
class RerunScriptTest {
  private static final String PLAY =
      """
      cd "$ROOT"
      name=$1
      shift
      echo "$name $*" >>ran
      plan=plan/$name.$(grep -c "^$name " ran)
      # Writes the report $1 with the class name $2, and tests such as "opens:failure".
      report() {
        mkdir -p "${1%/*}"
        file=$1 class=$2
        shift 2
        for test; do
          echo "<testcase name=\\"${test%:*}\\" classname=\\"$class\\">"
          [ "${test#*:}" = passed ] || echo "<${test#*:} message=\\"too late\\"/>"
        done >"$file"
      }
      java() {
        file=modules/$1/target/$2-reports/TEST-p.$3.xml class=p.$3
        shift 3
        report "$file" "$class" "$@"
      }
      if [ -e "$plan" ]; then . "./$plan"; fi
      """;
  private static final String MAVEN =
      """
      case "$*" in
        *--version*) ;;
        *-DskipTests*) play build ;;
        *-DskipITs*) play unit "$@" ;;
        *UpgradeIT*) play upgrade "$@" ;;
        *) play integration "$@" ;;
      esac
      """;
  private static final String PAGE = "java web surefire PageTest ";

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws IOException {
    project = ScriptProject.withCi(directory);
    project.environment.put("ROOT", project.path("").toString());
    project.script("bin/play", PLAY);
    project.script("mvnw", MAVEN);
    project.script("scripts/check", "play check");
    project.write("modules/web/src/test/java/p/PageTest.java", "");
  }

  private void plan(String name, String... calls) throws IOException {
    for (int i = 0; i < calls.length; i++) {
      project.write("plan/" + name + "." + (i + 1), calls[i] + "\n");
    }
  }

  private List<String> calls(String name) throws IOException {
    return Files.readAllLines(project.path("ran")).stream()
        .filter(line -> line.startsWith(name + " "))
        .toList();
  }

  @Test
  void aClassThatPassesAloneIsReportedAsFlakyWithItsFirstFailure() throws Exception {
    plan("unit", PAGE + "opens:failure closes:passed", PAGE + "opens:passed closes:passed");
    String output = project.run(0, ".ci/run check unit");
    String report = "target/reruns/modules/web/target/surefire-reports/TEST-p.PageTest.xml";
    assertEquals(
        """
        flaky: PageTest in web
          First failure: p.PageTest.opens: too late
          Report: %s
        ci: passed: check, unit
        """
            .formatted(report),
        output.substring(output.indexOf("flaky: ")));
    assertContains("<failure", Files.readString(project.path(report)));
    assertContains("-Dmaven.test.failure.ignore", calls("unit").getFirst());
    assertContains("-pl modules/web -am -Dtest=p.PageTest", calls("unit").getLast());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAGE + "opens:failure",
        PAGE + "opens:passed closes:error",
        PAGE + "opens:skipped closes:passed",
        PAGE + "closes:passed",
        PAGE + "opens:passed; exit 1",
        "true"
      })
  void aRerunCountsOnlyIfItSucceedsAndTheFailedTestPasses(String rerun) throws Exception {
    plan("unit", PAGE + "opens:failure", rerun);
    assertContains("failed again: PageTest in web", project.run(1, ".ci/run unit"));
    assertEquals(2, calls("unit").size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exit 1",
        "exit 3",
        "echo '[ERROR] There was a timeout in the fork'",
        "echo '[ERROR] The forked VM terminated without properly saying goodbye'",
        "printf 'See %s for the individual test results.\\n' web storage"
      })
  void aStageThatMayHaveLeftTestsUnrunIsNotRerun(String end) throws Exception {
    plan("unit", PAGE + "opens:failure; " + end, PAGE + "opens:passed");
    assertTrue(project.run(1, ".ci/run unit").endsWith("ci: failed: unit\n"));
    assertEquals(1, calls("unit").size());
  }

  @Test
  void aFlakyClassDoesNotExcuseAnotherFailure() throws Exception {
    plan("unit", PAGE + "opens:failure", PAGE + "opens:passed");
    plan("check", "exit 1");
    assertTrue(project.run(1, ".ci/run check unit").endsWith("ci: failed: check\n"));
    Files.delete(project.path("ran"));
    project.script("scripts/mutate", "exit 3");
    assertTrue(project.run(1, ".ci/run unit faults").endsWith("ci: failed: unit, faults\n"));
  }

  @Test
  void threeFlakyClassesPassAndFourFail() throws Exception {
    String failures = "for c in $CLASSES; do java web surefire ${c}Test opens:error; done";
    String passes = failures.replace("error", "passed");
    plan("unit", failures, passes, passes, passes, passes);
    for (String name : List.of("A", "B", "C", "D")) {
      project.write("modules/web/src/test/java/p/" + name + "Test.java", "");
    }
    project.run(0, "CLASSES='A B C' .ci/run unit");
    Files.delete(project.path("ran"));
    assertContains("4 classes failed", project.run(1, "CLASSES='A B C D' .ci/run unit"));
  }

  @Test
  void aNestedClassWithAFailedSetupIsRerunAsItsOuterClassInItsOwnModule() throws Exception {
    project.write("modules/testing/sdk/src/test/java/p/ShopIT.java", "");
    plan(
        "integration",
        "java testing/sdk failsafe ShopIT a:passed; java testing/system failsafe 'ShopIT$In' :error",
        "java testing/system failsafe 'ShopIT$In' a:passed");
    assertContains("flaky: ShopIT in system", project.run(0, ".ci/run integration"));
    assertContains(
        "-pl modules/testing/system -am -Dit.test=p.ShopIT", calls("integration").getLast());
  }

  @Test
  void aTestOfTheUpgradeStageIsRerunWithItsOptions() throws Exception {
    project.write("modules/testing/system/src/test/java/p/AnUpgradeIT.java", "");
    String test = "java testing/system failsafe AnUpgradeIT ";
    plan("upgrade", test + "a:failure", test + "a:passed");
    project.run(0, ".ci/run upgrade");
    assertEquals(calls("upgrade").getFirst(), calls("upgrade").getLast());
  }

  @Test
  void aCheckerIsNotRerun() throws Exception {
    project.write("modules/web/src/test/java/p/PageTest.java", "// Never rerun: it finds races.");
    plan("unit", PAGE + "opens:failure", PAGE + "opens:passed");
    assertContains("not rerun: PageTest in web, which has", project.run(1, ".ci/run unit"));
    assertEquals(1, calls("unit").size());
  }

  @Test
  void aTypeScriptFileIsRerunUnlessItCrashedOrDidNotCompile() throws Exception {
    project.environment.put("SCHEDULED_DB", "sh");
    project.script(
        "bin/tsc",
        "mkdir -p target/build/test; cd target/build/test; touch a.test.js b.test.js; play tsc");
    project.script("bin/node", "for f; do :; done; [ $1 = -e ] || play $(basename $f .test.js)");
    project.write("modules/sdks/typescript/test/a.test.ts", "");
    String report = "report modules/sdks/typescript/target/test-reports/TEST-a.xml test ";
    plan("a", report + "polls:failure; exit 1", report + "polls:passed");
    assertContains("flaky: a.test.ts\n", project.run(0, ".ci/run typescript"));
    assertEquals(1, calls("b").size());

    Files.delete(project.path("ran"));
    plan("a", report + "polls:failure a.test.js:failure; exit 1");
    assertFalse(project.run(1, ".ci/run typescript").contains("Rerunning"));

    Files.delete(project.path("ran"));
    plan("tsc", "exit 3");
    assertFalse(project.run(1, ".ci/run typescript").contains("Rerunning"));
  }

  @Test
  void aPythonFileIsRerunOnTheVersionThatFailedUnlessPytestStopped() throws Exception {
    project.environment.put("SCHEDULED_DB", "sh");
    project.write("scripts/lib/python.sh", "OTHER_PYTHON_VERSIONS=3.11\nhas_python_tools() { :; }");
    project.environment.put("PYTHON_TOOLS", project.path("python").toString());
    project.script("python/bin/python", "play default");
    project.script("python-3.11/bin/python", "play oldest \"$@\"");
    project.write("modules/sdks/python/tests/test_a.py", "");
    String report =
        "report modules/sdks/python/target/test-reports/TEST-python-3.11.xml tests.test_a ";
    plan("oldest", report + "test_x:failure; exit 1", report + "test_x:passed");
    assertContains("flaky: test_a.py on Python 3.11\n", project.run(0, ".ci/run python"));
    assertTrue(calls("oldest").getLast().endsWith(".xml tests/test_a.py"));
    assertEquals(1, calls("default").size());

    Files.delete(project.path("ran"));
    plan("oldest", report + "test_x:failure; exit 2");
    assertFalse(project.run(1, ".ci/run python").contains("Rerunning"));
  }
}
