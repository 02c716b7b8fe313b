package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests how the dashboard's files are served and how users sign in. The image's integration tests
/// exercise the dashboard in a real browser.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DashboardEndpointsTest {
  private static final String ADMIN = "the-key, of the administrator;".replace(" ", "-");
  private static final Path FILES = Path.of("target/classes/META-INF/ui");

  private final RunningServer server =
      RunningServer.guarded(
          new WebOptions.Access(
              RunningServer.TOKEN,
              Set.of(),
              AccessMode.REQUIRED,
              false,
              () -> List.of(ADMIN),
              null));

  @AfterAll
  void stop() {
    server.close();
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  /// Bypasses the OpenAPI validation, because the file doesn't describe the dashboard.
  private HttpResponse<String> ask(String path, String accept)
      throws IOException, InterruptedException {
    HttpClient client = server.client;
    return client.send(
        server.request(path).header("Accept", accept).build(), BodyHandlers.ofString());
  }

  @Test
  void redirectsOnlyBrowsersToTheDashboard() throws IOException, InterruptedException {
    HttpResponse<String> person = ask("/", "text/html,*/*");
    assertEquals(302, person.statusCode());
    assertEquals("/ui/", header(person, "Location"));
    assertEquals(404, ask("/", "*/*").statusCode());
    assertEquals("/ui/", header(ask("/ui", "*/*"), "Location"));
    String notification = header(ask("/ui?namespace=billing", "*/*"), "Location");
    assertEquals("/ui/?namespace=billing", notification);
    HttpResponse<String> page = ask("/ui/", "*/*");
    assertEquals("text/html; charset=utf-8", header(page, "Content-Type"));
    String policy = header(page, "Content-Security-Policy");
    assertTrue(policy.startsWith("default-src 'none'; script-src 'self';"), policy);
    assertEquals(404, ask("/ui/..%2Fopenapi.yaml", "*/*").statusCode());
    assertEquals(404, ask("/ui/lib/..%2F..%2Fopenapi.yaml", "*/*").statusCode());
    assertEquals(404, ask("/ui/%2E%2E/openapi.yaml", "*/*").statusCode());
    assertEquals(404, ask("/ui/missing.js", "*/*").statusCode());
  }

  @Test
  void everyFileIsCompressedAndSentOnce() throws IOException, InterruptedException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(FILES)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    assertTrue(files.size() > 10, files.toString());
    HttpClient client = server.client;
    for (Path file : files) {
      HttpRequest.Builder request =
          server.request("/ui/" + FILES.relativize(file)).header("Accept-Encoding", "gzip");
      HttpResponse<byte[]> response = client.send(request.build(), BodyHandlers.ofByteArray());
      assertEquals(200, response.statusCode(), file.toString());
      assertEquals("gzip", header(response, "Content-Encoding"));
      request.header("If-None-Match", header(response, "ETag"));
      assertEquals(304, client.send(request.build(), BodyHandlers.discarding()).statusCode());
    }
  }

  private HttpResponse<String> signIn(String key) {
    return server.send(
        server
            .request("/session")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"key\":\"" + key + "\"}")));
  }

  @Test
  void aSessionIsACookieThatOnlyOurPagesCanUse() {
    assertEquals(401, signIn("sdb_wrong").statusCode());
    assertFalse(server.get("/session").body().contains("scopes"));
    HttpResponse<String> response = signIn(ADMIN);
    String cookie = header(response, "Set-Cookie");
    assertTrue(cookie.endsWith("; Path=/; HttpOnly; SameSite=Strict"), cookie);
    String sent = cookie.substring(0, cookie.indexOf(';'));
    assertTrue(response.body().contains("\"name\":\"administrator\""), response.body());
    assertTrue(response.body().contains("\"manages_cluster\":true"), response.body());
    assertEquals(200, server.send(server.request("/jobs").header("Cookie", sent)).statusCode());
    HttpRequest.Builder delete = server.request("/jobs/missing").header("Cookie", sent).DELETE();
    assertEquals(401, server.send(delete).statusCode(), "as if from another site");
    delete.header("X-Requested-With", "dashboard");
    assertEquals(404, server.send(delete).statusCode());
    HttpResponse<String> over = server.send(server.request("/session").DELETE());
    assertTrue(header(over, "Set-Cookie").contains("; Max-Age=0"));
  }
}
