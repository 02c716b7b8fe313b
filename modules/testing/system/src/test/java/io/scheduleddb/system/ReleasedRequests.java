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

/// The requests in `src/test/resources/requests`, which use the features of each release.
/// `scripts/keep-data` describes their format.
final class ReleasedRequests {
  private static final Path FOLDER = Path.of("src/test/resources/requests");

  private ReleasedRequests() {}

  /// Sends all requests that a release supports, and asserts that each succeeds.
  ///
  /// @param suffix appended to the names of jobs and keys, so that the requests can be sent again
  static void assertServed(Release release, ServerProcess node, String suffix) throws Exception {
    for (String line : lines(release)) {
      String renamed = line.replaceAll("(/jobs/|\\{\"(id|name)\":\")[\\w-]+", "$0" + suffix);
      Response response = send(node.api(), renamed.replace("{node}", node.place().httpAddress()));
      assertTrue(response.isOk(), () -> node.node() + ": " + renamed + ": " + response);
    }
  }

  /// Sends a request that consists of a method, a path and an optional body.
  static Response send(ApiClient api, String request) throws Exception {
    String[] parts = request.split(" ", 3);
    return api.send(parts[0], parts[1], parts.length > 2 ? parts[2] : "", Map.of());
  }

  private static List<String> lines(Release release) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int format = 1; format <= release.logFormat(); format++) {
      Path file = FOLDER.resolve("format-" + format + ".txt");
      if (Files.exists(file)) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    lines.removeIf(line -> line.startsWith("#"));
    return lines;
  }
}
