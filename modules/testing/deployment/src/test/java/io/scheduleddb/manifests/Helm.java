package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.nio.file.Path;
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

  /// Returns the output of `helm template` with an option that supplies values.
  static String template(Path chart, String option) {
    require();
    return Shell.run(chart, "helm", "template", "prod", ".", "--namespace=default", option);
  }

  /// Skips the test if Helm is missing.
  static void require() {
    String missing = ExternalProgram.missing(ExternalProgram.HELM);
    Assumptions.assumeTrue(missing == null, missing);
  }
}
