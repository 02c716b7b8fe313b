package io.scheduleddb.server.command;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.server.archive.ArchiveReplay;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.server.data.ToolSpace;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds and verifies the state to restore in a private file. A check does the same as a restore,
/// so that it finds everything that would stop one.
final class RestoreStaging {
  /// A failure of the private file must not halt the process, which would leave the file behind.
  private static final FailStop THROW =
      (what, cause) -> {
        throw new CommandFailedException(
            CommandFailedException.OUTPUT, "the temporary copy failed: " + what + ": " + cause);
      };

  /// The restore's changes go through the write-ahead log, which takes this part of the store's
  /// size.
  private static final int SPARE_PART = 8;

  private static final long SPARE_BYTES = 8 << 20;
  private static final long PROGRESS_NANOS = Duration.ofSeconds(5).toNanos();

  private final RestoreArguments arguments;
  private final Function<BackupLabel, ModuleOptionsFactory> settings;
  private final ProgressLine progress;
  private final PrintStream messages;
  private final @Nullable ArchiveReplay replay;
  private long reportedNanos = System.nanoTime();

  /// @param report describes the state, and what restoring it does
  /// @param unknown the number of at-most-once executions that became unknown
  /// @param paused whether the backup itself has a delivery pause
  record Result(
      RestorePlan plan, LogPosition position, String report, long unknown, boolean paused) {}

  /// @param settings returns the node's settings for a backup
  RestoreStaging(
      RestoreArguments arguments,
      Function<BackupLabel, ModuleOptionsFactory> settings,
      ProgressLine progress) {
    this.arguments = arguments;
    this.settings = settings;
    this.progress = progress;
    messages = progress.erasing(System.err);
    Path source = Path.of(arguments.source());
    replay =
        Files.isDirectory(source) ? new ArchiveReplay(source, arguments.until(), this::warn) : null;
  }

  private void warn(String warning) {
    messages.println("warning: " + warning);
  }

  Result stage(Path file, ToolSpace space) throws IOException {
    BackupFormat.Contents base = copy(file, space);
    ModuleOptionsFactory options = settings.apply(base.label());
    BackupLabel label = replay == null ? base.label() : base.label().at(replay.time());
    RestorePlan.validate(options.configuration(), label, Instant.now());
    Instant ranUntil = arguments.ranUntil();
    if (ranUntil != null && ranUntil.isBefore(label.createdAt())) {
      throw new InvalidSettingException(
          "--ran-until: %s must not be before the restored state, which is from %s"
              .formatted(ranUntil, label.createdAt()));
    }
    BackupFormat.unlabel(file);
    try (SqliteJobStore store =
        SqliteJobStore.open(StorageOptions.of(file), THROW, Telemetry.Store.NONE)) {
      if (replay != null) {
        replay.applyTo(store, options.scheduler(), percent -> replaying(percent, file, space));
      }
      var contents =
          new BackupFormat.Contents(label, store.applied(), base.schema(), store.reader().counts());
      RestorePlan plan = new RestorePlan(options.configuration(), contents, Clock.systemUTC());
      String credentials = CredentialReport.of(store, options.configuration(), plan.now());
      String discarded =
          replay == null || arguments.until() == null
              ? ""
              : countDiscarded(replay, options, file.resolveSibling("latest"), space);
      if (arguments.output() != null) {
        space.require(Files.size(file));
        export(store, label, file.resolveSibling("output.db"), arguments.output());
      }
      progress.show("Restoring the jobs", "");
      BackupRestorer restorer =
          new BackupRestorer(options.scheduler(), store, plan.first(), plan.now());
      long unknown = restorer.run(ranUntil);
      if (arguments.paused()) {
        restorer.pauseDeliveries();
      }
      RestoreForecast forecast = restorer.forecast();
      String report =
          BackupReport.of(base, contents) + discarded + ForecastReport.of(forecast) + credentials;
      return new Result(plan, store.checkpoint(), report, unknown, forecast.isPaused());
    }
  }

  /// Builds the archive's latest state in `folder`. A restore doesn't need it, so a failure is only
  /// reported.
  private String countDiscarded(
      ArchiveReplay restored, ModuleOptionsFactory options, Path folder, ToolSpace space)
      throws IOException {
    progress.show("Counting the discarded jobs", "");
    Path file = folder.resolve("backup.db");
    try {
      ArchiveReplay latest = restored.latest();
      space.require(Files.size(latest.base()) + spare(latest.base()));
      Files.createDirectory(folder);
      try (InputStream in = Files.newInputStream(latest.base())) {
        write(in, file, space);
      }
      BackupFormat.unlabel(file);
      try (SqliteJobStore store =
          SqliteJobStore.open(StorageOptions.of(file), THROW, Telemetry.Store.NONE)) {
        latest.applyTo(store, options.scheduler(), percent -> replaying(percent, file, space));
        return DiscardedJobs.report(store.reader(), restored.time(), latest.time());
      }
    } catch (CommandFailedException | StorageException | IOException e) {
      return DiscardedJobs.unknown(e);
    } finally {
      DataDirectory.delete(folder);
    }
  }

  private BackupFormat.Contents copy(Path file, ToolSpace space) throws IOException {
    if (arguments.source().equals(RestoreArguments.PIPE)) {
      write(System.in, file, space);
      space.require(spare(file));
      return verify(file);
    }
    Path backup = replay == null ? Path.of(arguments.source()) : replay.base();
    space.require(backup.toFile().length() + spare(backup));
    BackupFormat.Contents contents = verify(backup);
    progress.show("Copying the backup", "");
    try (InputStream in = Files.newInputStream(backup)) {
      write(in, file, space);
    }
    return contents;
  }

  private static long spare(Path store) {
    return store.toFile().length() / SPARE_PART + SPARE_BYTES;
  }

  private static void write(InputStream in, Path file, ToolSpace space) throws IOException {
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try (OutputStream out = Channels.newOutputStream(space.guard(channel))) {
      in.transferTo(out);
    }
  }

  static BackupFormat.Contents verify(Path file) {
    try {
      return BackupFormat.verify(file);
    } catch (StorageException e) {
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA, String.valueOf(e.getMessage()));
    }
  }

  /// Prints whole lines, because a long replay usually runs without a terminal.
  private void replaying(int percent, Path file, ToolSpace space) {
    space.require(spare(file));
    if (System.nanoTime() - reportedNanos >= PROGRESS_NANOS) {
      reportedNanos = System.nanoTime();
      messages.println("Replaying the log: " + percent + "%");
    }
  }

  private static void export(SqliteJobStore store, BackupLabel label, Path draft, Path output)
      throws IOException {
    BackupFormat.write(store, draft, label);
    if (draft.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------"));
    }
    Files.move(draft, output, StandardCopyOption.ATOMIC_MOVE);
    PlatformFiles.syncDirectory(PartialFile.folder(output));
  }
}
