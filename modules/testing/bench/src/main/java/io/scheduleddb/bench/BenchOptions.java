package io.scheduleddb.bench;

import java.util.ArrayList;
import java.util.List;

/// Command-line options of the form `--name value` or `--name`.
record BenchOptions(List<String> words) {
  BenchOptions {
    words = List.copyOf(words);
  }

  boolean has(String name) {
    return words.contains("--" + name);
  }

  /// Returns a copy in which `name` is set to `value`.
  BenchOptions with(String name, Object value) {
    List<String> changed = new ArrayList<>(List.of("--" + name, String.valueOf(value)));
    changed.addAll(words);
    return new BenchOptions(changed);
  }

  /// Returns a copy without the flag `name`, which has no value.
  BenchOptions without(String name) {
    return new BenchOptions(words.stream().filter(word -> !word.equals("--" + name)).toList());
  }

  /// Returns a copy in which `name` defaults to `value`.
  BenchOptions or(String name, Object value) {
    return has(name) ? this : with(name, value);
  }

  /// Returns a copy for nodes whose CPU quota is never lifted. The quota defaults to 0.3 CPU.
  BenchOptions cold() {
    return with("cold", true).or("quota", 30);
  }

  int number(String name, int otherwise) {
    int index = words.indexOf("--" + name);
    return index < 0 ? otherwise : Integer.parseInt(words.get(index + 1));
  }

  String text(String name, String otherwise) {
    int index = words.indexOf("--" + name);
    return index < 0 ? otherwise : words.get(index + 1);
  }
}
