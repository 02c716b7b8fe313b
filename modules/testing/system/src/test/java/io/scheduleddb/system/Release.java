package io.scheduleddb.system;

import io.scheduleddb.api.log.LogFormat;
import java.nio.file.Path;
import java.util.Objects;

/// An earlier release, which `scripts/soak upgrade` builds from the Git history.
enum Release {
  V0_1("0d44524", LogFormat.VERSION_0_1),
  V1_0("ac57579b", LogFormat.VERSION_1_0);

  private final String commit;
  private final int logFormat;

  Release(String commit, int logFormat) {
    this.commit = commit;
    this.logFormat = logFormat;
  }

  int logFormat() {
    return logFormat;
  }

  Path image() {
    return checkout().resolve("target/scheduled-db");
  }

  /// Returns whether the release has a Java client and client commands.
  boolean hasClients() {
    return this != V0_1;
  }

  /// Returns the classes of the release's Java client.
  Path javaClient() {
    return checkout().resolve("modules/client/target/classes");
  }

  private Path checkout() {
    String builds = Objects.requireNonNull(System.getProperty("soak.released"), "see scripts/soak");
    return Path.of(builds, commit);
  }
}
