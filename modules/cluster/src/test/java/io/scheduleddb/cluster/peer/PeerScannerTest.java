package io.scheduleddb.cluster.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.SimulatedPeers;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PeerScannerTest {
  private static final Duration BRIEF = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofSeconds(20);

  private final SimulatedPeers network = new SimulatedPeers();

  private static ClusterOptions options(Duration look, int maxPeers) {
    Duration any = Duration.ofSeconds(1);
    return new ClusterOptions(any, look, maxPeers, any, any, any, any, 1, any, any);
  }

  @Test
  void aSlowPeerDelaysNoOtherAndIsFoundInALaterScan() throws InterruptedException {
    CountDownLatch mayRespond = new CountDownLatch(1);
    AtomicInteger asked = new AtomicInteger();
    network.add(FoundingNodes.status("n1", MembershipState.NEW));
    network.add(FoundingNodes.status("n2", MembershipState.NEW));
    network.before(
        "n2:8080",
        () -> {
          asked.incrementAndGet();
          mayRespond.await();
        });
    PeerScanner brief = new PeerScanner(network, options(BRIEF, 8));
    List<PeerObservation> seen =
        List.of(
            FoundingNodes.respond("n1", MembershipState.NEW),
            new PeerObservation.Silence("n2:8080", "no response within 100 ms"));
    assertEquals(seen, brief.scan(network.peers()));
    assertEquals(seen, brief.scan(network.peers()));
    assertEquals(1, asked.get(), "it is asked once at a time");
    mayRespond.countDown();
    List<PeerObservation> all =
        List.of(
            FoundingNodes.respond("n1", MembershipState.NEW),
            FoundingNodes.respond("n2", MembershipState.NEW));
    Await.SHORT.untilEquals("the scan result", all, () -> brief.scan(network.peers()));
  }

  @Test
  void scansNoMorePeersThanTheLimitButCountsTheRest() throws InterruptedException {
    network.add(FoundingNodes.status("n1", MembershipState.NEW));
    PeerScanner scanner = new PeerScanner(network, options(LONG, 1));
    assertEquals(
        List.of(
            FoundingNodes.respond("n1", MembershipState.NEW),
            new PeerObservation.Silence("n2:8080", "too many peers to scan")),
        scanner.scan(Set.of("n2:8080", "n1:8080")));
  }

  @Test
  void findsNothingWithoutPeers() throws InterruptedException {
    assertEquals(List.of(), new PeerScanner(network, options(LONG, 8)).scan(Set.of()));
  }
}
