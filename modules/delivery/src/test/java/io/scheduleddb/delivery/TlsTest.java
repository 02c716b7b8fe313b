package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.proxy.EgressProxies;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests HTTPS calls to receivers with a generated certificate for `localhost`.
@Tag("extended")
class TlsTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
  private static final char[] PASSWORD = "changeit".toCharArray();

  @TempDir private static Path dir;
  private static SSLContext tls;
  private static CallSenderOptions options;

  @BeforeAll
  static void makeCertificate() throws Exception {
    Path file = dir.resolve("keys.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process process =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-alias",
                "r",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "SAN=dns:localhost,dns:service,dns:my-service,dns:*.svc.example",
                "-storetype",
                "PKCS12",
                "-storepass",
                "changeit",
                "-keystore",
                file.toString())
            .redirectErrorStream(true)
            .start();
    assertEquals(0, process.waitFor(), "keytool failed");
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      keys.load(in, PASSWORD);
    }
    Certificate certificate = withUnderscore(keys.getCertificate("r"));
    keys.setKeyEntry("r", keys.getKey("r", PASSWORD), PASSWORD, new Certificate[] {certificate});
    KeyManagerFactory identity = KeyManagerFactory.getInstance("PKIX");
    identity.init(keys, PASSWORD);
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, PASSWORD);
    trusted.setCertificateEntry("r", certificate);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    tls = SSLContext.getInstance("TLS");
    tls.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
    options =
        Calls.options()
            .over(
                new CallSenderOptions.Network(
                    host -> new InetAddress[] {InetAddress.getLoopbackAddress()}, 1, tls));
  }

  /// Patches in an underscore, which `keytool` rejects. The signature of a directly trusted
  /// certificate is never checked.
  private static Certificate withUnderscore(Certificate certificate) throws Exception {
    String bytes = new String(certificate.getEncoded(), StandardCharsets.ISO_8859_1);
    byte[] changed =
        bytes.replace("my-service", "my_service").getBytes(StandardCharsets.ISO_8859_1);
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(changed));
  }

  private static RawReceiver secure() throws Exception {
    return RawReceiver.on(
        tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress()),
        (receiver, socket) -> {
          while (receiver.readRequest(socket)) {
            RawReceiver.send(socket, OK);
          }
        });
  }

  private static Attempt.Result call(CallSenderOptions options, String url) throws Exception {
    return call(options, url, Calls.LONG);
  }

  private static Attempt.Result call(CallSenderOptions options, String url, Duration timeout)
      throws Exception {
    try (HttpCallSender callSender = new HttpCallSender(options)) {
      return Calls.call(callSender, Calls.post(url, "1", timeout));
    }
  }

  @Test
  void deliversAndKeepsTheConnection() throws Exception {
    try (RawReceiver receiver = secure();
        HttpCallSender callSender = new HttpCallSender(options)) {
      String url = "https://localhost:" + receiver.port() + "/";
      for (int i = 0; i < 5; i++) {
        Attempt.Result result = Calls.call(callSender, Calls.post(url, "1", Calls.LONG));
        assertEquals(200, result.httpStatus(), result.toString());
      }
      assertTrue(receiver.connections.get() <= 2, "connections " + receiver.connections);
    }
  }

  /// Starts a proxy that tunnels every request to a local port.
  private static RawReceiver tunnel(ServerSocketFactory sockets, int port) throws Exception {
    return RawReceiver.on(
        sockets.createServerSocket(0, 9, InetAddress.getLoopbackAddress()),
        (proxy, socket) -> {
          proxy.readRequest(socket);
          RawReceiver.send(socket, "HTTP/1.1 200 Connection established\r\n\r\n");
          try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Thread back =
                Thread.ofVirtual()
                    .start(() -> {
                      try {
                        target.getInputStream().transferTo(socket.getOutputStream());
                      } catch (IOException e) {
                        // The call has ended.
                      }
                    });
            socket.getInputStream().transferTo(target.getOutputStream());
            target.shutdownOutput();
            back.join();
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void goesThroughTheTunnelOfAProxy(String scheme) throws Exception {
    ServerSocketFactory sockets =
        scheme.equals("https") ? tls.getServerSocketFactory() : ServerSocketFactory.getDefault();
    try (RawReceiver receiver = secure();
        RawReceiver proxy = tunnel(sockets, receiver.port());
        HttpCallSender callSender =
            new HttpCallSender(
                options.over(
                    options
                        .network()
                        .by(EgressProxies.of(scheme + "://localhost:" + proxy.port()))))) {
      for (int i = 0; i < 2; i++) {
        Attempt.Result result =
            Calls.call(callSender, Calls.post("https://service/hook", "1", Calls.LONG));
        assertEquals(200, result.httpStatus(), result.toString());
      }
      assertTrue(proxy.requests.getFirst().startsWith("CONNECT service:443 HTTP/1.1\r\n"));
      assertTrue(receiver.requests.getFirst().startsWith("POST /hook HTTP/1.1\r\n"));
      assertEquals(1, proxy.connections.get(), "a tunnel is used again");
    }
  }

  @Test
  void verifiesTheCertificateOfAProxy() throws Exception {
    try (RawReceiver proxy = secure()) {
      EgressProxies named = EgressProxies.of("https://localhost:" + proxy.port());
      assertEquals(
          200, call(options.over(options.network().by(named)), "http://service/").httpStatus());
      assertTrue(proxy.requests.getFirst().startsWith("POST http://service/ HTTP/1.1\r\n"));

      EgressProxies other = EgressProxies.of("https://other:" + proxy.port());
      Attempt.Result result = call(options.over(options.network().by(other)), "http://service/");
      assertEquals(ErrorType.TLS_ERROR, result.errorType());
      assertTrue(
          String.valueOf(result.errorMessage()).startsWith("service:80: the proxy other:"),
          result.toString());
    }
  }

  /// Returns the server names (SNI) that the receiver sees when each of `hosts` is called.
  private static List<String> serverNames(String... hosts) throws Exception {
    List<String> serverNames = new CopyOnWriteArrayList<>();
    try (RawReceiver receiver =
        RawReceiver.on(
            tls.getServerSocketFactory().createServerSocket(0, 9, InetAddress.getLoopbackAddress()),
            (self, socket) -> {
              self.readRequest(socket);
              var session = (ExtendedSSLSession) ((SSLSocket) socket).getSession();
              session
                  .getRequestedServerNames()
                  .forEach(name ->
                      serverNames.add(new String(name.getEncoded(), StandardCharsets.UTF_8)));
              RawReceiver.send(socket, OK);
            })) {
      for (String host : hosts) {
        Attempt.Result result = call(options, "https://" + host + ":" + receiver.port() + "/");
        assertEquals(200, result.httpStatus(), result.toString());
      }
    }
    return serverNames;
  }

  @Test
  void sendsTheHostNameInSni() throws Exception {
    assertEquals(
        List.of("service", "service", "a.svc.example"),
        serverNames("service", "SERVICE.", "a.svc.example"));
  }

  /// The test's receiver is a Java server, which rejects such a server name.
  @Test
  void callsNamesWithAnUnderscore() throws Exception {
    assertEquals(List.of(), serverNames("my_service", "a_b.svc.example"));
  }

  @Test
  void sendsANameWithAnUnderscoreInSni() throws Exception {
    List<String> hellos = new CopyOnWriteArrayList<>();
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          byte[] hello = new byte[4096];
          int length = socket.getInputStream().read(hello);
          hellos.add(new String(hello, 0, length, StandardCharsets.ISO_8859_1));
        })) {
      call(options, "https://my_service:" + receiver.port() + "/");
      assertTrue(hellos.getFirst().contains("my_service"));
      assertFalse(hellos.getLast().contains("my_service"));
    }
  }

  @Test
  void refusesTheCertificateOfAnotherNameWithAnUnderscore() throws Exception {
    try (RawReceiver receiver = secure()) {
      for (String host : List.of("your_service", "a_b.example", "a_b.c.svc.example", "_")) {
        Attempt.Result result = call(options, "https://" + host + ":" + receiver.port() + "/");
        assertEquals(ErrorType.TLS_ERROR, result.errorType(), result.toString());
        assertEquals(0, receiver.requests.size());
      }
    }
  }

  @Test
  void refusesACertificateThatIsNotTrusted() throws Exception {
    try (RawReceiver receiver = secure()) {
      Attempt.Result result = call(Calls.options(), "https://localhost:" + receiver.port() + "/");
      assertEquals(ErrorType.TLS_ERROR, result.errorType(), result.toString());
    }
  }

  @Test
  void refusesTheCertificateOfAnotherHost() throws Exception {
    try (RawReceiver receiver = secure()) {
      Attempt.Result result = call(options, "https://127.0.0.1:" + receiver.port() + "/");
      assertEquals(ErrorType.TLS_ERROR, result.errorType(), result.toString());
    }
  }

  @Test
  void reportsAReceiverWithoutTls() throws Exception {
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> RawReceiver.send(socket, "HTTP/1.1 400 No\r\n\r\n"))) {
      Attempt.Result result = call(Calls.options(), "https://127.0.0.1:" + receiver.port() + "/");
      assertEquals(ErrorType.TLS_ERROR, result.errorType(), result.toString());
    }
  }

  @Test
  void timesOutWhenTheHandshakeHangs() throws Exception {
    CountDownLatch over = new CountDownLatch(1);
    try (RawReceiver receiver = RawReceiver.of((self, socket) -> over.await())) {
      Attempt.Result result =
          call(
              Calls.options(), "https://127.0.0.1:" + receiver.port() + "/", Duration.ofSeconds(2));
      assertEquals(ErrorType.TIMEOUT, result.errorType(), result.toString());
      over.countDown();
    }
  }
}
