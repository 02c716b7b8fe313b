package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which suites `scripts/test --changed` runs, in a Git repository with five modules.
@Tag("extended")
class AffectedScriptTest {
  private static final String COMMIT =
      "git add . && git -c user.name=test -c user.email=test@localhost commit -q -m change";

  private final StringBuilder modules = new StringBuilder();
  private ScriptProject project;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.GIT);
    assumeTrue(missing == null, missing);
    project = new ScriptProject(directory);
    module("modules/api", "scheduled-db-api", "scheduled-db");
    module("modules/web", "scheduled-db-web", "scheduled-db-api");
    module("modules/sdks/client", "client", "scheduled-db");
    module("jlink/image", "scheduled-db-image", "scheduled-db-web");
    module("modules/testing/system", "scheduled-db-system", "scheduled-db-image");
    project.write("pom.xml", modules.toString());
    project.write("modules/sdks/client/src/test/A.java", "Path.of(\"../../web/openapi.yaml\")");
    project.write(".gitignore", "target\nhome\nran\n");
    project.write("scripts/lib/tools.txt", "sh dash scripts\n");
    project.jdk("jdks/25", "25", true);
    for (String script :
        "mvnw check lint mutate test-installation test-python test-typescript".split(" ")) {
      String path = script.equals("mvnw") ? script : "scripts/" + script;
      project.script(path, "[ \"$1\" = --version ] || echo \"%s $*\" >>ran".formatted(script));
    }
    project.run(0, "git init -q -b main && " + COMMIT);
  }

  @ParameterizedTest
  @CsvSource({
    "modules/api/src/test/data.txt, modules/api",
    "modules/api/src/main/data.txt, installation jlink/image modules/api modules/testing/system modules/web python typescript",
    "modules/web/openapi.yaml, installation jlink/image modules/sdks/client modules/testing/system modules/web python typescript",
    "modules/sdks/client/src/main/data.txt, installation modules/sdks/client",
    "modules/api/DESIGN.md, modules/testing/system",
    ".mvn/jvm.config, installation jlink/image modules/api modules/sdks/client modules/testing/system modules/web python typescript",
    "modules/sdks/python/src/a.py, installation modules/testing/sdk modules/testing/system python",
    "biome.json, ''",
  })
  void aFileAffectsItsModuleTheDependentsAndItsReaders(String file, String suites)
      throws Exception {
    project.write(file, "new");
    assertEquals(suites, project.run(0, "scripts/affected | xargs").strip());
  }

  @Test
  void committedAndDeletedFilesCountSinceTheBase() throws Exception {
    project.write("modules/api/src/test/data.txt", "new");
    project.run(0, "git checkout -q -b work && " + COMMIT);
    assertEquals("modules/api\n", project.run(0, "scripts/affected"));
    assertEquals("", project.run(0, "scripts/affected HEAD"));
    Files.delete(project.path("modules/api/src/test/data.txt"));
    assertEquals("modules/api\n", project.run(0, "scripts/affected HEAD"));
  }

  @Test
  void anUnknownBaseIsRejected() throws Exception {
    assertContains("\"mian\" is not a commit", project.run(2, "scripts/test --changed mian"));
  }

  @Test
  void onlyTheAffectedModulesAreCheckedAndMarkedForTesting() throws Exception {
    project.write("modules/api/target/affected", "from an earlier run");
    project.write("modules/web/src/test/data.txt", "new");
    project.run(0, "scripts/test --changed");
    String ran = Files.readString(project.path("ran"));
    assertTrue(
        ran.matches(
            "check -pl modules/web -am\n(mvnw .* -Dtest.affected -pl modules/web -am\n){2}"),
        ran);
    assertTrue(Files.exists(project.path("modules/web/target/affected")));
    assertFalse(Files.exists(project.path("modules/api/target/affected")));
  }

  @Test
  void withoutAnAffectedSuiteOnlyTheLintersRun() throws Exception {
    project.run(0, "scripts/test --changed");
    assertEquals("lint \n", Files.readString(project.path("ran")));
  }

  @Test
  void aFailedLinterFailsTheRun() throws Exception {
    project.script("scripts/lint", "exit 1");
    project.run(0, COMMIT);
    assertContains("test: failed: linters", project.run(1, "scripts/test --quick --changed"));
  }

  private void module(String directory, String artifact, String dependency) throws IOException {
    modules.append("<module>").append(directory).append("</module>\n");
    project.write(
        directory + "/pom.xml",
        """
          <artifactId>%s</artifactId>
            <groupId>io.scheduleddb</groupId>
            <artifactId>%s</artifactId>
        """
            .formatted(artifact, dependency));
  }
}
