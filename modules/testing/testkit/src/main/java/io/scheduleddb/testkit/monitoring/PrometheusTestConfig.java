package io.scheduleddb.testkit.monitoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The shipped Prometheus configuration and rules, adapted to run in seconds and without
/// Kubernetes.
///
/// Debian's Prometheus lacks Kubernetes service discovery. Each scrape job therefore gets static
/// targets with the labels that discovery would add, and the shipped relabeling runs unchanged.
///
/// @param interval the scrape and evaluation interval
/// @param pods the targets, by scrape job
public record PrometheusTestConfig(
    MonitoringFiles shipped, Duration interval, Map<String, List<Pod>> pods) {
  public PrometheusTestConfig {
    pods = Map.copyOf(pods);
  }

  /// A pod as service discovery reports it.
  ///
  /// @param address the host and port of one of its endpoints
  /// @param port the name of that port
  public record Pod(String name, String controller, String address, String port) {
    private Map<String, Object> target() {
      return Map.of(
          "targets",
          List.of(address),
          "labels",
          Map.of(
              "__meta_kubernetes_namespace",
              "here",
              "__meta_kubernetes_pod_name",
              name,
              "__meta_kubernetes_pod_phase",
              "Running",
              "__meta_kubernetes_pod_controller_name",
              controller,
              "__meta_kubernetes_pod_container_port_name",
              port));
    }
  }

  /// Writes the configuration and rules to `folder`, and returns the configuration file.
  ///
  /// @param ownAddress the address of the Prometheus that will read it
  public Path write(Path folder, String ownAddress) throws IOException {
    Files.createDirectories(folder.resolve("rules"));
    for (Path file : shipped.ruleFiles()) {
      Files.writeString(
          folder.resolve("rules").resolve(file.getFileName()), withoutForClauses(file));
    }
    return Files.writeString(folder.resolve("prometheus.yml"), config(ownAddress));
  }

  private String config(String ownAddress) {
    Map<String, Object> config = YamlTree.read(MonitoringFiles.text(shipped.config()));
    String time = interval.toMillis() + "ms";
    Map<String, Object> global = YamlTree.map(config, "global");
    global.put("scrape_interval", time);
    global.put("scrape_timeout", time);
    global.put("evaluation_interval", time);
    for (Map<String, Object> manager :
        YamlTree.maps(YamlTree.map(config, "alerting"), "alertmanagers")) {
      replaceDiscovery(manager, List.of());
    }
    for (Map<String, Object> job : YamlTree.maps(config, "scrape_configs")) {
      String name = YamlTree.text(job, "job_name");
      if (name.equals("prometheus")) {
        job.put("static_configs", List.of(Map.of("targets", List.of(ownAddress))));
      } else {
        replaceDiscovery(job, pods.getOrDefault(name, List.of()));
      }
    }
    return YamlTree.write(config);
  }

  private static void replaceDiscovery(Map<String, Object> job, List<Pod> pods) {
    if (job.remove("kubernetes_sd_configs") == null) {
      throw new IllegalArgumentException("no discovery by Kubernetes: " + job);
    }
    // The CA file is mounted only in the pod, and the test's targets don't use TLS.
    job.remove("tls_config");
    job.put("static_configs", pods.stream().map(Pod::target).toList());
  }

  /// Returns a file's rules, changed so that alerts fire as soon as their condition holds.
  private static String withoutForClauses(Path file) {
    Map<String, Object> rules = new HashMap<>(YamlTree.read(MonitoringFiles.text(file)));
    YamlTree.maps(rules, "groups").stream()
        .flatMap(group -> YamlTree.maps(group, "rules").stream())
        .forEach(rule -> rule.remove("for"));
    return YamlTree.write(rules);
  }
}
