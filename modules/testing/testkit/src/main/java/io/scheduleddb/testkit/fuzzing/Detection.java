package io.scheduleddb.testkit.fuzzing;

import java.util.List;

/// A history that detects a [Mutation].
///
/// @param promise the name of the promise that the history breaks
record Detection(HistoryKind kind, long seed, String promise) {
  /// Parses the result of [#text].
  static Detection parse(String text) {
    List<String> words = List.of(text.split(" ", -1));
    if (words.size() != 3) {
      throw new IllegalArgumentException("expected a kind, a seed and a promise: " + text);
    }
    return new Detection(
        HistoryKind.named(words.get(0)), Long.parseLong(words.get(1)), words.get(2));
  }

  String text() {
    return kind.text() + " " + seed + " " + promise;
  }
}
