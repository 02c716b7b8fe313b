package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The targets of the `Makefile` agree with the overlays. Docker and the cluster are replaced by
/// scripts that print what they are asked to do.
class MakeTargetsTest {
  @TempDir private Path tools;

  @BeforeEach
  void requireTools() {
    Kustomize.require();
    String missing = ExternalProgram.missing(ExternalProgram.MAKE);
    Assumptions.assumeTrue(missing == null, missing);
  }

  @Test
  void theDefaultBuildProducesTheImageOfEveryOverlay() throws IOException {
    install("docker", "echo \"$@\"");
    String build = make("docker-build");
    for (String overlay :
        List.of("dev", "staging", "production", "secure", "hardened", "minimal")) {
      assertTrue(build.contains("--tag " + image(Renderings.of(overlay)) + " "), build);
    }
  }

  @Test
  void makeKeepsTheOverlaysImageUnlessItIsAPlaceholder() {
    assertEquals("scripts/deploy apply production", make("--dry-run k8s-deploy").strip());
    assertEquals(
        "scripts/deploy apply dev " + image(Kustomize.render(Kustomize.K8S)),
        make("--dry-run k8s-deploy OVERLAY=dev").strip());
  }

  @Test
  void deleteRemovesEverythingButTheVolumeClaims() throws IOException {
    install(
        "kubectl",
        """
        case $* in
          delete*) for last; do :; done; cat "$last" ;;
          kustomize* | *--local*) PATH=${PATH#*:}; exec kubectl "$@" ;;
        esac\
        """);
    List<String> deleted = names(Rendering.of(make("delete OVERLAY=hardened")));
    assertEquals(
        List.of(
            "PersistentVolumeClaim prod-grafana",
            "PersistentVolumeClaim prod-prometheus",
            "PersistentVolumeClaim prod-scheduled-db-backup"),
        names(Renderings.of("hardened")).stream().filter(it -> !deleted.contains(it)).toList());
  }

  private static List<String> names(Rendering rendering) {
    return rendering.manifests().stream().map(Manifest::toString).sorted().toList();
  }

  private static String image(Rendering rendering) {
    return rendering.database().containers().getFirst().text("image");
  }

  private void install(String name, String script) throws IOException {
    Path file = Files.writeString(tools.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private String make(String arguments) {
    return Shell.run(
        Kustomize.K8S.resolve(".."),
        Map.of("PATH", tools + ":" + System.getenv("PATH"), "CONTAINER_TOOL", "docker"),
        "sh",
        "-c",
        "unset IMAGE TAG OVERLAY NAMESPACE MAKEFLAGS; make --silent " + arguments);
  }
}
