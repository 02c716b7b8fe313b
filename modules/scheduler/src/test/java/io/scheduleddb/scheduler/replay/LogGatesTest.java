package io.scheduleddb.scheduler.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Removing a gate fails a test. This forces each use of a [LogFeature] on, one at a time, and
/// requires that a released log no longer replays, or that a test in [GateDetector] fails.
@Tag("extended")
class LogGatesTest {
  private static Set<String> sites;
  private static Predicate<String> isDetected;

  @BeforeAll
  static void instrument() throws IOException, ReflectiveOperationException {
    InstrumentingLoader loader = new InstrumentingLoader(false);
    for (String name : classesWithGates()) {
      // This fails for a module that the scheduler's tests don't depend on.
      var _ = loader.loadClass(name).getNestMembers();
    }
    sites = new TreeSet<>(loader.sites());
    isDetected = loader.create(GateDetector.class);
  }

  /// Searches the sources of all modules that are shipped.
  private static List<String> classesWithGates() throws IOException {
    List<String> names = new ArrayList<>();
    try (var modules =
        Files.newDirectoryStream(Path.of(".."), it -> Files.exists(it.resolve("src/main/java")))) {
      for (Path module : modules) {
        Path root = module.resolve("src/main/java");
        try (Stream<Path> files = Files.walk(root)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            if (Files.readString(file).contains("LogFeature.")) {
              names.add(root.relativize(file).toString().replace(".java", "").replace('/', '.'));
            }
          }
        }
      }
    }
    return names;
  }

  static Stream<String> sites() {
    return sites.stream();
  }

  @ParameterizedTest
  @MethodSource("sites")
  void removingAGateFailsATest(String site) {
    assertTrue(
        isDetected.test(site),
        "no test depends on "
            + site
            + "; add a log with scripts/record-logs, or delete the gate if it makes no difference");
  }

  @Test
  void everyFeatureHasAGateThatIsTested() {
    for (LogFeature feature : LogFeature.values()) {
      assertTrue(sites().anyMatch(site -> site.startsWith(feature.name() + " ")), feature.name());
    }
  }
}
