package io.scheduleddb.web;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.web.http.Endpoint;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Generates the table in `docs/reference/permissions.md` by calling every endpoint with each
/// scope.
final class PermissionsPageGenerator {
  static final Path PAGE = Path.of("../../docs/reference/permissions.md");
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final String HEAD =
      """
      | request | no key | `read` | `write` | `trigger` | `work` | `admin` |
      |---|---|---|---|---|---|---|
      """;
  private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEAD) + "(?:\\|.*\n)*");

  /// Any other status means that access was granted.
  private static final Set<Integer> REFUSALS = Set.of(401, 403);

  private PermissionsPageGenerator() {}

  static void main() throws Exception {
    Files.writeString(PAGE, render());
  }

  static String render() throws Exception {
    return TABLE.matcher(Files.readString(PAGE)).replaceFirst(Matcher.quoteReplacement(table()));
  }

  private static String table() throws Exception {
    StringBuilder table = new StringBuilder(HEAD);
    var access =
        new WebOptions.Access(
            RunningServer.TOKEN, Set.of(), AccessMode.REQUIRED, false, () -> List.of(ADMIN), null);
    try (RunningServer server = RunningServer.guarded(access)) {
      List<@Nullable String> keys = new ArrayList<>();
      keys.add(null);
      for (Scope scope : Scope.values()) {
        keys.add(key(server, scope));
      }
      // Run concurrently, because requests without a key are delayed.
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        List<Future<String>> rows = new ArrayList<>();
        for (Endpoint endpoint : EndpointTable.all()) {
          rows.add(threads.submit(() -> row(server, endpoint, keys)));
        }
        for (Future<String> row : rows) {
          table.append(row.get());
        }
      }
    }
    return table.toString();
  }

  private static String row(RunningServer server, Endpoint endpoint, List<@Nullable String> keys)
      throws IOException, InterruptedException {
    StringBuilder row = new StringBuilder("| `").append(endpoint.route()).append("` |");
    for (String key : keys) {
      row.append(isOpen(server, endpoint, key) ? " ✓ |" : " |");
    }
    return row.append('\n').toString();
  }

  private static String key(RunningServer server, Scope scope) {
    String body = "{\"name\":\"a\",\"scopes\":[\"%s\"]}".formatted(scope.text());
    String issued =
        server
            .send(
                server
                    .request("/keys")
                    .header("Authorization", "Bearer " + ADMIN)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString(body)))
            .body();
    return issued.replaceFirst("(?s).*\"key\":\"(\\w+)\".*", "$1");
  }

  /// Returns whether access is granted, even if the request fails for another reason.
  private static boolean isOpen(RunningServer server, Endpoint endpoint, @Nullable String key)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        server
            .request(endpoint.template().replaceAll("\\{\\w+}", "x"))
            .method(endpoint.method(), BodyPublishers.noBody());
    if (key != null) {
      request.header("Authorization", "Bearer " + key);
    }
    HttpClient client = server.client;
    return !REFUSALS.contains(client.send(request.build(), BodyHandlers.discarding()).statusCode());
  }
}
