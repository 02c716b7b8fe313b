package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

/// Tests where the node refuses to start. The installation tests run it.
class DevelopmentNodeTest {
  @TempDir private Path project;

  private Optional<String> evidence(String classes, MockEnvironment environment)
      throws IOException {
    URL[] path = {Files.createDirectories(project.resolve(classes)).toUri().toURL()};
    try (var loader = new URLClassLoader(path, null)) {
      return DeploymentCheck.evidence(environment, loader);
    }
  }

  @Test
  void onlyTheClassesOfAProjectOutsideAPodCountAsDevelopment() throws IOException {
    MockEnvironment local = new MockEnvironment();
    assertTrue(evidence("app/classes", local).orElseThrow().contains("is packaged"));

    Files.createFile(project.resolve("pom.xml"));

    assertEquals(Optional.empty(), evidence("target/classes", local));
    assertTrue(evidence("target/BOOT-INF/classes", local).orElseThrow().contains("is packaged"));
    assertEquals(
        Optional.of("the application runs in a pod"),
        evidence(
            "target/classes",
            new MockEnvironment().withProperty("KUBERNETES_SERVICE_HOST", "127.0.0.1")));
  }

  @Test
  void withoutTheArtifactAMissingUrlIsAnError() {
    var node = new DevelopmentNode(new MockEnvironment(), getClass().getClassLoader());

    assertTrue(
        assertThrows(IllegalStateException.class, node::start)
            .getMessage()
            .startsWith("scheduled-db.url is not set"));
  }
}
