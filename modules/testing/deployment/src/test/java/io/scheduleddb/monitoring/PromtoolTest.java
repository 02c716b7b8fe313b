package io.scheduleddb.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.monitoring.PrometheusTestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `promtool` accepts the configuration and rules, and each alert fires exactly when it should. The
/// cases are in `src/test/rules`.
class PromtoolTest {
  private static final MonitoringFiles SHIPPED = MonitoringFiles.fromModule();
  private static final Path CASES = Path.of("src/test/rules").toAbsolutePath();

  @TempDir private Path folder;

  @BeforeEach
  void requirePromtool() {
    String missing = ExternalProgram.missing(ExternalProgram.PROMTOOL);
    Assumptions.assumeTrue(missing == null, missing);
  }

  private static void accepts(Path folder, String... arguments) throws Exception {
    ExternalProgram.Result result = ExternalProgram.PROMTOOL.run(folder, arguments);
    assertEquals(0, result.status(), result.output());
  }

  @Test
  void acceptsTheConfigurationWithItsRules() throws Exception {
    Path config =
        new PrometheusTestConfig(SHIPPED, Duration.ofSeconds(1), Map.of())
            .write(folder, "localhost:9090");
    accepts(folder, "check", "config", "--lint-fatal", config.toString());
  }

  static List<String> cases() throws IOException {
    try (Stream<Path> files = Files.list(CASES)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void alertsFireWhenTheyShould(String file) throws Exception {
    accepts(CASES, "test", "rules", file);
  }
}
