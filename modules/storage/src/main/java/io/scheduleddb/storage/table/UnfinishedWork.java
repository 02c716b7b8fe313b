package io.scheduleddb.storage.table;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;

/// Measures the data that only the end of executions frees. Each query scans a whole table.
public record UnfinishedWork(Session session) {
  private static final String JOBS =
      "SELECT coalesce(sum(%d + size), 0) FROM job CROSS JOIN spec USING (number) WHERE status IN (%s)"
          .formatted(
              StoredSize.JOB,
              Arrays.stream(JobStatus.values())
                  .filter(status -> !status.isFinal())
                  .map(status -> Integer.toString(EnumCodes.STATUS.of(status)))
                  .collect(Collectors.joining(", ")));

  /// The keys of the notes with steps and children begin with `#`.
  private static final String STEPS =
      "SELECT coalesce(sum("
          + ExecutionInputTable.BYTES
          + "), 0) FROM execution_input WHERE name GLOB '#*'";

  /// Returns the logical size of the jobs that haven't finished.
  public long jobBytes() {
    return Objects.requireNonNull(session.sql(JOBS).first(Row::number));
  }

  /// Returns the logical size of all steps, and of the parents' records of their children.
  public long stepBytes() {
    return Objects.requireNonNull(session.sql(STEPS).first(Row::number));
  }
}
