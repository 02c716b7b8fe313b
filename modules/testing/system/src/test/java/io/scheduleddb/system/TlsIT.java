package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A cluster whose nodes authenticate each other with certificates.
@Timeout(300)
class TlsIT {
  @TempDir private Path folder;

  @BeforeEach
  void requireOpenssl() {
    Prerequisites.require(ExternalProgram.OPENSSL);
  }

  @Test
  void nodesNeedACertificateAndRenewalsNeedNoRestart() throws Exception {
    TestAuthority authority = new TestAuthority(folder.resolve("ca"));
    Map<String, String> settings = authority.certify("node");
    try (ServerCluster cluster =
        new ServerCluster(Clusters.options(folder, settings), Network.loopback(), 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      ServerProcess follower = cluster.others(leader).getFirst();
      Clusters.create(follower, "job");
      assertEquals(200, leader.api().get("/jobs/job").status());
      assertEquals(0, leader.run(WAIT_TIMEOUT, "health"), leader::lastOutput);
      assertTrue(leader.output().contains("url=https://"), leader::lastOutput);
      assertBackupFromElsewhere(leader);
      try (ApiClient plain = new ApiClient(leader.place().url())) {
        assertThrows(IOException.class, () -> plain.get("/health"));
      }
      assertAnOutsiderCannotJoin(cluster, leader);
      BigInteger before = serial(leader);
      authority.certify("node");
      for (ServerProcess node : List.of(leader, follower)) {
        Await.LONG.untilValue(
            "the node serves a new certificate", () -> serial(node), it -> !it.equals(before));
      }
      leader.kill();
      cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader).subList(0, 2));
    }
  }

  @Test
  void aNodeWithoutATokenAsksForCertificatesAndKnowsClientsByTheirAddresses() throws Exception {
    Map<String, String> settings =
        new HashMap<>(new TestAuthority(folder.resolve("ca")).certify("node"));
    Path key = Files.writeString(folder.resolve("admin.key"), "the-key-of-the-administrator");
    settings.putAll(Map.of("ADMIN_KEY_FILE", key.toString(), "AUTH", "optional"));
    try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings)) {
      ApiClient api = node.awaitHealthy(WAIT_TIMEOUT).api();
      Map<String, String> keyless = Map.of("Authorization", "Basic none");
      assertEquals(401, api.send("GET", "/cluster/snapshot", "", keyless).status());
      assertEquals(401, api.send("POST", "/join", "{}", keyless).status());
      assertEquals(401, api.post("/join", "{}").status());
      Clusters.create(node, "job");
      String audit = api.get("/audit").body();
      assertTrue(audit.contains("\"address\":\"127.0.0.1\""), audit);
    }
  }

  /// Takes a backup as a remote operator who has the cluster's CA certificate and token.
  private void assertBackupFromElsewhere(ServerProcess node) throws Exception {
    String url = "https://127.0.0.1:" + node.place().httpPort();
    ProcessBuilder shell = UserShell.of("scheduled-db backup --output elsewhere.db", folder, url);
    shell.environment().put("SCHEDULED_DB_CA_FILE", folder.resolve("ca/ca.crt").toString());
    shell.environment().put("CLUSTER_TOKEN", ServerCluster.TOKEN);
    Path outputFile = folder.resolve("said");
    Process backup = shell.redirectErrorStream(true).redirectOutput(outputFile.toFile()).start();
    assertEquals(0, backup.waitFor(), () -> read(outputFile));
    assertTrue(Files.exists(folder.resolve("elsewhere.db")));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /// The outsider has the token and trusts the cluster's CA, but that CA didn't sign its
  /// certificate.
  private void assertAnOutsiderCannotJoin(ServerCluster cluster, ServerProcess member)
      throws Exception {
    Map<String, String> forged =
        new HashMap<>(new TestAuthority(folder.resolve("other")).certify("node"));
    forged.put("TLS_CA_FILE", folder.resolve("ca/ca.crt").toString());
    ServerProcess stranger = cluster.add(forged);
    stranger.start();
    Await.within(WAIT_TIMEOUT)
        .until(
            stranger.node() + " has started",
            () -> stranger.output().contains("event=started"),
            stranger::lastOutput);
    Await.pause(Duration.ofSeconds(5));
    assertTrue(stranger.isRunning(), stranger::lastOutput);
    NodeStatus status = Objects.requireNonNull(NodeStatus.of(member.api()));
    assertEquals(Set.of("n1", "n2", "n3"), status.memberNodes());
    stranger.kill();
  }

  /// Returns the serial number of the certificate that a node currently presents.
  private static BigInteger serial(ServerProcess node) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustAllManager()}, null);
    try (SSLSocket socket =
        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", node.place().httpPort())) {
      socket.startHandshake();
      X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      return shown.getSerialNumber();
    }
  }

  /// Accepts any certificate, so that the test can inspect it.
  private static final class TrustAllManager implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
