package io.scheduleddb.storage.oldspec;

import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.storage.sqlite.Row;

/// Reads a [RetryPolicy] from `old_spec`. All columns are NULL for the default policy.
final class OldRetryColumns {
  private static final int COUNT = 7;

  private OldRetryColumns() {}

  static RetryPolicy read(Row row) {
    Long maxAttempts = row.numberOrNull();
    if (maxAttempts == null) {
      row.skip(COUNT - 1);
      return RetryPolicy.FORMER_SHORT;
    }
    RetryPolicy policy =
        new RetryPolicy(
            maxAttempts.intValue(),
            row.millis(),
            row.real(),
            row.millis(),
            row.flag(),
            row.millisOrNull());
    String on = row.textOrNull();
    return on == null ? policy : policy.with(RetryOn.parse(on));
  }
}
