package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.ChecksumScan.Scanned;
import io.scheduleddb.storage.table.CheckedTables;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A damaged row that defines or schedules a job, and the job that the row was written for.
///
/// The damage may be in the job number itself, so that the row appears to belong to another job. If
/// only one byte of the number has changed, the original number can be recovered from the row's
/// checksum.
///
/// @param job the original job number if it could be recovered, and otherwise the stored one
/// @param id the job's ID if the row is in the table `job`, and otherwise null
record DamagedEntry(Scanned row, @Nullable Long job, @Nullable String id) {
  /// @param values the values that the row's checksum covers
  static DamagedEntry of(Scanned row, @Nullable Object[] values) {
    List<String> columns = row.table().columns();
    int column = columns.indexOf(columns.contains("job") ? "job" : "number");
    String id =
        row.table().equals(CheckedTables.JOB)
            ? String.valueOf(values[columns.size() + row.table().searchColumns().indexOf("id")])
            : null;
    return new DamagedEntry(
        row,
        values[column] instanceof Long stored ? original(row, values, column, stored) : null,
        id);
  }

  /// Returns whether the damage changed the job number. Call this only for tables whose primary key
  /// is the job number.
  boolean isRenumbered() {
    return !Objects.equals(job, row.key().getFirst());
  }

  private static long original(Scanned row, @Nullable Object[] values, int column, long stored) {
    @Nullable Object[] candidate = values.clone();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      // SQLite stores an integer without its leading zero bytes. If the damage set the sign bit,
      // all higher bytes read as ones, so clear them too.
      long kept = stored & (stored < 0 ? (1L << shift) - 1 : ~(0xFFL << shift));
      for (long replacement = 0; replacement <= 0xFF; replacement++) {
        long job = kept | (replacement << shift);
        candidate[column] = job;
        if (row.wasWrittenAs(candidate)) {
          return job;
        }
      }
    }
    return stored;
  }
}
