package io.scheduleddb.testkit.fuzzing;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The arguments of `scripts/mutate`.
///
/// @param from the first seed of a search
/// @param to the last seed of a search
/// @param only the kind of history that a search runs, or null for the usual mix
/// @param triesRecorded whether to try the recorded seeds before searching
/// @param records whether to update the recorded seeds
record MutateOptions(
    List<Mutation> mutations,
    long from,
    long to,
    @Nullable HistoryKind only,
    boolean triesRecorded,
    boolean records) {
  static final String USAGE = "mutate [NAME ...] [--record] [--seeds FROM-TO] [--only KIND]";

  private static final String DEFAULT_SEEDS = "1-20000";

  /// Parses the arguments, which select from `all`.
  ///
  /// @throws IllegalArgumentException if an argument is invalid
  static MutateOptions parse(List<Mutation> all, String... arguments) {
    List<Mutation> named = new ArrayList<>();
    String seeds = null;
    HistoryKind only = null;
    boolean records = false;
    for (Iterator<String> words = List.of(arguments).iterator(); words.hasNext(); ) {
      String word = words.next();
      switch (word) {
        case "--record" -> records = true;
        case "--seeds" -> seeds = value(word, words);
        case "--only" -> only = HistoryKind.named(value(word, words));
        default -> named.add(named(all, word));
      }
    }
    String[] range = (seeds == null ? DEFAULT_SEEDS : seeds).split("-", 2);
    return new MutateOptions(
        named.isEmpty() ? all : named,
        Long.parseLong(range[0]),
        Long.parseLong(range[range.length - 1]),
        only,
        seeds == null && only == null,
        records);
  }

  private static String value(String option, Iterator<String> words) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    return words.next();
  }

  private static Mutation named(List<Mutation> all, String name) {
    return all.stream()
        .filter(mutation -> mutation.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown mutation or option: " + name));
  }
}
