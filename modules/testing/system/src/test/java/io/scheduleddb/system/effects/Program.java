package io.scheduleddb.system.effects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// What a user does, as lines that [Step] parses.
record Program(String name, List<String> lines) {
  /// Reads a file, without its comments and empty lines.
  static Program read(Path file) throws IOException {
    return new Program(
        file.getFileName().toString().replace(".txt", ""),
        Files.readAllLines(file).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList());
  }
}
