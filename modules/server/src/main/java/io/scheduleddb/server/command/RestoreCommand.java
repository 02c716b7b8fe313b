package io.scheduleddb.server.command;

import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.SeededLog;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.server.data.RestoreMark;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// `scheduled-db restore FILE`: creates a new single-node cluster from a backup, in an empty data
/// directory. `-` reads the backup from standard input, with or without `--check`.
///
/// The directory is marked while the restore is in progress, so that no node starts on it. After a
/// crash, running the command again starts over.
public final class RestoreCommand {
  private static final String CHECK = "--check";
  private static final String PAUSED = "--paused";
  private static final String PIPE = "-";

  private final ModuleOptionsFactory options;
  private final ProcessHalt failStop;
  private final boolean paused;
  private final ProgressLine progress;

  private RestoreCommand(
      ModuleOptionsFactory options, ProcessHalt failStop, boolean paused, ProgressLine progress) {
    this.progress = progress;
    this.options = options;
    this.paused = paused;
    this.failStop = failStop;
  }

  /// Restores or checks a backup and returns a report for the operator.
  ///
  /// @throws InvalidSettingException if the directory isn't empty or a setting conflicts with the
  ///   backup
  /// @throws CommandFailedException if the file isn't a valid backup or can't be written to the
  ///   directory
  public static String run(List<String> arguments, String version, ProcessHalt failStop) {
    CommandArguments words = CommandArguments.of(arguments, Set.of(), Set.of(CHECK, PAUSED));
    if (words.objects().size() != 1) {
      throw new InvalidSettingException("restore takes one FILE, or - for standard input");
    }
    try (ProgressLine progress = new ProgressLine("Reading and verifying the backup")) {
      return run(words, version, failStop, progress);
    }
  }

  private static String run(
      CommandArguments words, String version, ProcessHalt failStop, ProgressLine progress) {
    String file = words.objects().getFirst();
    SettingSource settings = new SettingSource(words.settings(), System.getenv());
    if (words.has(CHECK)) {
      // The check migrates a copy of an old backup, which logs its progress.
      LoggingSetup.setUp(
          new Configuration.Logging(Configuration.Level.INFO, Configuration.Format.TEXT),
          "",
          progress.erasing(System.err));
      return file.equals(PIPE) ? checkPipe(settings) : check(Path.of(file), settings);
    }
    Configuration configuration = Configuration.of(settings);
    LoggingSetup.setUp(configuration.logging(), configuration.node(), progress.erasing(System.out));
    RestoreCommand command =
        new RestoreCommand(
            new ModuleOptionsFactory(configuration, version),
            failStop,
            words.has(PAUSED),
            progress);
    try {
      return file.equals(PIPE) ? command.fromPipe() : command.fromFile(Path.of(file));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private static CommandFailedException failure(IOException cause) {
    return new CommandFailedException(
        CommandFailedException.OUTPUT, "the restore failed; run it again: " + cause);
  }

  /// Drains standard input after a rejected restore. Some senders block until their data is
  /// consumed, and `kubectl exec` would block forever.
  public static void readToTheEnd(List<String> arguments) {
    if (arguments.contains(PIPE)) {
      try {
        System.in.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        // The sender is gone.
      }
    }
  }

  private static String check(Path file, SettingSource settings) {
    BackupFormat.Contents contents = verify(file);
    return BackupReport.of(contents)
        + ForecastReport.ofFile(file, contents, temporaryFolder(settings));
  }

  /// Returns the system's temporary directory if it is writable, otherwise the data directory,
  /// which may be the only writable directory in a container.
  private static Path temporaryFolder(SettingSource settings) {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    return Files.isWritable(temporary) ? temporary : Configuration.of(settings).dataDirectory();
  }

  private static String checkPipe(SettingSource settings) {
    Path folder = temporaryFolder(settings);
    try (PartialFile partial = PartialFile.in(folder)) {
      System.in.transferTo(Channels.newOutputStream(partial.channel()));
      return check(partial.file(), settings);
    } catch (IOException e) {
      throw new CommandFailedException(
          CommandFailedException.OUTPUT,
          "can't write a temporary copy of the backup to " + folder + ": " + e);
    }
  }

  private static BackupFormat.Contents verify(Path file) {
    try {
      return BackupFormat.verify(file);
    } catch (StorageException e) {
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA, String.valueOf(e.getMessage()));
    }
  }

  private String fromFile(Path file) throws IOException {
    RestorePlan plan = new RestorePlan(options.configuration(), verify(file), Clock.systemUTC());
    RestoreMark.Staging staging =
        staged -> {
          plan.requireRoom(options.configuration().dataDirectory(), Files.size(file));
          progress.show("Copying the backup", "");
          Files.copy(file, staged);
        };
    try (DataDirectory directory = open(staging)) {
      return restore(directory, plan);
    }
  }

  private String fromPipe() throws IOException {
    CompletableFuture<RestorePlan> planned = new CompletableFuture<>();
    RestoreMark.Staging staging =
        staged -> {
          Files.copy(System.in, staged);
          var plan = new RestorePlan(options.configuration(), verify(staged), Clock.systemUTC());
          plan.requireSpareRoom(options.configuration().dataDirectory(), Files.size(staged));
          planned.complete(plan);
        };
    try (DataDirectory directory = open(staging)) {
      return restore(directory, planned.resultNow());
    }
  }

  private DataDirectory open(RestoreMark.Staging staging) {
    return DataDirectory.forRestore(
        options.configuration(),
        staged -> {
          try {
            staging.stage(staged);
          } catch (IOException e) {
            throw failure(e);
          }
        });
  }

  private String restore(DataDirectory directory, RestorePlan plan) throws IOException {
    progress.show("Restoring the jobs", "");
    directory.mark().install(directory.database());
    BackupFormat.unlabel(directory.database());
    long unknown;
    RestoreForecast forecast;
    UUID cluster = UUID.randomUUID();
    Peer self =
        options.self(
            directory.peer(),
            RaftPort.of(options.configuration(), directory),
            options.configuration().http().port());
    try (SqliteJobStore store =
        SqliteJobStore.open(
            StorageOptions.of(directory.database()), failStop, Telemetry.Store.NONE)) {
      forecast = RestoreForecast.of(store, plan.contents().label().slotGap(), plan.now());
      BackupRestorer restorer =
          new BackupRestorer(options.scheduler(), store, plan.first(), plan.now());
      unknown = restorer.run();
      if (paused) {
        restorer.pauseDeliveries();
      }
      SeededLog.make(directory.raft(), cluster, self, store.checkpoint());
    }
    directory.standing().store(MembershipState.alone(cluster));
    directory.mark().end();
    return BackupReport.of(plan.contents())
        + ForecastReport.of(forecast)
        + plan.report(self, cluster, unknown)
        + (paused || forecast.isPaused()
            ? "Deliveries are paused until you run: scheduled-db deliveries resume\n"
            : "Deliveries start once the node is ready; restore --paused would hold them back.\n");
  }
}
