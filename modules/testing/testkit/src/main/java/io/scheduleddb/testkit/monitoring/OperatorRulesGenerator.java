package io.scheduleddb.testkit.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/// Generates the chart's resource for the Prometheus Operator from the rule files.
public final class OperatorRulesGenerator {
  private static final MonitoringFiles SHIPPED = MonitoringFiles.fromModule();
  private static final String GROUPS = "groups:\n";

  public static final Path FILE =
      SHIPPED.project().resolve("k8s/helm/scheduled-db/rules/prometheusrule.yaml");

  private OperatorRulesGenerator() {}

  static void main() throws IOException {
    Files.writeString(FILE, render());
  }

  public static String render() {
    return """
    # Generated from k8s/base/monitoring/prometheus/rules. To regenerate: scripts/generate
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      name: scheduled-db
    spec:
      groups:
    """
        + SHIPPED.ruleFiles().stream()
            .filter(file -> !file.endsWith("monitoring.yaml"))
            .map(MonitoringFiles::text)
            .map(rules -> rules.substring(rules.indexOf(GROUPS) + GROUPS.length()))
            .map(rules -> rules.replaceAll("(?m)^(?=.)", "  "))
            .collect(Collectors.joining("\n"));
  }
}
