package io.scheduleddb.sdk.guides;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.junit.ScheduledDbExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays `guide-scenarios.txt` with the Java examples of the guides.
@Timeout(180)
class GuideExamplesIT {
  private static final Pattern SCENARIO =
      Pattern.compile("(?m)^(([\\w-]+)/[\\w-]+): (.*)\\n((?: {2}.*\\n)+)");

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2030-03-04T08:00:00Z");

  private static GuideExamples examples;

  record Scenario(String example, String page, String title, String steps) {
    @Override
    public String toString() {
      return example + " " + title;
    }
  }

  static List<Scenario> scenarios() throws IOException {
    return SCENARIO
        .matcher(Files.readString(Path.of("src/test/resources/guide-scenarios.txt")))
        .results()
        .map(match -> new Scenario(match.group(1), match.group(2), match.group(3), match.group(4)))
        .toList();
  }

  private static Set<String> all(Function<Scenario, String> part) throws IOException {
    return scenarios().stream().map(part).collect(Collectors.toSet());
  }

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    examples = new GuideExamples(all(Scenario::page), folder);
  }

  @AfterAll
  static void unload() throws IOException {
    examples.close();
  }

  @Test
  void everyExampleHasAScenario() throws IOException {
    assertEquals(all(Scenario::example), examples.names());
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void theExampleDoesWhatItsGuideSays(Scenario scenario) throws Exception {
    var player = new ScenarioPlayer(NODE, GuideExamples.read(scenario.page()), scenario.steps());
    examples.program().run(scenario.example(), NODE.client(), player.shop(), player);
    assertFalse(player.proceed(), "the example has too few blocks");
  }
}
