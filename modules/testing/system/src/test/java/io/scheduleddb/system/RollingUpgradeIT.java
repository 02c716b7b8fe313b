package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static io.scheduleddb.system.Upgrades.NEW;
import static io.scheduleddb.system.Upgrades.assertReplicasAgree;
import static io.scheduleddb.system.Upgrades.cluster;
import static io.scheduleddb.system.Upgrades.optionalKeys;
import static io.scheduleddb.system.Upgrades.trial;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Upgrades a cluster of the previous release under load, as in `docs/upgrading.md`. `scripts/test
/// --only upgrade` builds that release.
@Timeout(1200)
class RollingUpgradeIT {
  private final Network network = Network.loopback();

  @TempDir private Path folder;

  @Test
  void servesOldClientsAndRefusesNewFeaturesUntilTheLastNodeIsUpgraded() throws Exception {
    Release release = Release.previous();
    try (ServerCluster cluster = cluster(folder, network, release.image(), optionalKeys(folder))) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess first = cluster.node(1);
      ServerProcess last = cluster.node(3);
      ReleasedRequests.assertServed(release, leader, "-before");
      OpenGraphs untilOldLeader = OpenGraphs.begin(leader, "until-old-leader");
      OpenGraphs untilNewLeader = OpenGraphs.begin(leader, "until-new-leader");
      OpenGraphs untilUpgraded = OpenGraphs.begin(leader, "until-upgraded");
      try (NewFeatures features = new NewFeatures(release, leader);
          OpenAlerts alerts = new OpenAlerts(leader);
          ReleasedClients clients = new ReleasedClients(release, cluster.nodes(), folder);
          Trial trial = trial(cluster)) {
        clients.awaitRound();
        Clusters.restart(cluster, trial, first, () -> first.use(NEW));

        Clusters.lead(cluster, last);
        ReleasedRequests.assertServed(release, first, "-old-leader");
        features.assertRefused(first, "n3");
        untilOldLeader.finish(first);
        OpenGraphs ofOldLeader = OpenGraphs.begin(first, "of-old-leader");
        clients.awaitRound();

        Clusters.lead(cluster, first);
        ReleasedRequests.assertServed(release, last, "-new-leader");
        features.assertRefused(first, "n2, n3");
        features.assertUnknown(last);
        untilNewLeader.finish(last);
        OpenGraphs ofNewLeader = OpenGraphs.begin(first, "of-new-leader");
        clients.awaitRound();

        Clusters.restart(cluster, trial, cluster.node(2), () -> cluster.node(2).use(NEW));
        features.assertRefused(cluster.node(2), "n3");
        clients.awaitRound();

        Clusters.restart(cluster, trial, last, () -> last.use(NEW));
        features.assertAccepted(last);
        alerts.finish(last);
        ReleasedRequests.assertServed(LogFormat.NEWEST, last, "-after");
        for (OpenGraphs graphs : List.of(untilUpgraded, ofOldLeader, ofNewLeader)) {
          graphs.finish(last);
        }
        clients.awaitRound();
        clients.finish();
        Clusters.assertAllServed(trial);
      }
      assertReplicasAgree(cluster);
    }
  }
}
