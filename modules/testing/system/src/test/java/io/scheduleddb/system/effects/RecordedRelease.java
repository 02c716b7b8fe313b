package io.scheduleddb.system.effects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A release whose effects are recorded.
record RecordedRelease(String version) {
  static final Path ROOT = Path.of("src/test/effects");

  static List<RecordedRelease> all() throws IOException {
    try (Stream<Path> releases = Files.list(ROOT.resolve("released"))) {
      return releases
          .sorted()
          .map(each -> new RecordedRelease(each.getFileName().toString()))
          .toList();
    }
  }

  Path directory() {
    return ROOT.resolve("released").resolve(version);
  }

  Path corrections() {
    return ROOT.resolve("corrections").resolve(version + ".txt");
  }
}
