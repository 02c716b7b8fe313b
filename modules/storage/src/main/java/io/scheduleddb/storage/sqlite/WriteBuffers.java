package io.scheduleddb.storage.sqlite;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Lets a table's class hold back a write, to combine it with the next one. The session flushes the
/// buffer before any statement that names the table, and before it commits, so no query can miss
/// the write.
public final class WriteBuffers {
  private final List<Buffer> buffers = new ArrayList<>();
  private final Map<String, List<Buffer>> byStatement = new HashMap<>();

  private record Buffer(Pattern table, Runnable flush) {}

  /// Registers a buffer, which its owner must clear after a rollback.
  ///
  /// @param flush empties the buffer before it writes, because its own statement calls it again
  public void add(CheckedTable table, Runnable flush) {
    buffers.add(
        new Buffer(Pattern.compile("(FROM|JOIN|INTO|UPDATE)\\s+" + table.name() + "\\b"), flush));
    byStatement.clear();
  }

  void flushFor(String statement) {
    if (!buffers.isEmpty()) {
      List<Buffer> known = byStatement.get(statement);
      flush(known != null ? known : byStatement.computeIfAbsent(statement, this::usedBy));
    }
  }

  void flushAll() {
    flush(buffers);
  }

  private List<Buffer> usedBy(String statement) {
    return buffers.stream().filter(buffer -> buffer.table.matcher(statement).find()).toList();
  }

  private static void flush(List<Buffer> selected) {
    for (int i = 0; i < selected.size(); i++) {
      selected.get(i).flush.run();
    }
  }
}
