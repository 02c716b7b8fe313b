package io.scheduleddb.server.command;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.SeededLog;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.server.data.RestoreMark;
import io.scheduleddb.server.data.ToolSpace;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// `scheduled-db restore`: creates a new single-node cluster from a backup or an archive, in an
/// empty data directory.
///
/// The directory is marked while the restore is in progress, so that no node starts on it. After a
/// crash, running the command again starts over.
public final class RestoreCommand {
  private static final String FAILED = "the restore failed; run it again: ";

  private final RestoreArguments arguments;
  private final ModuleOptionsFactory options;
  private final ProcessHalt failStop;

  private RestoreCommand(RestoreArguments arguments, String version, ProcessHalt failStop) {
    this.arguments = arguments;
    this.options =
        new ModuleOptionsFactory(
            Configuration.of(new SettingSource(arguments.settings(), System.getenv())), version);
    this.failStop = failStop;
  }

  /// Restores or checks a backup and returns a report for the operator.
  ///
  /// @throws InvalidSettingException if the directory isn't empty or a setting conflicts with the
  ///   backup
  /// @throws CommandFailedException if the file isn't a valid backup or can't be written to the
  ///   directory
  public static String run(List<String> words, String version, ProcessHalt failStop) {
    RestoreArguments arguments = RestoreArguments.of(words, Instant.now());
    try (ProgressLine progress = new ProgressLine("Reading and verifying the backup")) {
      return arguments.checks()
          ? RestoreCheck.run(arguments, version, progress)
          : new RestoreCommand(arguments, version, failStop).restore(progress);
    } catch (IOException | UncheckedIOException e) {
      throw failure(arguments.checks() ? "the check failed: " : FAILED, e);
    }
  }

  private static CommandFailedException failure(String prefix, Exception cause) {
    // The message of a file system's exception can be just a path.
    return new CommandFailedException(
        CommandFailedException.OUTPUT,
        prefix + (cause instanceof FileSystemException ? cause : cause.getMessage()));
  }

  /// Drains standard input after a rejected restore. Some senders block until their data is
  /// consumed, and `kubectl exec` would block forever.
  public static void readToTheEnd(List<String> arguments) {
    if (arguments.contains(RestoreArguments.PIPE)) {
      try {
        System.in.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        // The sender is gone.
      }
    }
  }

  private String restore(ProgressLine progress) throws IOException {
    Configuration configuration = options.configuration();
    LoggingSetup.setUp(configuration.logging(), configuration.node(), progress.erasing(System.out));
    RestoreStaging staging = new RestoreStaging(arguments, _ -> options, progress);
    CompletableFuture<RestoreStaging.Result> staged = new CompletableFuture<>();
    RestoreMark.Staging stage =
        file -> {
          try {
            staged.complete(staging.stage(file, ToolSpace.ofLocked(configuration.dataDirectory())));
          } catch (IOException e) {
            throw failure(FAILED, e);
          }
        };
    try (DataDirectory directory = DataDirectory.forRestore(configuration, stage)) {
      RestoreStaging.Result result = staged.resultNow();
      return result.report()
          + install(directory, result)
          + (arguments.paused() || result.paused()
              ? "Deliveries are paused until you run: scheduled-db deliveries resume\n"
              : "Deliveries start once the node is ready; restore --paused would hold them back.\n");
    }
  }

  private String install(DataDirectory directory, RestoreStaging.Result staged) throws IOException {
    directory.mark().install(directory.database());
    UUID cluster = UUID.randomUUID();
    Peer self =
        options.self(
            directory.peer(),
            RaftPort.of(options.configuration(), directory),
            options.configuration().http().port());
    try (SqliteJobStore store =
        SqliteJobStore.open(
            StorageOptions.of(directory.database()), failStop, Telemetry.Store.NONE)) {
      Invariant.check(
          store.applied().equals(staged.position()), "the staged store ends at", store.applied());
      SeededLog.make(directory.raft(), cluster, self, store.checkpoint());
    }
    directory.standing().store(MembershipState.alone(cluster));
    directory.mark().end();
    return staged.plan().report(self, cluster, staged.unknown());
  }
}
