package io.scheduleddb.publicapi;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the Java libraries still have the API of every release since 1.5.
///
/// To record a new release, run this test with its version in the environment variable
/// `RECORD_API`. Nothing rewrites the file of an earlier release.
class ReleasedApiTest {
  private static final Path RELEASED = Path.of("src/test/released");

  /// The defaults that the changelog lists as changed, each with the fact that replaces it.
  private static final Map<String, String> CHANGED_DEFAULTS =
      Map.of(
          "property scheduled-db.worker.prefetch java.lang.Integer defaults to 0",
          "property scheduled-db.worker.prefetch java.lang.Integer defaults to 100");

  @BeforeAll
  static void recordIfRequested() throws Exception {
    String version = System.getenv().getOrDefault("RECORD_API", "");
    if (!version.isEmpty()) {
      Files.write(
          RELEASED.resolve(version + ".txt"), LibraryApi.facts(), StandardOpenOption.CREATE_NEW);
    }
  }

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(RELEASED)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void nothingReleasedIsRemovedOrChanged(Path release) throws Exception {
    List<String> missing = new ArrayList<>(Files.readAllLines(release));
    assertTrue(missing.size() > 400, "recorded facts: " + missing.size());
    missing.replaceAll(fact -> CHANGED_DEFAULTS.getOrDefault(fact, fact));
    missing.removeAll(LibraryApi.facts());
    assertTrue(
        missing.isEmpty(),
        () -> "removed or changed since " + release + ":\n" + String.join("\n", missing));
  }
}
