package io.scheduleddb.system;

import io.scheduleddb.api.log.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// An earlier release, which `scripts/lib/releases.sh` builds from the Git history.
record Release(String version, int logFormat) {
  private static final Path LIST = Path.of("../../../scripts/lib/releases.txt");

  /// Returns all releases, oldest first.
  static List<Release> all() throws IOException {
    return Files.readAllLines(LIST).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split("\\s+"))
        .map(columns -> new Release(columns[0], Integer.parseInt(columns[2])))
        .toList();
  }

  /// Returns the release from which a rolling upgrade starts.
  static Release previous() throws IOException {
    return all().getLast();
  }

  static Release named(String version) throws IOException {
    return all().stream().filter(each -> each.version.equals(version)).findAny().orElseThrow();
  }

  Path image() {
    return checkout().resolve("target/scheduled-db");
  }

  /// Returns the classes of the release's Java client.
  Path javaClient() {
    return libraries().resolve("client/target/classes");
  }

  /// Returns the classes of the release's outbox.
  Path outbox() {
    return libraries().resolve("outbox/target/classes");
  }

  /// Returns the entry point of the release's TypeScript SDK.
  Path typeScriptSdk() {
    return libraries().resolve("typescript/target/package/index.js");
  }

  /// Returns whether the release has continuous backups.
  boolean hasArchives() {
    return logFormat >= LogFormat.VERSION_1_4;
  }

  /// Returns whether the release can read the log of a cluster that has been upgraded.
  boolean readsNewestFormat() {
    return logFormat == LogFormat.NEWEST;
  }

  /// Returns the folder that contains the release's Python package.
  Path pythonSdk() {
    return libraries().resolve("python/src");
  }

  private Path libraries() {
    return checkout().resolve("modules/sdks");
  }

  private Path checkout() {
    String builds = Objects.requireNonNull(System.getProperty("soak.released"), "see scripts/test");
    return Path.of(builds, version);
  }
}
