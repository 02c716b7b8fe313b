package io.scheduleddb.storage.oldspec;

import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.storage.sqlite.Row;

/// Reads a [QueuePlacement] from the columns of `old_spec` that precede the payload.
final class OldPlacementColumns {
  private OldPlacementColumns() {}

  static QueuePlacement read(Row row) {
    String queue = row.textOrNull();
    Long priority = row.numberOrNull();
    String key = row.textOrNull();
    return queue == null && priority == null && key == null
        ? QueuePlacement.NONE
        : new QueuePlacement(
            queue, priority == null ? QueuePlacement.USUAL_PRIORITY : priority.intValue(), key);
  }
}
