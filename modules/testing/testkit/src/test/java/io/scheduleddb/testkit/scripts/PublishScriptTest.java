package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `scripts/publish` in a tagged repository. The programs that build or upload only record
/// their name and first argument, and fail if the variable `BROKEN` has that value.
@Tag("extended")
class PublishScriptTest {
  private static final Path VALUES = Path.of("../../../k8s/helm/scheduled-db/values.yaml");
  private static final String UPLOAD = "scripts/publish upload v2.1.0";
  private static final String RECORD =
      """
      call="${0##*/}${1:+ $1}"
      echo "$call" >>target/calls
      if [ "$call" = 'gh api' ]; then echo "$PUBLISHED"; fi
      [ "$call" != "$BROKEN" ]
      """;
  private static final String TAG_AND_STAGE =
      """
      set -e
      git init -q && git config user.name Test && git config user.email test@example.com
      git add pom.xml CHANGELOG.md -f && git commit -qm Release && git tag v2.1.0
      cd target/release
      mkdir helm maven && touch maven/client.jar scheduled-db-2.1.0.jar
      tar -C .. -czf helm/scheduled-db-2.1.0.tgz scheduled-db
      sha256sum *.jar */* >SHA256SUMS
      """;

  private ScriptProject project;

  @BeforeEach
  void createProject(@TempDir Path directory) throws Exception {
    project = new ScriptProject(directory);
    project.write("pom.xml", "<artifactId>scheduled-db</artifactId>\n<version>2.1.0</version>\n");
    project.write("CHANGELOG.md", "## 2.1\n## 2.0\n");
    project.write(".gitignore", "*\n");
    project.write("target/calls", "");
    project.write("target/release/notes.txt", "This file wasn't staged.");
    project.write("target/scheduled-db/values.yaml", Files.readString(VALUES));
    for (String program : List.of("docker", "helm", "gh")) {
      project.script("bin/" + program, RECORD);
    }
    for (String script : List.of("release", "test-installation", "docs", "container")) {
      project.script("scripts/" + script, RECORD);
    }
    project.environment.put("GITHUB_REPOSITORY", "Acme/Jobs");
    project.environment.put("GH_TOKEN", "the-token");
    project.environment.put("DEBEMAIL", "test@example.com");
    project.run(0, TAG_AND_STAGE);
  }

  private String calls() throws IOException {
    return String.join(", ", Files.readAllLines(project.path("target/calls")));
  }

  @Test
  void aBuildFailsWithTheTestsOfItsFiles() throws Exception {
    project.run(0, "scripts/publish build v2.1.0");
    assertEquals("release, test-installation target/release, docs", calls());
    project.run(1, "BROKEN='test-installation target/release' scripts/publish build v2.1.0");
  }

  @Test
  void anUploadCreatesTheReleaseLastAndHidesTheToken() throws Exception {
    assertFalse(project.run(0, "PUBLISHED=v2.0.0 " + UPLOAD).contains("the-token"));
    assertEquals(
        "gh api, docker load, docker load, docker login, helm registry, docker push, docker push,"
            + " docker buildx, helm push, gh release",
        calls());
  }

  @Test
  void anImageIsSavedOnlyIfItRunsAJob() throws Exception {
    String image = " scripts/publish image v2.1.0";
    assertContains("expected linux/amd64 or linux/arm64", project.run(1, "PLATFORM=arm" + image));
    project.run(1, "BROKEN='docker run' PLATFORM=linux/arm64" + image);
    assertEquals("container build, docker run", calls());
    assertContains(
        "+ docker save --output target/images/arm64.tar ghcr.io/acme/jobs:2.1.0-arm64",
        project.run(0, "PLATFORM=linux/arm64" + image));
  }

  @Test
  void aDryRunOnlyPreparesTheFiles() throws Exception {
    assertContains(
        "--tag ghcr.io/acme/jobs:2.1.0 ghcr.io/acme/jobs:2.1.0-amd64 ghcr.io/acme/jobs:2.1.0-arm64",
        project.run(0, "scripts/publish --dry-run upload v2.1.0"));
    assertContains("expected v2.1.0", project.run(1, "scripts/publish --dry-run build v3.0.0"));
    assertEquals("", calls());
    assertEquals(
        """
        SHA256SUMS
        scheduled-db-2.1.0-chart.tgz
        scheduled-db-2.1.0-maven.tar.gz
        scheduled-db-2.1.0.jar
        """,
        project.run(0, "cd target/publish && sha256sum --check --quiet SHA256SUMS && LC_ALL=C ls"));
    assertEquals(
        Files.readString(VALUES)
            .replace("repository: scheduled-db", "repository: ghcr.io/acme/jobs"),
        project.run(0, "tar -xOzf target/publish/*-chart.tgz"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          git commit -qm Later --allow-empty           | name the current commit
          echo >>pom.xml                               | uncommitted changes
          echo "## Unreleased" >CHANGELOG.md           | expected 2.1
          echo >>target/release/scheduled-db-2.1.0.jar | have changed
          export PUBLISHED=v2.1.0                      | already exists
          export BROKEN="docker load"                  | + docker load
          export GITHUB_REPOSITORY=jobs                | expected OWNER/NAME
          """)
  void nothingIsPushedAfterAMistake(String mistake, String message) throws Exception {
    assertContains(message, project.run(1, mistake + " && " + UPLOAD));
    assertFalse(calls().contains("push"), calls());
  }
}
