package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.monitoring.AdapterRule;
import io.scheduleddb.monitoring.Dashboard.Panel;
import io.scheduleddb.monitoring.Dashboard.Query;
import io.scheduleddb.monitoring.MonitoringFiles;
import io.scheduleddb.monitoring.PrometheusProcess;
import io.scheduleddb.monitoring.PrometheusRule;
import io.scheduleddb.monitoring.PromqlExpression;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What Kubernetes gets to monitor with works on a real cluster, under a real Prometheus: every
/// panel shows something, every alert finds the series that it asks for, and alerts fire for what
/// they are for. Rules and configuration are those that are shipped; only the times are short.
@Timeout(300)
class MonitoringIT {
  private static final MonitoringFiles SHIPPED = MonitoringFiles.fromModule();

  /// Those that the load is to set off, and one that has nothing to do with the cluster.
  private static final Set<String> MEANT =
      Set.of(
          "ScheduledDbFailuresFast",
          "ScheduledDbFailures",
          "ScheduledDbAttemptsFailing",
          "OtelCollectorDown");

  /// Those that a machine that does other things as well may set off, within a few seconds.
  private static final Set<String> OTHERS =
      Set.of(
          "ScheduledDbSlowLog",
          "ScheduledDbLate",
          "ScheduledDbDiskFillsUp",
          "ScheduledDbDiskFullSoon");

  @TempDir private Path folder;

  @Test
  void showsWhatHappensAndAlertsOfIt() throws Exception {
    Prerequisites.require(ExternalProgram.PROMETHEUS);
    try (Observed observed = new Observed(folder)) {
      observed.awaitScraped();
      observed.work();
      observed.awaitFiring("just " + MEANT, () -> {}, firing -> less(firing, OTHERS).equals(MEANT));
      everyPanelShowsSomething(observed.prometheus);
      theAutoscalerGetsNumbers(observed.prometheus);
      fillADisk(observed);
      everyAlertFindsWhatItAsksFor(observed.prometheus);
      loseNodeAfterNode(observed);
    }
  }

  private static Set<String> less(Set<String> all, Set<String> some) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(some);
    return rest;
  }

  private static void everyPanelShowsSomething(PrometheusProcess prometheus) throws Exception {
    Set<String> empty = new TreeSet<>();
    Await.until(
        Clusters.PATIENCE,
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
        () -> "nothing in\n" + String.join("\n", empty));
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
      Await.until(Clusters.PATIENCE, () -> prometheus.query(query).size() == 1, () -> query);
    }
  }

  /// After all that sets off a series that is there only once something has happened.
  private static void everyAlertFindsWhatItAsksFor(PrometheusProcess prometheus) throws Exception {
    for (PrometheusRule rule : SHIPPED.rules()) {
      for (String selector : new PromqlExpression(rule.expression()).selectors()) {
        awaitSeries(prometheus, selector);
      }
    }
  }

  /// One scrape that takes too long hides the series of a node until the next one.
  private static void awaitSeries(PrometheusProcess prometheus, String selector) throws Exception {
    Await.until(
        Clusters.PATIENCE,
        () -> !prometheus.query(selector).isEmpty(),
        () -> "no series " + selector);
  }

  private static void fillADisk(Observed observed) throws Exception {
    ServerProcess leader = observed.leader();
    ServerProcess follower = observed.cluster.others(leader).getFirst();
    follower.kill();
    follower.set("QUEUE_STORAGE_LIMIT", "1MB").start();
    // As long as it takes: of a series that wasn't there before, the first value counts for
    // nothing.
    String job = "{" + Clusters.LATER + "}";
    observed.awaitFiring(
        () -> leader.api().post("/jobs", job),
        "ScheduledDbStorageFull",
        "ScheduledDbDiskNearLimit",
        "ScheduledDbCapacityRefusals",
        "ScheduledDbApiErrors");
  }

  private static void loseNodeAfterNode(Observed observed) throws Exception {
    ServerProcess leader = observed.leader();
    List<ServerProcess> followers = observed.cluster.others(leader);
    followers.getFirst().kill();
    observed.awaitFiring(() -> {}, "ScheduledDbTargetDown", "ScheduledDbQuorumAtRisk");
    followers.getLast().kill();
    observed.awaitFiring(() -> {}, "ScheduledDbNoLeader");
    assertAllSaid(observed.prometheus);
    leader.kill();
    observed.awaitFiring(() -> {}, "ScheduledDbDown");
  }

  /// Annotations are templates, which nothing else fills in.
  private static void assertAllSaid(PrometheusProcess prometheus) throws Exception {
    for (Map<String, ?> alert : prometheus.alerts()) {
      String said = String.valueOf(alert.get("annotations"));
      assertFalse(said.contains("error expanding") || said.contains("{{"), said);
    }
  }
}
