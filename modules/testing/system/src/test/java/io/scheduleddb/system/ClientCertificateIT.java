package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks which certificates open the API, the routes for nodes and the Raft port.
@Timeout(120)
class ClientCertificateIT {
  private static final List<String> NODE_ROUTES =
      List.of("GET /cluster/snapshot", "POST /cluster/link/read", "POST /join");

  @TempDir private Path folder;

  @Test
  void aClientsCertificateOpensOnlyTheApi() throws Exception {
    Prerequisites.require(ExternalProgram.OPENSSL);
    TestAuthority nodes = new TestAuthority(folder.resolve("nodes"));
    TestAuthority clients = new TestAuthority(folder.resolve("clients"));
    Map<String, String> settings = new HashMap<>(nodes.certify("node"));
    settings.put("TLS_CLIENT_CA_FILE", clients.certificate().toString());
    settings.put("TLS_CLIENT_AUTH", "optional");
    try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings)) {
      node.awaitHealthy(WAIT_TIMEOUT);
      SSLContext peer = context(nodes.certify("peer"), nodes);
      assertTrue(opensRaftPort(peer, node));
      assertTrue(send(peer, node, NODE_ROUTES.getFirst()).startsWith("HTTP/1.1 200"));

      for (Map<String, String> files :
          List.of(
              clients.certify("with-a-nodes-name"),
              nodes.certify(
                  "for-clients", "subjectAltName=IP:127.0.0.1", "extendedKeyUsage=clientAuth"),
              nodes.certify("another-service", "subjectAltName=DNS:billing.test"))) {
        SSLContext client = context(files, nodes);
        assertTrue(send(client, node, "GET /jobs").startsWith("HTTP/1.1 200"), files::toString);
        for (String route : NODE_ROUTES) {
          String response = send(client, node, route);
          assertTrue(response.startsWith("HTTP/1.1 403"), files + route + response);
        }
        assertFalse(opensRaftPort(client, node), files::toString);
      }
      assertTrue(node.output().contains("event=peer-certificate-refused"), node::lastOutput);
      assertEquals(
          (double)
              certificate(folder.resolve("nodes/node.crt"))
                  .getNotAfter()
                  .toInstant()
                  .getEpochSecond(),
          expiry(node.api().get("/metrics").body()));
    }
  }

  private static double expiry(String metrics) {
    String series = "scheduled_db_certificate_expiry_timestamp_seconds{certificate=\"node\"";
    String line = metrics.lines().filter(each -> each.startsWith(series)).findFirst().orElseThrow();
    return Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1));
  }

  private static String send(SSLContext context, ServerProcess node, String route)
      throws IOException {
    try (SSLSocket socket = connect(context, node.place().httpPort())) {
      String request =
          route
              + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\n"
              + "Content-Length: 2\r\n\r\n{}";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// A gRPC server sends its HTTP/2 settings as soon as it has accepted the handshake.
  private static boolean opensRaftPort(SSLContext context, ServerProcess node) throws IOException {
    try (SSLSocket socket = connect(context, node.place().raftPort())) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(parameters);
      try {
        return socket.getInputStream().read() >= 0;
      } catch (SSLException | SocketException e) {
        return false;
      }
    }
  }

  private static SSLSocket connect(SSLContext context, int port) throws IOException {
    return (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
  }

  private static X509Certificate certificate(Path file) throws Exception {
    try (InputStream in = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private static SSLContext context(Map<String, String> files, TestAuthority trusted)
      throws Exception {
    String pem = Files.readString(Path.of(files.get("TLS_KEY_FILE")));
    byte[] key = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
    char[] password = "test".toCharArray();
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setCertificateEntry("ca", certificate(trusted.certificate()));
    store.setKeyEntry(
        "own",
        KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
        password,
        new Certificate[] {certificate(Path.of(files.get("TLS_CERT_FILE")))});
    KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
    own.init(store, password);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
