package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections to a server whose certificate is not signed by a public CA. */
class ClientTrustTest {
  private static final String PASSWORD = "changeit";

  @TempDir private Path folder;

  @Test
  @Tag("extended")
  void trustsTheAuthoritiesOfAFileAndNoOthers() throws Exception {
    KeyStore keys = keys();
    String pem =
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(keys.getCertificate("a").getEncoded()));
    Path certificate = Files.writeString(folder.resolve("ca.pem"), pem);
    HttpsServer server = server(keys);
    try {
      String url = "https://127.0.0.1:" + server.getAddress().getPort();
      ScheduledDbClient client = ScheduledDbClient.builder(url).trust(certificate).build();
      assertEquals("a", client.jobs().get("a").id());

      long start = System.nanoTime();
      String message =
          assertThrows(NoAnswerException.class, () -> ScheduledDbClient.of(url).jobs().get("a"))
              .getMessage();
      assertTrue(message.contains("TLS handshake failed: "), message);
      // The failure is immediate, because a retry would not help.
      assertTrue(System.nanoTime() - start < 8_000_000_000L);
    } finally {
      server.stop(0);
    }
    Path none = Files.writeString(folder.resolve("none.pem"), "");
    assertThrows(
        IllegalArgumentException.class, () -> ScheduledDbClient.builder("https://a").trust(none));
  }

  /** The JDK can generate a certificate only with keytool. */
  private KeyStore keys() throws Exception {
    Path file = folder.resolve("keys.p12");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin/keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", "a", "-keyalg", "EC", "-dname", "CN=test"));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String message = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), message);
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  private static HttpsServer server(KeyStore keys) throws Exception {
    KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
    factory.init(keys, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(factory.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        exchange -> {
          byte[] job = "{\"id\":\"a\"}".getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, job.length);
          exchange.getResponseBody().write(job);
          exchange.close();
        });
    server.start();
    return server;
  }
}
