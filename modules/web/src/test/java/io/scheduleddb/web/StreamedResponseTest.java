package io.scheduleddb.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every streamed route sends its whole response before it closes the connection.
@Tag("extended")
final class StreamedResponseTest {
  private static final List<String> PAGES =
      List.of("/jobs", "/jobs?sort=next_due", "/jobs/j0/executions", "/executions", "/calendars");
  private static final List<String> FILES = List.of("/backup", "/cluster/snapshot");

  /// The ways to request that the connection be closed, starting with the end of the request line.
  private static final List<String> CLOSING =
      List.of(
          "HTTP/1.1\r\nConnection: close",
          "HTTP/1.1\r\nConnection: TE, close\r\nTE: deflate",
          "HTTP/1.0");

  private static final String SNAPSHOT = "0123456789".repeat(30_001);
  private static final String PASSWORD = "password";

  @TempDir private Path folder;

  @Test
  void isCompleteWithConnectionClose() throws IOException {
    checkEveryRoute(null);
  }

  @Test
  void isCompleteWithConnectionCloseOverTls() throws Exception {
    checkEveryRoute(selfSigned());
  }

  private static void checkEveryRoute(@Nullable SSLContext tls) throws IOException {
    WebOptions.Tls options =
        tls == null ? null : new WebOptions.Tls(tls, AccessMode.OFF, null, _ -> null);
    try (RunningServer server = RunningServer.streaming(options)) {
      Client client = new Client(server.rest.port(), tls);
      server.cluster.snapshot = SNAPSHOT.getBytes(ISO_8859_1);
      for (int i = 0; i < 3; i++) {
        String job =
            "{\"id\":\"j%d\",\"delay\":\"1h\",\"webhook_url\":\"http://h\",\"payload\":\"%s\"}"
                .formatted(i, "x".repeat(250_000));
        client.send("POST /jobs " + CLOSING.getFirst(), job);
      }
      for (String closing : CLOSING) {
        for (String path : PAGES) {
          String body = client.send("GET " + path + " " + closing, "");
          assertTrue(body.startsWith("{") && body.endsWith("}\n"), path + " " + closing);
          assertTrue(!path.equals("/jobs") || body.length() > 750_000, closing);
        }
        for (String path : FILES) {
          assertEquals(SNAPSHOT, client.send("GET " + path + " " + closing, ""), path);
        }
      }
      // A response of unknown length ends an HTTP/1.0 connection even if the client would keep it.
      String body = client.send("GET /jobs HTTP/1.0\r\nConnection: keep-alive", "");
      assertTrue(body.length() > 750_000 && body.endsWith("}\n"));
    }
  }

  private record Client(int port, @Nullable SSLContext tls) {
    /// Reads until the server closes the connection; returns the body if its framing is complete.
    String send(String start, String content) throws IOException {
      String response;
      try (Socket socket = connect()) {
        RawHttp.send(
            socket,
            start
                + "\r\nHost: h\r\nAuthorization: Bearer "
                + RunningServer.TOKEN
                + "\r\nContent-Type: application/json\r\nContent-Length: "
                + content.length()
                + "\r\n\r\n"
                + content);
        response = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
      }
      assertTrue(response.startsWith("HTTP/1.1 20"), start + ": " + response.lines().findFirst());
      int end = response.indexOf("\r\n\r\n") + 4;
      String head = response.substring(0, end).toLowerCase(Locale.ROOT);
      String body = response.substring(end);
      assertTrue(head.contains("connection: close\r\n"), head);
      if (head.contains("transfer-encoding: chunked")) {
        assertFalse(start.contains("HTTP/1.0"), head);
        return withoutChunks(body, start);
      }
      assertTrue(
          head.contains("content-length:")
              ? head.contains("content-length: " + body.length() + "\r\n")
              : start.contains("HTTP/1.0"),
          head);
      return body;
    }

    private Socket connect() throws IOException {
      if (tls == null) {
        return RawHttp.connect(port);
      }
      Socket socket = tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(20_000);
      return socket;
    }
  }

  private static String withoutChunks(String chunks, String request) {
    assertTrue(chunks.endsWith("\r\n0\r\n\r\n"), "the final chunk is missing: " + request);
    StringBuilder body = new StringBuilder();
    for (int at = 0; at < chunks.length(); ) {
      int data = chunks.indexOf("\r\n", at) + 2;
      int size = Integer.parseInt(chunks.substring(at, data - 2), 16);
      body.append(chunks, data, data + size);
      at = data + size + 2;
    }
    return body.toString();
  }

  /// Returns a context that presents and trusts one new certificate.
  private SSLContext selfSigned() throws Exception {
    Path file = folder.resolve("keys.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    ProcessBuilder command = new ProcessBuilder(keytool, "-genkeypair", "-keyalg", "EC");
    command.command().addAll(List.of("-dname", "CN=localhost", "-storepass", PASSWORD));
    command.command().addAll(List.of("-keystore", file.toString()));
    assertEquals(0, command.redirectErrorStream(true).start().waitFor(), "keytool failed");
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
