package io.scheduleddb.testkit.monitoring;

import java.util.List;
import java.util.Map;

/// A Prometheus adapter rule, which defines a metric for an autoscaler.
///
/// @param name the metric's name
/// @param discovery the query that finds the objects with this metric
/// @param template the query template for one object
/// @param namespaceLabel the label with the object's namespace
/// @param objectLabel the label with the object's name
public record AdapterRule(
    String name, String discovery, String template, String namespaceLabel, String objectLabel) {

  /// Parses the rules in the values of the adapter's Helm chart.
  static List<AdapterRule> of(String values) {
    return YamlTree.maps(YamlTree.map(YamlTree.read(values), "rules"), "custom").stream()
        .map(AdapterRule::of)
        .toList();
  }

  private static AdapterRule of(Map<String, Object> rule) {
    Map<String, Object> labels = YamlTree.at(rule, "resources", "overrides");
    return new AdapterRule(
        YamlTree.text(YamlTree.map(rule, "name"), "as"),
        YamlTree.text(rule, "seriesQuery"),
        YamlTree.text(rule, "metricsQuery"),
        label(labels, "namespace"),
        label(labels, "statefulset"));
  }

  private static String label(Map<String, Object> labels, String resource) {
    return labels.keySet().stream()
        .filter(label -> resource.equals(YamlTree.map(labels, label).get("resource")))
        .findFirst()
        .orElseThrow();
  }

  /// Returns the query that the adapter sends to Prometheus for one object.
  public String query(String namespace, String object) {
    return template
        .replace(
            "<<.LabelMatchers>>",
            "%s=\"%s\",%s=\"%s\"".formatted(namespaceLabel, namespace, objectLabel, object))
        .replace("<<.GroupBy>>", objectLabel);
  }
}
