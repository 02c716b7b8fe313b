package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/// Renders charts as the release `prod`, without cluster access.
final class Helm {
  static final Path CHART = Kustomize.K8S.resolve("helm/scheduled-db");

  private Helm() {}

  /// Renders this repository's chart with values in the syntax of `--set`.
  static Rendering chart(String... values) {
    return render(CHART, values);
  }

  static Rendering render(Path chart, String... values) {
    return Rendering.of(template(chart, "--set=" + String.join(",", values)));
  }

  /// Returns the output of `helm template` with options that supply values.
  static String template(Path chart, String... options) {
    require();
    Stream<String> command = Stream.of("helm", "template", "prod", ".", "--namespace=default");
    return Shell.run(chart, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  /// Skips the test if Helm is missing.
  static void require() {
    String missing = ExternalProgram.missing(ExternalProgram.HELM);
    Assumptions.assumeTrue(missing == null, missing);
  }
}
