package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Renders kustomizations as users do, with kubectl.
final class Kustomize {
  /// The manifests of this repository.
  static final Path K8S = Path.of("../../../k8s").toAbsolutePath().normalize();

  private Kustomize() {}

  /// Renders the kustomization in `folder`.
  static Rendering render(Path folder) {
    require();
    return Rendering.of(Shell.run(folder, "kubectl", "kustomize", "."));
  }

  /// Skips the test if kubectl is missing.
  static void require() {
    String missing = ExternalProgram.missing(ExternalProgram.KUBECTL);
    Assumptions.assumeTrue(missing == null, missing);
  }

  /// Adds components to an overlay in a copy of the manifests, as a user would, and renders it. A
  /// name that starts with `!` removes that component.
  static Rendering render(Path copy, String overlay, List<String> components) {
    Path file = copy.resolve("overlays").resolve(overlay).resolve("kustomization.yaml");
    try {
      String text = Files.readString(file);
      Files.writeString(file, withComponents(text, components));
      Rendering rendering = render(file.getParent());
      Files.writeString(file, text);
      return rendering;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String withComponents(String kustomization, List<String> components) {
    StringBuilder all = new StringBuilder(kustomization);
    if (!kustomization.contains("\ncomponents:\n")) {
      all.append("components:\n");
    }
    for (String component : components) {
      String line = "  - ../../components/" + component.replace("!", "") + "\n";
      if (component.startsWith("!")) {
        int start = all.indexOf(line);
        all.delete(start, start + line.length());
      } else {
        all.append(line);
      }
    }
    return all.toString();
  }

  /// Copies all manifests into `target`, where they may be changed.
  static Path copy(Path target) {
    try (Stream<Path> files = Files.walk(K8S)) {
      for (Path file : files.toList()) {
        Path to = target.resolve(K8S.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(to);
        } else {
          Files.copy(file, to);
        }
      }
      return target;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
