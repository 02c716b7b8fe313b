package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks `scripts/test NAME`, with a Maven that runs the script `build` and reports that every
/// test has passed.
@Tag("extended")
class NamedTestsScriptTest {
  private static final String MAVEN =
      """
      [ "$1" != --version ] || exit 0
      echo "$*" >>ran
      if [ -e build ]; then . ./build; fi
      mkdir -p modules/web/target/surefire-reports
      for class in PageTest NodeIT; do
        echo "<testcase name=\\"opens\\" classname=\\"p.$class\\">" \\
          >modules/web/target/surefire-reports/TEST-p.$class.xml
      done
      """;
  private static final String LIMITS = "modules/api/src/main/java/p/Limits.java";
  private static final String PAGE_TEST = "modules/web/src/test/java/p/PageTest.java";
  private static final String NODE_IT = "modules/system/src/test/java/p/NodeIT.java";
  private static final String ORIGINAL = "static final int MAX = 1; int get() { return 1; }";
  private static final FileTime COMPILED = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws IOException {
    project = new ScriptProject(directory);
    project.jdk("jdks/25", "25", true);
    project.script("jdks/25/bin/javap", "exec '" + jdkTool("javap") + "' \"$@\"");
    project.write("scripts/lib/tools.txt", "absent-tool its-package pages\n");
    project.script("mvnw", MAVEN);
    project.write("modules/api/pom.xml", "<artifactId>api</artifactId>\n");
    project.write(
        "modules/web/pom.xml", "<artifactId>web</artifactId>\n<artifactId>api</artifactId>\n");
    project.write(PAGE_TEST, "");
    project.write(NODE_IT, "");
  }

  private static Path jdkTool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name);
  }

  private List<String> ran() throws IOException {
    return Files.readAllLines(project.path("ran"));
  }

  private void compile(String source, String code, String output) throws IOException {
    project.write(source, "package p; " + code);
    String[] arguments = {
      "-cp",
      project.path("modules/api/target/classes").toString(),
      "-d",
      project.path(output).toString(),
      project.path(source).toString()
    };
    assertEquals(
        0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
  }

  /// Leaves the files that an earlier build of one source by Maven would have left.
  private Path built(String source, String code) throws IOException {
    boolean isTest = source.contains("/test/");
    String target = source.replaceAll("src/.*", "target/");
    String classes = target + (isTest ? "test-classes" : "classes");
    compile(source, code, classes);
    project.write(
        target
            + "maven-status/maven-compiler-plugin/%s/default-%1$s/inputFiles.lst"
                .formatted(isTest ? "testCompile" : "compile"),
        project.path(source) + "\n");
    Path file = project.path(classes + source.replaceAll(".*/java(/.*)java", "$1class"));
    Files.setLastModifiedTime(project.path(source), COMPILED);
    return Files.setLastModifiedTime(file, COMPILED);
  }

  /// Changes the members of a class that the test and another module use. Returns whether the class
  /// of that module is outdated after the test.
  private boolean testAfterChange(String members) throws Exception {
    built(LIMITS, "class Limits { " + ORIGINAL + " }");
    built(PAGE_TEST, "class PageTest { int max = Limits.MAX; }");
    Path other = built("modules/cli/src/main/java/p/Cli.java", "class Cli { int a = Limits.MAX; }");
    compile(LIMITS, "class Limits { " + members + " }", "next");
    project.write("build", "cp next/p/* modules/api/target/classes/p\n");
    project.run(0, "scripts/test PageTest");
    assertContains("useIncrementalCompilation=false", ran().getFirst());
    return Files.getLastModifiedTime(other).compareTo(COMPILED) < 0;
  }

  @Test
  void aNameSelectsItsModuleAndListsNoMissingTools() throws Exception {
    assertFalse(project.run(0, "scripts/test 'PageTest#opens'").contains("absent-tool"));
    assertContains("test -T 2 -pl modules/web -am -Dtest=PageTest#opens ", ran().getFirst());
  }

  @Test
  void unitTestsAndSystemTestsRunInOneBuild() throws Exception {
    project.run(0, "scripts/test PageTest NodeIT");
    assertContains("verify -Dit.test=NodeIT ", ran().getFirst());
    assertContains("-pl modules/web,modules/system -am -Dtest=PageTest ", ran().getFirst());
  }

  @Test
  void anUnknownClassOrMethodFails() throws Exception {
    assertContains("Similar names: PageTest", project.run(2, "scripts/test PageTst"));
    assertFalse(Files.exists(project.path("ran")));
    assertContains("No test matches PageTest#shuts", project.run(1, "scripts/test PageTest#shuts"));
  }

  @Test
  void aChangedBodyOutdatesNothing() throws Exception {
    assertFalse(testAfterChange(ORIGINAL.replace("return 1", "return 2") + " private int a;"));
    assertEquals(1, ran().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static final int MAX = 2; int get() { return 1; }",
        "static final int MAX = 1; long get() { return 1; }",
        ORIGINAL + " class Nested {}"
      })
  void aChangedSignatureOrConstantOutdatesItsUsersAndTestsAgain(String members) throws Exception {
    assertTrue(testAfterChange(members));
    assertEquals(2, ran().size());
  }
}
