package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.web.http.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends the headers that browsers and proxies send. Uses sockets, because the JDK's client doesn't
/// allow setting `Host`.
class BrowserGuardTest {
  private static final String CHANGE = "POST /queues/mail/pause";
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server =
        RunningServer.allowing(
            new WebOptions.Browsers(
                Set.of("jobs.example.com", "*.internal"), Set.of("https://app.example.com")));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /// @param headers separated by semicolons
  private static String send(RunningServer to, String route, String headers) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), to.rest.port())) {
      String request =
          "%s HTTP/1.1\r\n%s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
              .formatted(route, headers.replace("; ", "\r\n"));
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static int status(String response) {
    return Integer.parseInt(response.substring(9, 12));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8080, 200",
    "LOCALHOST., 200",
    "app.localhost, 200",
    "127.0.0.1:8080, 200",
    "10.0.0.7, 200",
    "[::1]:8080, 200",
    "Jobs.Example.com:443, 200",
    "n1.eu.internal:8080, 200",
    "other.example:8080, 403",
    "localhost.other.example, 403",
    "127.0.0.1.other.example, 403",
    "notlocalhost, 403",
    "notinternal, 403",
    "other.example; X-Forwarded-Host: localhost, 403",
    "other.example; X-Requested-With: dashboard, 403",
  })
  void onlyAllowedHostsAreServed(String host, int expected) throws IOException {
    String response = send(server, "GET /jobs", "Host: " + host);
    assertEquals(expected, status(response), response);
    assertEquals(expected == 403, response.contains("HTTP_ALLOWED_HOSTS"), response);
  }

  @ParameterizedTest
  @CsvSource({
    "Accept: */*, 200",
    "Sec-Fetch-Mode: cors, 200",
    "Sec-Fetch-Site: same-origin; Origin: https://proxy.example, 200",
    "Sec-Fetch-Site: none; Origin: chrome-extension://abc, 200",
    "Sec-Fetch-Site: cross-site; Origin: https://app.example.com, 200",
    "Origin: http://localhost:8080, 200",
    "Origin: http://proxy.example:81; X-Forwarded-Host: proxy.example:81, 200",
    "Origin: https://proxy.example; Forwarded: host=proxy.example;proto=https, 200",
    "Origin: http://proxy.example; X-Requested-With: dashboard, 200",
    "Sec-Fetch-Site: cross-site, 403",
    "Sec-Fetch-Site: same-site; Origin: http://localhost:3000, 403",
    "Sec-Fetch-Site: cross-site; Origin: https://other.example; Authorization: Bearer a, 403",
    "Origin: http://localhost:3000, 403",
    "Origin: https://app.example.com.other.example, 403",
    "Origin: null, 403",
    "Origin: http://other.example; X-Forwarded-Host: proxy.example, 403",
    "Origin: http://other.example; X-Requested-With: com.example.app, 403",
  })
  void onlyOwnPagesAndOtherClientsMakeChanges(String headers, int expected) throws IOException {
    String response = send(server, CHANGE, "Host: localhost:8080; " + headers);
    assertEquals(expected, status(response), response);
    assertEquals(expected == 403, response.contains("HTTP_ALLOWED_ORIGINS"), response);
  }

  @Test
  void noRouteAcceptsACrossSiteChange() throws IOException {
    for (Endpoint endpoint : EndpointTable.all()) {
      if (!endpoint.method().equals("GET")) {
        String route = endpoint.route().replaceAll("\\{\\w+}", "a");
        String response = send(server, route, "Host: localhost; Sec-Fetch-Site: cross-site");
        assertTrue(response.contains("from another origin"), route + ": " + response);
      }
    }
  }

  @Test
  void anIdentityProviderCanRedirectToTheDashboard() throws IOException {
    String headers = "Host: localhost; Sec-Fetch-Site: cross-site; Origin: https://id.example";
    assertEquals(200, status(send(server, "GET /ui/?code=a&state=b", headers)));
  }

  @Test
  void byDefaultAnyHostIsServedAndAPageWithAKeyIsAClient() throws IOException {
    String key = "the-key-of-the-administrator";
    var access =
        new WebOptions.Access(null, Set.of(), AccessMode.REQUIRED, false, () -> List.of(key), null);
    try (RunningServer guarded = RunningServer.guarded(access)) {
      String headers = "Host: public.example; Sec-Fetch-Site: cross-site; Authorization: ";
      assertEquals(200, status(send(guarded, CHANGE, headers + "Bearer " + key)));
      assertEquals(401, status(send(guarded, CHANGE, headers + "Bearer wrong")));
      assertEquals(403, status(send(guarded, CHANGE, headers + "Basic YWRhOnNlY3JldA==")));
    }
  }
}
