package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// Compares the paths that the `tls` component exposes with the OpenAPI file.
class IngressTest {
  private static final Path CONTRACT =
      Path.of("../../web/src/main/resources/META-INF/openapi.yaml").toAbsolutePath().normalize();

  /// The paths for operators, probes and other nodes.
  private static final Set<String> INSIDE =
      Set.of("/health", "/metrics", "/debug", "/cluster", "/join", "/backup", "/admin");

  /// The paths that the dashboard needs in addition to the job API.
  private static final Set<String> DASHBOARD = Set.of("/", "/ui", "/health", "/debug/cluster");

  @Test
  void theIngressRoutesEveryPathThatIsNotInternal() throws IOException {
    Manifest ingress =
        Renderings.of("production+network-policy+secrets+tls")
            .all("Ingress")
            .findFirst()
            .orElseThrow();
    List<String> routed = ingress.texts("spec.rules.*.http.paths.*.path");
    Set<String> outside = new TreeSet<>(firstSegments());
    outside.removeAll(INSIDE);
    outside.addAll(DASHBOARD);
    assertEquals(outside, new TreeSet<>(routed));
  }

  /// ingress-nginx 1.12 rejects the whole Ingress otherwise.
  @Test
  void onlyImplementationSpecificPathsContainADot() {
    Manifest ingress = Renderings.of("hardened").all("Ingress").findFirst().orElseThrow();
    List<String> paths = ingress.texts("spec.rules.*.http.paths.*.path");
    List<String> types = ingress.texts("spec.rules.*.http.paths.*.pathType");
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      assertEquals(path.contains("."), types.get(i).equals("ImplementationSpecific"), path);
    }
  }

  private static Set<String> firstSegments() throws IOException {
    Map<String, Object> contract =
        new Yaml(new SafeConstructor(new LoaderOptions())).load(Files.readString(CONTRACT));
    return ((Map<?, ?>) contract.get("paths"))
        .keySet().stream()
            // Other services may also use /.well-known, and /notifications has a single route.
            .map(path -> path.toString().replaceAll("^(/(?!notifications/)[^/.][^/]*).*", "$1"))
            .collect(Collectors.toSet());
  }
}
