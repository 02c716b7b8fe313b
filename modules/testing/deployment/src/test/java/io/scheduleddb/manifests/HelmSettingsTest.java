package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The chart's value `settings`.
class HelmSettingsTest {
  @TempDir Path folder;

  @Test
  void theChartKnowsTheSettingsOfTheReference() throws IOException {
    Map<String, String> allowed = new TreeMap<>();
    Files.readAllLines(Kustomize.K8S.resolveSibling("docs/reference/configuration.md")).stream()
        .filter(line -> line.matches("\\| `[A-Z0-9_]+` \\|.*"))
        .map(line -> line.replace("`", "").split(" ?\\| ", -1))
        .forEach(cells -> allowed.put(cells[1], cells[4]));
    Manifest known = chartFile("known-settings.yaml");
    Set<String> names = new TreeSet<>(known.texts("others.*"));
    names.addAll(known.map("switches").keySet());
    names.addAll(chartFile("file-settings.yaml").json().keySet());
    assertEquals(allowed.keySet(), names, "known-settings.yaml");
    allowed.values().removeIf(values -> !values.matches("(.*, )?off(, .*)?"));
    assertEquals(allowed, known.map("switches"), "known-settings.yaml");
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH, off",
    "AUDIT_SUMMARIES, on",
    "OTEL_SDK_DISABLED, false",
    "OTEL_TRACES_SAMPLER_ARG, 0.1",
    "QUEUE_JOB_LIMIT, 1000000000"
  })
  void anUnquotedValueArrivesAsItWasWritten(String name, String value) throws IOException {
    String output = template("settings: {%s: %s}".formatted(name, value));
    assertEquals(value, Rendering.of(output).settings().text("data." + name));
    assertFalse(output.contains("WARNING"), output);
  }

  @ParameterizedTest
  @CsvSource({"settings: null, LOG_LEVEL", "settings: {AUTH: null}, AUTH"})
  void nullRemovesSettings(String values, String name) throws IOException {
    Map<String, String> data = Rendering.of(template(values)).settings().map("data");
    assertFalse(data.containsKey(name), data::toString);
    assertEquals("/data", data.get("DATA_DIR"));
  }

  @ParameterizedTest
  @CsvSource({
    "LOG_LEVL: info, settings.LOG_LEVL isn't a setting",
    "CLUSTER_NAME: mine, settings.CLUSTER_NAME has no effect",
    "AUTH: optional, --reset-then-reuse-values --set settings.AUTH=null",
    "CLUSTER_TOKEN_ALSO: none, nodes need no token"
  })
  void ineffectiveAndTransitionalSettingsCauseAWarning(String setting, String expected)
      throws IOException {
    List<String> warnings =
        template("settings: {" + setting + "}")
            .lines()
            .filter(line -> line.startsWith("# WARNING"))
            .toList();
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains(expected), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "settings.SHUTDOWN_TIMEOUT=5m, 420",
    "settings.SHUTDOWN_TIMEOUT=PT1M30S, 210",
    "settings.SHUTDOWN_TIMEOUT=1.5 minutes 500ms, 211",
    "settings.SHUTDOWN_TIMEOUT=00:05:00, 3720",
    "'env[0].name=SHUTDOWN_TIMEOUT,env[0].value=1m', 180",
    "terminationGracePeriodSeconds=600, 600"
  })
  void theGracePeriodAllowsForTheShutdownTimeout(String values, int seconds) {
    assertEquals(
        seconds, Helm.chart(values).database().pod().number("terminationGracePeriodSeconds"));
  }

  private String template(String values) throws IOException {
    return Helm.template(
        Helm.CHART, "--values=" + Files.writeString(folder.resolve("values.yaml"), values));
  }

  private static Manifest chartFile(String name) throws IOException {
    return Rendering.of(Files.readString(Helm.CHART.resolve(name))).manifests().getFirst();
  }
}
