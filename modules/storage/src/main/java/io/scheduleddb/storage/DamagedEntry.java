package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.ChecksumScan.Scanned;
import io.scheduleddb.storage.table.CheckedTables;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A damaged row that defines or schedules a job, and the job that it was written for.
///
/// The damage may be in the job number, which then names another job. The row's checksum identifies
/// the original number if only one of its bytes has changed.
///
/// @param job the original job number if the checksum identifies one, and otherwise the stored one
/// @param id the job's id if this is its row in the table `job`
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

  /// Returns whether a row whose key is the job number has another number than it was written with.
  boolean isRenumbered() {
    return !Objects.equals(job, row.key().getFirst());
  }

  private static long original(Scanned row, @Nullable Object[] values, int column, long stored) {
    @Nullable Object[] candidate = values.clone();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      // SQLite omits leading zero bytes, so a flipped sign bit sets all bytes above it.
      long kept = stored & (stored < 0 ? (1L << shift) - 1 : ~(0xFFL << shift));
      for (long replacement = 0; replacement <= 0xFF; replacement++) {
        long job = kept | (replacement << shift);
        candidate[column] = job;
        if (Long.valueOf(row.table().checksum(candidate)).equals(row.stored())) {
          return job;
        }
      }
    }
    return stored;
  }
}
