package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The classes of the state machine can be read from the bottom up.
class TransitionsArchitectureTest {
  private static final Path SOURCES =
      Path.of("src/main/java/io/scheduleddb/scheduler/statemachine");

  /// The context and its parts, which refer to each other.
  private static final Set<String> CONTEXT =
      Set.of("ExecutionEvents", "ExecutionLifecycle", "QueueTickets");

  @Test
  void theTransitionsHaveNoDependencyCycle() throws IOException {
    Map<String, Set<String>> uses = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = unit(file.getFileName().toString().replace(".java", ""));
        Pattern.compile("\\w+")
            .matcher(Files.readString(file).replaceAll("//.*", ""))
            .results()
            .map(word -> unit(word.group()))
            .filter(word -> !word.equals(name))
            .forEach(uses.computeIfAbsent(name, _ -> new HashSet<>())::add);
      }
    }
    assertTrue(uses.containsKey("PauseTransitions"));
    for (int rounds = uses.size(); rounds > 0; rounds--) {
      uses.values().removeIf(used -> Collections.disjoint(used, uses.keySet()));
    }
    assertEquals(Set.of(), uses.keySet(), "these classes are in a cycle, or depend on one");
  }

  private static String unit(String name) {
    return CONTEXT.contains(name) ? "ApplyContext" : name;
  }
}
