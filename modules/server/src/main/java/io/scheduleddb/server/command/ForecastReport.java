package io.scheduleddb.server.command;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.scheduler.restore.RestoreForecast.Group;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports which calls a restored cluster will repeat.
final class ForecastReport {
  private static final List<Kind> DELIVERED =
      List.of(Kind.ONE_TIME, Kind.FIRE_ALL, Kind.FIRE_LAST, Kind.OPEN);

  /// A failure of the temporary copy must not end the process: the backup itself is sound.
  private static final FailStop THROW =
      (what, cause) -> {
        throw new IllegalStateException(what, cause);
      };

  private ForecastReport() {}

  /// Returns the report for a verified backup file. Opening a backup migrates it, so this method
  /// works on a temporary copy in `folder`. Only the current user can read the copy.
  static String ofFile(Path backup, BackupFormat.Contents contents, Path folder) {
    if (folder.toFile().getUsableSpace() / 2 < backup.toFile().length()) {
      return unavailable(folder + " has too little free space for a temporary copy");
    }
    try {
      Path directory = Files.createTempDirectory(folder, ".scheduled-db-check-");
      try {
        return ofCopy(Files.copy(backup, directory.resolve("backup.db")), contents);
      } finally {
        delete(directory);
      }
    } catch (IOException | StorageException | IllegalStateException e) {
      return unavailable("a temporary copy in " + folder + " failed: " + e);
    }
  }

  private static String ofCopy(Path copy, BackupFormat.Contents contents) {
    var _ = copy.toFile().setWritable(true);
    BackupFormat.unlabel(copy);
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    try (SqliteJobStore store =
        SqliteJobStore.open(StorageOptions.of(copy), THROW, Telemetry.Store.NONE)) {
      RestoreForecast forecast = RestoreForecast.of(store, contents.label().slotGap(), now);
      return of(forecast)
          + (forecast.isPaused()
              ? "The backup was made during a delivery pause, which a restore keeps.\n"
              : "Use restore --paused to review the jobs before any call is made.\n");
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static String unavailable(String why) {
    return "Can't determine what will be delivered again: " + why + "\n";
  }

  static String of(RestoreForecast forecast) {
    long total = DELIVERED.stream().mapToLong(kind -> forecast.group(kind).count()).sum();
    String count = (forecast.group(Kind.FIRE_ALL).capped() ? "at least " : "") + total;
    StringBuilder text = new StringBuilder();
    Instant ranUntil = forecast.ranUntil();
    text.append(
        ranUntil == null
            ? "executions to be delivered again, under their old webhook-id: " + count + "\n"
            : "overdue executions to be delivered, as the old cluster stopped at %s: %s\n"
                .formatted(ranUntil, count));
    DELIVERED.forEach(kind -> text.append(line(kind, forecast.group(kind))));
    String withheld =
        Stream.of(Kind.UNKNOWN, Kind.SKIPPED, Kind.MISSED, Kind.AT_MOST_ONCE, Kind.DEPENDENT)
            .map(kind -> line(kind, forecast.group(kind)))
            .collect(Collectors.joining());
    if (!withheld.isEmpty()) {
      text.append("overdue, but not to be delivered:\n").append(withheld);
    }
    if (ranUntil == null && total > 0) {
      text.append(
          "To record what the old cluster may have run as unknown instead, add --ran-until TIME.\n");
    } else if (forecast.group(Kind.UNKNOWN).count() > 0) {
      text.append(
          "List them with: scheduled-db failures list --status unknown --error ran-until\n");
    }
    return text
        + "Jobs that were cancelled, deleted or changed after the backup run as backed up.\n";
  }

  private static String line(Kind kind, Group group) {
    if (group.count() == 0) {
      return "";
    }
    String label =
        switch (kind) {
          case ONE_TIME -> "one-time jobs";
          case FIRE_ALL -> "executions of recurring jobs with fire_all";
          case FIRE_LAST -> "executions of recurring jobs with fire_last";
          case OPEN -> "in flight, retrying or queued";
          case UNKNOWN -> "executions that may have run, recorded as unknown";
          case SKIPPED -> "executions of their dependents, skipped until a redelivery";
          case MISSED -> "jobs whose misfire policy records them as missed";
          case AT_MOST_ONCE -> "at_most_once, recorded as unknown";
          case DEPENDENT -> "at_most_once dependent jobs, recorded as unknown if they may have run";
        };
    String examples = group.examples().stream().map(JobId::value).collect(Collectors.joining(", "));
    return "  %s: %d%s (such as %s)\n"
        .formatted(label, group.count(), group.capped() ? " or more" : "", examples);
  }
}
