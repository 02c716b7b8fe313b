package io.scheduleddb.server.command;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.storage.BackupFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes the contents of a backup for an operator.
public final class BackupReport {
  private BackupReport() {}

  /// @param restored the state after the replay, if there was one
  public static String of(BackupFormat.Contents contents, BackupFormat.Contents restored) {
    long replayed = restored.position().index() - contents.position().index();
    return """
    backup of cluster %s "%s", made by %s at %s
    up to term %d, index %d of its log; slots of %s; schema %d
    jobs: %s
    state reached: %s%s
    """
        .formatted(
            contents.label().cluster(),
            contents.label().clusterName(),
            contents.label().node(),
            contents.label().createdAt(),
            contents.position().term(),
            contents.position().index(),
            contents.label().slotGap(),
            contents.schema(),
            jobs(restored),
            restored.label().createdAt(),
            replayed == 0 ? "" : " (log entries replayed: " + replayed + ")");
  }

  private static String jobs(BackupFormat.Contents contents) {
    long all = contents.jobs().values().stream().mapToLong(Long::longValue).sum();
    return Stream.of(JobStatus.values())
        .filter(status -> contents.jobs().getOrDefault(status, 0L) > 0)
        .map(status -> ", " + contents.jobs().get(status) + " " + status.text())
        .collect(Collectors.joining("", Long.toString(all), ""));
  }
}
