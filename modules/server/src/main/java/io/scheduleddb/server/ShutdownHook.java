package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/// Shuts the node down gracefully on SIGTERM or any other request to end the process.
final class ShutdownHook {
  /// How long a shutdown waits for a startup that is in progress.
  private static final int START_SECONDS = 10;

  private ShutdownHook() {}

  /// @param started completes with the node once it is running
  static void set(CompletableFuture<Node> started, MigrationProgress migration, Logger log) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(started, migration, log), "stop"));
  }

  private static void stop(
      CompletableFuture<Node> started, MigrationProgress migration, Logger log) {
    LoggingSetup.outliveTheJvm();
    try {
      if (isStillMigrating(started, migration)) {
        Event.of("stopped").info("the node shut down; the migration resumes at the next start");
      } else {
        started.get(0, TimeUnit.SECONDS).close();
        Event.of("stopped").info("the node shut down cleanly");
      }
      // After SIGTERM the JVM would exit with 143, which looks like a failure.
      Runtime.getRuntime().halt(0);
    } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
      log.log(
          Level.SEVERE, "shutdown failed; the node will recover from its log at the next start", e);
      Runtime.getRuntime().halt(ProcessHalt.EXIT_CODE);
    }
  }

  /// Waits for the startup, and returns whether a migration keeps it from finishing. Nothing has to
  /// be closed then, because the log isn't open and a migration is resumable.
  private static boolean isStillMigrating(
      CompletableFuture<Node> started, MigrationProgress migration)
      throws InterruptedException, ExecutionException {
    if (!started.isDone() && migration.describe() != null) {
      return true;
    }
    try {
      started.get(START_SECONDS, TimeUnit.SECONDS);
      return false;
    } catch (TimeoutException _) {
      return migration.describe() != null;
    }
  }
}
