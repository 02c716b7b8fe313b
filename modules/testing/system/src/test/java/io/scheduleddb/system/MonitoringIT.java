package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.monitoring.AdapterRule;
import io.scheduleddb.testkit.monitoring.Dashboard.Panel;
import io.scheduleddb.testkit.monitoring.Dashboard.Query;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.monitoring.PrometheusProcess;
import io.scheduleddb.testkit.monitoring.PrometheusRule;
import io.scheduleddb.testkit.monitoring.PromqlExpression;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests the Kubernetes monitoring setup with a real cluster and Prometheus. Every panel has data,
/// every alert finds its series, and alerts fire for their conditions. It uses the shipped rules
/// and configuration, with shorter intervals.
@Timeout(300)
class MonitoringIT {
  private static final MonitoringFiles SHIPPED = MonitoringFiles.fromModule();

  /// The alerts that the load should trigger, and one that is unrelated to the cluster.
  private static final Set<String> MEANT =
      Set.of(
          "ScheduledDbFailuresFast",
          "ScheduledDbFailures",
          "ScheduledDbAttemptsFailing",
          "OtelCollectorDown");

  /// The alerts that a busy machine can trigger within seconds.
  private static final Set<String> OTHERS =
      Set.of(
          "ScheduledDbSlowLog",
          "ScheduledDbLate",
          "ScheduledDbDiskFillsUp",
          "ScheduledDbDiskFullSoon");

  @TempDir private Path folder;

  @Test
  void panelsShowDataAndAlertsFire() throws Exception {
    Prerequisites.require(ExternalProgram.PROMETHEUS);
    try (MonitoredCluster monitored = new MonitoredCluster(folder)) {
      monitored.awaitScraped();
      monitored.work();
      monitored.awaitFiring(
          "just " + MEANT, () -> {}, firing -> less(firing, OTHERS).equals(MEANT));
      everyPanelShowsSomething(monitored.prometheus);
      theAutoscalerGetsNumbers(monitored.prometheus);
      fillDisks(monitored);
      assertEveryAlertHasItsSeries(monitored.prometheus);
      loseNodeAfterNode(monitored);
    }
  }

  private static Set<String> less(Set<String> all, Set<String> some) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(some);
    return rest;
  }

  private static void everyPanelShowsSomething(PrometheusProcess prometheus) throws Exception {
    Set<String> empty = new TreeSet<>();
    Await.within(Clusters.WAIT_TIMEOUT)
        .until(
            "every panel has data",
            () -> {
              empty.clear();
              for (Panel panel : SHIPPED.dashboard().panels()) {
                for (Query query : panel.queries()) {
                  if (!showsSomething(prometheus, query)) {
                    empty.add(panel.title() + ": " + query.expression());
                  }
                }
              }
              return empty.isEmpty();
            },
            () -> "no data in\n" + String.join("\n", empty));
  }

  private static boolean showsSomething(PrometheusProcess prometheus, Query query)
      throws Exception {
    String expression =
        query
            .expression()
            .replaceAll("\\$(namespace|cluster|node)\\b", ".+")
            .replace("$__rate_interval", "1m");
    return prometheus.query(expression).stream()
        .map(series -> (List<?>) series.get("value"))
        .anyMatch(value -> !"NaN".equals(value.get(1)));
  }

  private static void theAutoscalerGetsNumbers(PrometheusProcess prometheus) throws Exception {
    for (AdapterRule rule : SHIPPED.adapterRules()) {
      awaitSeries(prometheus, rule.discovery());
      String query = rule.query("here", "qa-scheduled-db") + " >= 0";
      Await.within(Clusters.WAIT_TIMEOUT)
          .untilValue(
              query + " returns one series", () -> prometheus.query(query).size(), it -> it == 1);
    }
  }

  /// Call this last, because some series exist only after their first event.
  private static void assertEveryAlertHasItsSeries(PrometheusProcess prometheus) throws Exception {
    for (PrometheusRule rule : SHIPPED.rules()) {
      for (String selector : new PromqlExpression(rule.expression()).selectors()) {
        // The backup pod exports these series. ScheduledBackupsIT compares them with the alert.
        // RelayIT does the same for the relay.
        // Only other scrape configurations add the label app, which PromtoolTest covers.
        // ALERTS has series only during the incidents that PromtoolTest covers.
        if (!selector.startsWith("ALERTS")
            && !selector.matches("scheduled_db_backup_(last_success|interval)_.*")
            && !selector.startsWith("scheduled_db_relay_")
            && !selector.startsWith("up{app=")) {
          awaitSeries(prometheus, selector);
        }
      }
    }
  }

  /// A scrape that times out hides a node's series until the next scrape.
  private static void awaitSeries(PrometheusProcess prometheus, String selector) throws Exception {
    Await.within(Clusters.WAIT_TIMEOUT)
        .untilValue(
            "the series " + selector + " exists",
            () -> prometheus.query(selector),
            it -> !it.isEmpty());
  }

  private static void fillDisks(MonitoredCluster monitored) throws Exception {
    ServerProcess leader = monitored.leader();
    List<ServerProcess> followers = monitored.cluster.others(leader);
    restartWithoutRoom(followers.getFirst());
    monitored.awaitFiring(() -> {}, "ScheduledDbNodeOutOfSpace");
    restartWithoutRoom(followers.getLast());
    // Keep sending requests, because the first sample of a new series doesn't count as an increase.
    String job = "{" + Clusters.LATER + "}";
    monitored.awaitFiring(
        () -> leader.api().post("/jobs", job),
        "ScheduledDbStorageFull",
        "ScheduledDbDiskNearLimit",
        "ScheduledDbCapacityRefusals",
        "ScheduledDbApiErrors");
  }

  private static void restartWithoutRoom(ServerProcess node) throws InterruptedException {
    node.kill();
    node.set("QUEUE_STORAGE_LIMIT", "1MB").start();
  }

  private static void loseNodeAfterNode(MonitoredCluster monitored) throws Exception {
    ServerProcess leader = monitored.leader();
    List<ServerProcess> followers = monitored.cluster.others(leader);
    followers.getFirst().kill();
    monitored.awaitFiring(() -> {}, "ScheduledDbQuorumAtRisk");
    followers.getLast().kill();
    monitored.awaitFiring(() -> {}, "ScheduledDbNoLeader");
    assertAnnotationsAreExpanded(monitored.prometheus);
    leader.kill();
    monitored.awaitFiring(() -> {}, "ScheduledDbDown");
  }

  /// Annotations are templates, and no other test expands them.
  private static void assertAnnotationsAreExpanded(PrometheusProcess prometheus) throws Exception {
    for (Map<String, ?> alert : prometheus.alerts()) {
      String annotations = String.valueOf(alert.get("annotations"));
      assertFalse(
          annotations.contains("error expanding") || annotations.contains("{{"), annotations);
    }
  }
}
