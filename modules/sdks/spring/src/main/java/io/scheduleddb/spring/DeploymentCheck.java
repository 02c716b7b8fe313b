package io.scheduleddb.spring;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/**
 * Distinguishes a deployed application, which must never get a development node, from one under
 * development.
 */
final class DeploymentCheck {
  private static final List<String> BUILD_FILES =
      List.of("pom.xml", "build.gradle", "build.gradle.kts");

  private DeploymentCheck() {}

  /** Returns what shows that the application is deployed, or empty if it runs from its build. */
  static Optional<String> evidence(Environment environment, ClassLoader loader) {
    if (environment.containsProperty("KUBERNETES_SERVICE_HOST")) {
      return Optional.of("the application runs in a pod");
    }
    CloudPlatform platform = CloudPlatform.getActive(environment);
    if (platform != null && platform != CloudPlatform.NONE) {
      return Optional.of("the application runs on " + platform);
    }
    return loader.resources("").anyMatch(DeploymentCheck::isBuildOutput)
        ? Optional.empty()
        : Optional.of(
            "the application is packaged, and doesn't run from the classes of a Maven or Gradle project");
  }

  /** An unpacked archive and an image from Jib have class directories too. */
  private static boolean isBuildOutput(URL root) {
    if (!root.getProtocol().equals("file") || root.getPath().matches(".*/(BOOT|WEB)-INF/.*")) {
      return false;
    }
    try {
      return Stream.iterate(Path.of(root.toURI()).getParent(), Objects::nonNull, Path::getParent)
          .anyMatch(
              parent -> BUILD_FILES.stream().map(parent::resolve).anyMatch(Files::isRegularFile));
    } catch (URISyntaxException | IllegalArgumentException notAPath) {
      return false;
    }
  }
}
