package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

/// Connects through a forward proxy, and to a server that requires a client certificate.
@Timeout(120)
class ConnectionOptionsIT {
  private static final String PASSWORD = "changeit";
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  @TempDir private static Path folder;
  private static Path pem;
  private static Path authority;
  private static HttpsServer server;
  private static String url;

  @BeforeAll
  static void startServer() throws Exception {
    Path file = folder.resolve("keys.p12");
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString()));
    command.addAll(List.of("-genkeypair", "-alias", "a", "-keyalg", "EC", "-dname", "CN=shop"));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1", "-storepass", PASSWORD));
    assertEquals(0, new ProcessBuilder(command).start().waitFor());
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    pem =
        Files.writeString(
            folder.resolve("shop.pem"),
            block("CERTIFICATE", store.getCertificate("a").getEncoded())
                + block("PRIVATE KEY", store.getKey("a", PASSWORD.toCharArray()).getEncoded()));
    authority =
        Files.writeString(
            folder.resolve("ca.pem"), block("CERTIFICATE", store.getCertificate("a").getEncoded()));
    SSLContext tls = SslBundle.of(SslStoreBundle.of(store, PASSWORD, store)).createSslContext();
    server = HttpsServer.create(LOOPBACK, 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters parameters) {
            var required = tls.getDefaultSSLParameters();
            required.setNeedClientAuth(true);
            parameters.setSSLParameters(required);
          }
        });
    server.createContext(
        "/",
        exchange ->
            respond(
                exchange, ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName()));
    server.start();
    url = "https://127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterAll
  static void stopServer() {
    server.stop(0);
  }

  private static String block(String label, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content), label);
  }

  private static void respond(HttpExchange exchange, String id) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(200, 0);
      exchange
          .getResponseBody()
          .write(("{\"id\":\"" + id + "\"}").getBytes(StandardCharsets.UTF_8));
    }
  }

  private static ScheduledDbClient configured(String... properties) {
    try (var context =
        new SpringApplicationBuilder(SslAutoConfiguration.class, ScheduledDbAutoConfiguration.class)
            .properties(
                "scheduled-db.worker.enabled=false",
                "spring.main.banner-mode=off",
                "logging.level.root=error")
            .properties(properties)
            .run()) {
      return context.getBean(ScheduledDbClient.class);
    }
  }

  @Test
  void presentsACertificateFromPemFilesOrABundle() {
    String bundle = "spring.ssl.bundle.pem.shop.";
    for (ScheduledDbClient client :
        List.of(
            ScheduledDbClient.builder(url).trust(authority).clientCertificate(pem, pem).build(),
            ScheduledDbClient.builder(url).clientCertificate(pem, pem).trust(authority).build(),
            configured(
                "scheduled-db.url=" + url,
                "scheduled-db.ssl-bundle=shop",
                bundle + "keystore.certificate=file:" + pem,
                bundle + "keystore.private-key=file:" + pem,
                bundle + "truststore.certificate=file:" + pem))) {
      assertEquals("CN=shop", client.jobs().get("a").id());
    }
    var anonymous =
        ScheduledDbClient.builder(url).trust(authority).timeLimit(Duration.ofSeconds(1)).build();
    assertThrows(NoAnswerException.class, () -> anonymous.jobs().get("a"));
  }

  @Test
  void rejectsOptionsThatCannotWork() throws Exception {
    Path key =
        Files.writeString(
            folder.resolve("other.pem"),
            block(
                "PRIVATE KEY",
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate().getEncoded()));
    var builder = ScheduledDbClient.builder(url);
    assertTrue(
        assertThrows(IllegalArgumentException.class, () -> builder.clientCertificate(pem, key))
            .getMessage()
            .contains("another certificate"));
    assertFalse(
        assertThrows(
                IllegalArgumentException.class, () -> builder.proxy("socks://ada:secret@127.0.0.1"))
            .getMessage()
            .contains("secret"));
    assertThrows(
        IllegalStateException.class,
        builder.proxy(url.replace("https://", "http://ada:secret@"))::build);
    assertThrows(
        IllegalStateException.class,
        () -> builder.sslContext(SSLContext.getDefault()).clientCertificate(pem, pem));
  }

  @Test
  void aWorkerPollsThroughTheProxyWithBothCredentials() throws Exception {
    CompletableFuture<String> seen = new CompletableFuture<>();
    HttpServer proxy = HttpServer.create(LOOPBACK, 0);
    proxy.createContext(
        "/",
        exchange -> {
          var headers = exchange.getRequestHeaders();
          seen.complete(
              exchange.getRequestURI()
                  + " "
                  + headers.getFirst("Proxy-Authorization")
                  + " "
                  + headers.getFirst("Authorization"));
          respond(exchange, "a");
        });
    proxy.start();
    String node = url.replace("https", "http");
    try (var _ =
        configured(
                "scheduled-db.url=" + node,
                "scheduled-db.api-key=key",
                "scheduled-db.proxy=http://a:b%40@127.0.0.1:" + proxy.getAddress().getPort())
            .worker("q")
            .handle("h", _ -> {})
            .start()) {
      assertEquals(node + "/queues/q/leases Basic YTpiQA== Bearer key", seen.get());
    } finally {
      proxy.stop(0);
    }
  }
}
