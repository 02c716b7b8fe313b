package io.scheduleddb.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.monitoring.OperatorRulesGenerator;
import io.scheduleddb.testkit.monitoring.PrometheusRule;
import io.scheduleddb.testkit.monitoring.PromqlExpression;
import io.scheduleddb.testkit.monitoring.YamlTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The rules are fully documented and match the resource for the Prometheus Operator.
class RulesTest {
  private static final MonitoringFiles SHIPPED = MonitoringFiles.fromModule();
  private static final Pattern SECTION = Pattern.compile("(?m)^## (\\w+)$");

  @Test
  void everyAlertHasASeverityAndADescription() {
    for (PrometheusRule alert : SHIPPED.alerts()) {
      assertTrue(Set.of("critical", "warning").contains(alert.severity()), alert::toString);
      for (String annotation : List.of("summary", "description", "runbook")) {
        assertFalse(alert.annotations().getOrDefault(annotation, "").isBlank(), alert::toString);
      }
    }
  }

  @Test
  void theDocsHaveExactlyOneSectionPerAlert() {
    String docs = MonitoringFiles.text(SHIPPED.project().resolve("docs/alerts.md"));
    List<String> sections = SECTION.matcher(docs).results().map(m -> m.group(1)).toList();
    assertEquals(SHIPPED.alerts().stream().map(PrometheusRule::name).toList(), sections);
    for (PrometheusRule alert : SHIPPED.alerts()) {
      String anchor = "docs/alerts.md#" + alert.name().toLowerCase(Locale.ROOT);
      assertEquals(anchor, alert.annotations().get("runbook"));
    }
  }

  @Test
  void recordsWhatTheDashboardShows() {
    Set<String> shown =
        SHIPPED.dashboard().panels().stream()
            .flatMap(panel -> panel.queries().stream())
            .flatMap(query -> new PromqlExpression(query.expression()).names().stream())
            .collect(Collectors.toSet());
    for (PrometheusRule rule : SHIPPED.rules()) {
      assertTrue(rule.alerts() || shown.contains(rule.name()), rule::toString);
    }
  }

  @Test
  void theOperatorGetsTheSameRules() throws Exception {
    assertEquals(
        OperatorRulesGenerator.render(),
        Files.readString(OperatorRulesGenerator.FILE),
        "run scripts/generate");
  }

  @Test
  void theHealthyClusterHasEverySeriesThatARuleAsksFor() {
    Set<String> recorded = new HashSet<>(Set.of("ALERTS"));
    SHIPPED.rules().stream().filter(rule -> !rule.alerts()).forEach(r -> recorded.add(r.name()));
    String healthy = MonitoringFiles.text(Path.of("src/test/rules/healthy.yaml"));
    for (PrometheusRule rule : SHIPPED.rules()) {
      for (String name : new PromqlExpression(rule.expression()).names()) {
        boolean known = recorded.contains(name) || healthy.contains("'" + name + "{");
        assertTrue(known, rule.name() + " asks for " + name);
      }
    }
  }

  @Test
  void everyAlertFiresInATestOfTheRules() throws Exception {
    Set<String> fired = new HashSet<>();
    try (Stream<Path> files = Files.list(Path.of("src/test/rules"))) {
      for (Path file : files.toList()) {
        fired.addAll(firedIn(YamlTree.read(MonitoringFiles.text(file))));
      }
    }
    assertEquals(
        SHIPPED.alerts().stream().map(PrometheusRule::name).collect(Collectors.toSet()), fired);
  }

  private static Set<String> firedIn(Map<String, Object> file) {
    return YamlTree.maps(file, "tests").stream()
        .flatMap(test -> YamlTree.maps(test, "promql_expr_test").stream())
        .filter(check -> YamlTree.text(check, "expr").contains("alertstate=\"firing\""))
        .flatMap(check -> YamlTree.maps(check, "exp_samples").stream())
        .map(sample -> YamlTree.text(sample, "labels").replaceAll(".*alertname=\"(\\w+)\".*", "$1"))
        .collect(Collectors.toSet());
  }
}
