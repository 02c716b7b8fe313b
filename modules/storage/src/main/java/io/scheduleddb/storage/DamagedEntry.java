package io.scheduleddb.storage;

import io.scheduleddb.storage.sqlite.ChecksumScan.Scanned;
import org.jspecify.annotations.Nullable;

/// A damaged row that schedules a job, and the job that it was written for.
///
/// The damage may be in the job number, which then names another job. The row's checksum identifies
/// the original number if only one of its bytes has changed.
///
/// @param job the original job number if the checksum identifies one, and otherwise the stored one
record DamagedEntry(Scanned row, @Nullable Long job) {
  /// @param values the values that the row's checksum covers
  static DamagedEntry of(Scanned row, @Nullable Object[] values) {
    int column = row.table().columns().indexOf("job");
    if (!(values[column] instanceof Long stored)) {
      return new DamagedEntry(row, null);
    }
    @Nullable Object[] candidate = values.clone();
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      // SQLite omits leading zero bytes, so a flipped sign bit sets all bytes above it.
      long kept = stored & (stored < 0 ? (1L << shift) - 1 : ~(0xFFL << shift));
      for (long replacement = 0; replacement <= 0xFF; replacement++) {
        long job = kept | (replacement << shift);
        candidate[column] = job;
        if (Long.valueOf(row.table().checksum(candidate)).equals(row.stored())) {
          return new DamagedEntry(row, job);
        }
      }
    }
    return new DamagedEntry(row, stored);
  }
}
