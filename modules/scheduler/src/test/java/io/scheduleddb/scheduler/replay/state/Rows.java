package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.Map;

/// The rows of a logical state by key, and the ports from which they are read.
///
/// @param writer used only to read what `reader` doesn't expose
record Rows(JobStore.Reader reader, JobStore.Writer writer, Map<String, String> byKey) {
  /// A page size that no recorded log reaches.
  static final int ALL = 100_000;

  /// Adds a row unless it is empty.
  void put(String key, Fields fields) {
    String text = fields.text();
    if (!text.isEmpty()) {
      byKey.put(Fields.escape(key), text);
    }
  }

  /// Returns the key of an execution.
  static String key(long job, Instant due) {
    return job + "@" + due.toEpochMilli();
  }
}
