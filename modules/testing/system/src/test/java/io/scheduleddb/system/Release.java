package io.scheduleddb.system;

import io.scheduleddb.api.log.LogFormat;
import java.nio.file.Path;
import java.util.Objects;

/// An earlier release, which `scripts/lib/releases.sh` builds from the Git history.
enum Release {
  V0_1("0d44524", LogFormat.VERSION_0_1),
  V1_0("ac57579b", LogFormat.VERSION_1_0),
  V1_1("8b1d8f01", LogFormat.VERSION_1_1),
  V1_2("1f93f4fc", LogFormat.VERSION_1_2);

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

  /// Returns whether the release has workers, graphs, an outbox and a TypeScript SDK.
  boolean hasWorkers() {
    return logFormat >= LogFormat.VERSION_1_1;
  }

  /// Returns the classes of the release's outbox.
  Path outbox() {
    return checkout().resolve("modules/outbox/target/classes");
  }

  /// Returns the entry point of the release's TypeScript SDK.
  Path typeScriptSdk() {
    return checkout().resolve("modules/typescript/target/package/index.js");
  }

  private Path checkout() {
    String builds = Objects.requireNonNull(System.getProperty("soak.released"), "see scripts/test");
    return Path.of(builds, commit);
  }
}
