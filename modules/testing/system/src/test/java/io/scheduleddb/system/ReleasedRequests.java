package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The requests in `src/test/resources/requests`, which use the features of each release.
/// `scripts/keep-data` describes their format.
final class ReleasedRequests {
  /// The text that `{large}` stands for.
  static final String LARGE = "0".repeat(5_000);

  private static final Path FOLDER = Path.of("src/test/resources/requests");
  private static final Pattern TOKEN = Pattern.compile("sdbl_[^\"]*");
  private static final Pattern PREDECESSORS = Pattern.compile("(?<=\"after\":\\[)[^]]*");

  /// Matches up to the end of a job's ID, an API key's name, a unique key or a worker queue.
  private static final Pattern NAME =
      Pattern.compile("(/jobs/|(\"id|/keys \\{\"name|unique_key)\":\")[\\w-]+|exports[\\w-]*");

  private ReleasedRequests() {}

  /// Sends all requests that a release supports, and asserts that each succeeds.
  ///
  /// @param suffix appended to names, so that the requests can be sent again
  static void assertServed(Release release, ServerProcess node, String suffix) throws Exception {
    assertServed(release.logFormat(), node, suffix);
  }

  /// Sends all requests up to a log format, and asserts that each succeeds.
  static void assertServed(int logFormat, ServerProcess node, String suffix) throws Exception {
    String lease = "";
    for (String line : lines(logFormat)) {
      String request =
          renamed(line, suffix)
              .replace("{node}", node.place().httpAddress())
              .replace("{lease}", lease);
      Response response = send(node.api(), request.replace("{large}", LARGE));
      assertTrue(response.isOk(), () -> node.node() + ": " + request + ": " + response);
      lease =
          TOKEN
              .matcher(response.body())
              .results()
              .map(MatchResult::group)
              .findFirst()
              .orElse(lease);
    }
  }

  private static String renamed(String line, String suffix) {
    return PREDECESSORS
        .matcher(NAME.matcher(line).replaceAll("$0" + suffix))
        .replaceAll(ids -> ids.group().replaceAll("[\\w-]+", "$0" + suffix));
  }

  /// Sends a request that consists of a method, a path and an optional body.
  static Response send(ApiClient api, String request) throws Exception {
    String[] parts = request.split(" ", 3);
    return api.send(parts[0], parts[1], parts.length > 2 ? parts[2] : "", Map.of());
  }

  private static List<String> lines(int logFormat) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int format = 1; format <= logFormat; format++) {
      Path file = FOLDER.resolve("format-" + format + ".txt");
      if (Files.exists(file)) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    lines.removeIf(line -> line.startsWith("#"));
    // The files leave deliveries paused.
    lines.add("POST /deliveries/resume {}");
    return lines;
  }
}
