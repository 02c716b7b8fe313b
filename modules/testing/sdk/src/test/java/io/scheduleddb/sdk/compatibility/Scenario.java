package io.scheduleddb.sdk.compatibility;

import io.scheduleddb.testkit.releases.UpgradeSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/// An entry of `scenarios.yaml`, which describes the fields.
record Scenario(Map<?, ?> fields) {
  private static final Path CHANGELOG = Path.of("../../../CHANGELOG.md");

  /// Reads the scenarios.
  ///
  /// @throws IllegalArgumentException if a difference names no upgrade step of the changelog
  static List<Scenario> all() throws IOException {
    return parse(
        Files.readString(Programs.SOURCES.resolve("scenarios.yaml")),
        UpgradeSteps.from(Programs.RELEASES.getFirst(), Files.readString(CHANGELOG)));
  }

  static List<Scenario> parse(String yaml, UpgradeSteps steps) {
    List<Map<?, ?>> entries = new Yaml().load(yaml);
    List<Scenario> scenarios = entries.stream().map(Scenario::new).toList();
    for (Scenario scenario : scenarios) {
      for (Map<?, ?> difference : scenario.differences()) {
        if (!(difference.get("upgrade_step") instanceof String title)) {
          throw new IllegalArgumentException(
              "\"%s\" has the difference %s; expected it to have an upgrade_step"
                  .formatted(scenario.text("name"), difference));
        }
        steps.require(title);
      }
    }
    return scenarios;
  }

  String text(String field) {
    return Objects.requireNonNull(fields.get(field), field).toString();
  }

  int number(String field, int otherwise) {
    return fields.get(field) instanceof Integer number ? number : otherwise;
  }

  List<String> actions() {
    return texts(fields.get("then"));
  }

  /// Returns how many calls with this effect fail before one succeeds.
  int failures(String effect) {
    return fields.get("fails") instanceof Map<?, ?> fails
            && fails.get(fails.containsKey(effect) ? effect : "*") instanceof Integer count
        ? count
        : 0;
  }

  boolean appliesTo(Rollout rollout) {
    Program first = rollout.first();
    int release = Programs.RELEASES.indexOf(first.release());
    int since = fields.containsKey("since") ? Programs.RELEASES.indexOf(text("since")) : 0;
    if (release < since || !matches(fields.get("language"), first.language())) {
      return false;
    }
    if (!first.equals(rollout.last())) {
      return Stream.of("deploy", "drain", "kill").anyMatch(actions()::contains);
    }
    // The programs of later releases would run the same handler with the same library again.
    return !first.library().equals(Programs.CURRENT) || release == since;
  }

  List<String> expectedEffects(Rollout rollout) {
    for (Map<?, ?> difference : differences()) {
      if (matches(difference.get("language"), rollout.first().language())
          && matches(difference.get("first"), rollout.first().library())
          && matches(difference.get("last"), rollout.last().library())) {
        return texts(difference.get("effects"));
      }
    }
    return texts(fields.get("effects"));
  }

  boolean differs(Rollout rollout) {
    return !expectedEffects(rollout).equals(texts(fields.get("effects")));
  }

  private List<Map<?, ?>> differences() {
    return fields.get("except") instanceof List<?> differences
        ? differences.stream().<Map<?, ?>>map(each -> (Map<?, ?>) each).toList()
        : List.of();
  }

  private static boolean matches(@Nullable Object accepted, String value) {
    return accepted == null || texts(accepted).contains(value);
  }

  private static List<String> texts(@Nullable Object list) {
    return list == null ? List.of() : ((List<?>) list).stream().map(Object::toString).toList();
  }
}
