package io.scheduleddb.server.command;

import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.credentials.SecretKeys;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.server.data.ToolSpace;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.storage.BackupFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `scheduled-db restore --check` and `--output`: stages a restore in a temporary directory.
final class RestoreCheck {
  private static final String ADVICE =
      "Run the check on a machine or in a pod without a node, such as the backup pod, or set TMPDIR"
          + " to a directory on another disk";

  private RestoreCheck() {}

  /// Returns the report.
  static String run(RestoreArguments arguments, String version, ProgressLine progress)
      throws IOException {
    Configuration configuration =
        Configuration.of(new SettingSource(arguments.settings(), System.getenv()));
    // The check migrates a copy of an old backup, which logs its progress.
    LoggingSetup.setUp(
        new Configuration.Logging(Configuration.Level.INFO, Configuration.Format.TEXT),
        "",
        progress.erasing(System.err));
    RestoreStaging staging =
        new RestoreStaging(
            arguments,
            label -> new ModuleOptionsFactory(settings(arguments, label), version),
            progress);
    try {
      return stage(staging, arguments.output(), configuration);
    } catch (CommandFailedException e) {
      // A file can be verified in place, unless the caller has asked for more than that.
      Path file = Path.of(arguments.source());
      if (e.exitCode() != CommandFailedException.OUTPUT
          || !Files.isRegularFile(file)
          || arguments.output() != null
          || !configuration.secrets().cipher().equals(SecretKeys.NONE)) {
        throw e;
      }
      BackupFormat.Contents contents = RestoreStaging.verify(file);
      return BackupReport.of(contents, contents)
          + "warning: the file is intact, but its jobs, API keys and secrets weren't examined: "
          + e.getMessage()
          + "\n";
    }
  }

  private static String stage(
      RestoreStaging staging, @Nullable Path output, Configuration configuration)
      throws IOException {
    Path folder = output == null ? temporaryFolder(configuration) : PartialFile.folder(output);
    ToolSpace space =
        ToolSpace.of(
            folder, configuration, output == null ? ADVICE : "Use --output on another disk");
    Path directory = Files.createTempDirectory(folder, ".scheduled-db-check-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
    try {
      RestoreStaging.Result result = staging.stage(directory.resolve("backup.db"), space);
      return result.report()
          + (result.paused()
              ? "The backup was made during a delivery pause, which a restore keeps.\n"
              : "Use restore --paused to review the jobs before any call is made.\n")
          + (output == null
              ? ""
              : "The state is in "
                  + output
                  + ". --paused and --ran-until take effect only when you restore that file with them.\n");
    } finally {
      delete(directory);
    }
  }

  /// A check can run without a node's settings, so the backup supplies the default of `SLOT_GAP`.
  private static Configuration settings(RestoreArguments arguments, BackupLabel label) {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.putIfAbsent(Setting.SLOT_GAP.name(), label.slotGap().toString());
    return Configuration.of(new SettingSource(arguments.settings(), environment));
  }

  /// Falls back to the data directory, which may be the only writable one in a container.
  private static Path temporaryFolder(Configuration configuration) {
    return Stream.of(
            System.getenv().getOrDefault("TMPDIR", ""),
            System.getProperty("java.io.tmpdir"),
            configuration.dataDirectory().toString())
        .filter(name -> !name.isEmpty())
        .map(Path::of)
        .filter(Files::isWritable)
        .findFirst()
        .orElseThrow(() ->
            new CommandFailedException(
                CommandFailedException.OUTPUT, "no temporary directory is writable. " + ADVICE));
  }

  private static void delete(Path directory) {
    try {
      DataDirectory.delete(directory);
    } catch (IOException | UncheckedIOException e) {
      ProcessHalt.say("the temporary directory " + directory + " can't be deleted: " + e);
    }
  }
}
