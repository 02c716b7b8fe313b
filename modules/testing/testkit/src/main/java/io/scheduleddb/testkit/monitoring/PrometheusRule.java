package io.scheduleddb.testkit.monitoring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A Prometheus alerting or recording rule.
///
/// @param name the name of the alert or recorded series
/// @param severity the alert's severity, or empty if it has none
/// @param annotations the alert's annotations, such as its summary and description
public record PrometheusRule(
    String name,
    boolean alerts,
    String expression,
    String severity,
    Map<String, String> annotations) {
  public PrometheusRule {
    annotations = Map.copyOf(annotations);
  }

  /// Parses all rules of a file.
  public static List<PrometheusRule> of(String yaml) {
    return YamlTree.maps(YamlTree.read(yaml), "groups").stream()
        .flatMap(group -> YamlTree.maps(group, "rules").stream())
        .map(PrometheusRule::of)
        .toList();
  }

  private static PrometheusRule of(Map<String, Object> rule) {
    boolean alerts = rule.containsKey("alert");
    Map<String, String> annotations = new HashMap<>();
    YamlTree.map(rule, "annotations").forEach((name, text) -> annotations.put(name, "" + text));
    return new PrometheusRule(
        YamlTree.text(rule, alerts ? "alert" : "record"),
        alerts,
        YamlTree.text(rule, "expr"),
        YamlTree.text(YamlTree.map(rule, "labels"), "severity"),
        annotations);
  }
}
