package io.scheduleddb.manifests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Caches the renderings that tests share: each overlay alone, with all components, and in other
/// relevant combinations.
final class Renderings {
  static final List<String> OVERLAYS = List.of("dev", "staging", "production");

  /// The overlay and the components of `k8s/production.md`.
  static final String RECOMMENDED = "secure+backups-s3+alertmanager+fixed-replicas";

  private static final List<String> SAFE =
      List.of("autoscaling", "network-policy", "secrets", "tls");
  private static final List<String> ALL =
      List.of("autoscaling", "operators", "network-policy", "secrets", "tls");
  private static final Map<String, Rendering> DONE = new ConcurrentHashMap<>();

  private Renderings() {}

  /// Returns the names of all renderings. A name is an overlay and its components, joined by `+`,
  /// or the directory of an example.
  static Stream<String> all() {
    return Stream.concat(
        OVERLAYS.stream().flatMap(each -> Stream.of(each, with(each, ALL))),
        Stream.of(
            with("production", SAFE),
            with("dev", List.of("maintenance")),
            "hardened",
            "secure",
            "secure+autoscaling",
            RECOMMENDED,
            RECOMMENDED + "+tls+certificates",
            "production+alertmanager",
            "minimal",
            "hardened+backups-s3",
            "hardened+client-certificates",
            "minimal+http-route",
            "production+backups",
            "production+files+http-route",
            "examples/kubernetes-keda",
            "examples/kubernetes-relay",
            "examples/kubernetes-workers",
            "examples/kubernetes-job"));
  }

  private static String with(String overlay, List<String> components) {
    return overlay + "+" + String.join("+", components);
  }

  static Rendering of(String name) {
    return DONE.computeIfAbsent(name, Renderings::render);
  }

  private static Rendering render(String name) {
    List<String> parts = List.of(name.split("\\+"));
    if (name.startsWith("examples/")) {
      return Kustomize.render(Kustomize.K8S.resolveSibling(name));
    }
    if (parts.size() == 1) {
      return Kustomize.render(Kustomize.K8S.resolve("overlays").resolve(name));
    }
    try {
      Path copy = Files.createTempDirectory("manifests");
      Rendering rendering =
          Kustomize.render(Kustomize.copy(copy), parts.getFirst(), parts.subList(1, parts.size()));
      delete(copy);
      return rendering;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }
}
