package io.scheduleddb.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.monitoring.AdapterRule;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The autoscaler's metrics report late deliveries only when another node would help. The cases are
/// in `src/test/autoscaling`.
class AutoscalingTest {
  private static final Map<String, String> PLACEHOLDERS =
      Map.of(
          "scheduled_db_delivery_delay_seconds", "DELAY",
          "scheduled_db_delivery_backlog", "BACKLOG");

  @TempDir private Path folder;

  @Test
  void reportsLatenessOnlyWhenAnotherNodeWouldHelp() throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.PROMTOOL);
    Assumptions.assumeTrue(missing == null, missing);
    String cases = MonitoringFiles.text(Path.of("src/test/autoscaling/cases.yaml"));
    List<AdapterRule> rules = MonitoringFiles.fromModule().adapterRules();
    assertEquals(PLACEHOLDERS.size(), rules.size());
    for (AdapterRule rule : rules) {
      // Quoting is safe: queries contain no single quotes, and line breaks don't matter.
      String query = "'" + rule.query("p", "db").replaceAll("\\s+", " ") + "'";
      cases = cases.replace("expr: " + PLACEHOLDERS.get(rule.name()) + ",", "expr: " + query + ",");
    }
    Path file = Files.writeString(folder.resolve("cases.yaml"), cases);
    ExternalProgram.Result result =
        ExternalProgram.PROMTOOL.run(folder, "test", "rules", file.toString());
    assertEquals(0, result.status(), result.output());
  }
}
