package io.scheduleddb.server.credentials;

import static io.scheduleddb.server.credentials.TestCa.BOTH_USAGES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Peer;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which certificates of the cluster's CA the node `n1.nodes.test` takes for another node's.
@Tag("extended")
@ExtendWith(OpensslCondition.class)
class PeerCertificatesTest {
  @TempDir private static Path folder;
  private static TestCa ca;

  private long nanos;
  private final KnownNodes known = new KnownNodes("n1.nodes.test", "c", () -> nanos);
  private final List<Member> members = new ArrayList<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void createCa() throws Exception {
    ca = TestCa.create(folder, "nodes");
  }

  /// Returns a verifier whose known nodes all report the member `n4.test` and the leader `n5.test`.
  private PeerCertificates peers(String... peerNames) {
    known.trackMembers(
        () -> members,
        address -> {
          asked.add(address);
          return new PeerStatus(
              new Peer("n", address, address),
              "c",
              new UUID(1, 1),
              Duration.ofSeconds(10),
              PeerStatus.Stage.MEMBER,
              null,
              "n5.test:8080",
              Set.of(),
              Instant.EPOCH,
              LogFormat.NEWEST,
              Set.of("n4.test:8080"));
        });
    return new PeerCertificates(
        List.of(peerNames), known, Runnable::run, Runnable::run, () -> nanos);
  }

  private void addMember(String host) {
    members.add(
        new Member(host, host + ":7000", host + ":8080", Role.FOLLOWER, MemberStatus.UP, -1, null));
  }

  private static boolean accepts(PeerCertificates peers, List<X509Certificate> chain) {
    return peers.rejectionReason(chain, null) == null;
  }

  @ParameterizedTest
  @CsvSource({
    "DNS:*.nodes.test, true",
    "DNS:n*.nodes.test, true",
    "'DNS:other.test,DNS:N2.test', true",
    "IP:10.0.0.3, true",
    "IP:fd00::3, true",
    "DNS:billing.nodes.test, false",
    "DNS:*.n2.test, false",
    "DNS:*.0.0.3, false",
    "IP:10.0.0.4, false",
    "URI:spiffe://n2.test, false",
  })
  void aNodesCertificateNamesAMember(String names, boolean expected) throws Exception {
    List.of("n2.test", "10.0.0.3", "[fd00::3]").forEach(this::addMember);
    assertEquals(expected, accepts(peers(), ca.chain(names)));
  }

  @Test
  void theCommonNameCountsOnlyWithoutDnsNames() throws Exception {
    addMember("n2.test");
    assertTrue(accepts(peers(), CertificateFile.read(ca.issue("n2.test", 2))));
    assertFalse(accepts(peers(), CertificateFile.read(ca.issue("billing", 2))));
    Path other = ca.issue("n2.test", 2, BOTH_USAGES, "subjectAltName=DNS:billing.test");
    assertFalse(accepts(peers(), CertificateFile.read(other)));
  }

  @Test
  void aCertificateOnlyForClientsIsNeverANodes() throws Exception {
    var chain = CertificateFile.read(ca.issue("n1.nodes.test", 2, "extendedKeyUsage=clientAuth"));
    assertFalse(accepts(peers(), chain));
    assertFalse(accepts(peers("*"), chain));
    assertNotNull(peers().rejectionReason(chain, "n1.nodes.test:8080"));
  }

  @Test
  void aNewNodeMayAskToJoinOnlyUnderItsOwnName() throws Exception {
    PeerCertificates peers = peers();
    List<X509Certificate> chain = ca.chain("DNS:n6.test");
    assertFalse(accepts(peers, chain));
    assertNotNull(peers.rejectionReason(chain, "n7.test:8080"));
    assertFalse(accepts(peers, ca.chain("DNS:n7.test")));
    assertNull(peers.rejectionReason(chain, "n6.test:8080"));
    assertTrue(
        accepts(peers, ca.chain("DNS:n6.test")), "it needs the snapshot before it is a member");
  }

  @Test
  void aNodeThatWasDownLearnsOfNewMembersFromTheOthers() throws Exception {
    addMember("n2.test");
    PeerCertificates peers = peers();
    List<X509Certificate> added = ca.chain("DNS:n4.test");
    assertFalse(accepts(peers, added));
    assertTrue(accepts(peers, added));
    assertTrue(accepts(peers, ca.chain("DNS:n5.test")));
    assertFalse(accepts(peers, ca.chain("DNS:billing.test")));
    assertEquals(List.of("n2.test:8080"), asked, "refusals cause at most one refresh per second");
  }

  @Test
  void aDiscoveredNodeIsKnown() throws Exception {
    Discovery discovery =
        new Discovery() {
          @Override
          public Set<String> peers() {
            return Set.of("n2.test:8080");
          }

          @Override
          public void close() {}
        };
    assertEquals(Set.of("n2.test:8080"), known.observe(discovery).peers());
    assertTrue(accepts(peers(), ca.chain("DNS:n2.test")));
  }

  @Test
  void aRemovedNodeIsForgottenAfterItsLastCalls() throws Exception {
    addMember("n2.test");
    PeerCertificates peers = peers();
    List<X509Certificate> chain = ca.chain("DNS:n2.test");
    assertTrue(accepts(peers, chain));
    members.clear();
    nanos += Duration.ofMinutes(9).toNanos();
    assertTrue(accepts(peers, chain));
    nanos += Duration.ofMinutes(2).toNanos();
    assertFalse(accepts(peers, chain));
  }

  @Test
  void configuredNamesReplaceTheKnownNodes() throws Exception {
    addMember("n2.test");
    PeerCertificates peers = peers("*.nodes.test", "n9.test");
    assertTrue(accepts(peers, ca.chain("DNS:n8.nodes.test")));
    assertTrue(accepts(peers, ca.chain("DNS:n9.test")));
    assertFalse(accepts(peers, ca.chain("DNS:n2.test")));
    assertNotNull(peers.rejectionReason(ca.chain("DNS:n6.test"), "n6.test:8080"));
  }
}
