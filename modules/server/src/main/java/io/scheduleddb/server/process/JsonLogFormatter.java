package io.scheduleddb.server.process;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.LeaseTokenMask;
import java.util.logging.LogRecord;

/// Formats each record as one line of JSON with `time`, `level`, `logger`, `node` and `message`. An
/// event adds `event` and its fields, and an exception adds `error` with the stack trace.
final class JsonLogFormatter extends LogFormatter {
  private final String node;

  /// @param node this node's name, which every line includes
  JsonLogFormatter(boolean quiet, String node) {
    super(quiet);
    this.node = node;
  }

  @Override
  public String format(LogRecord record) {
    JsonText line = new JsonText().with("time", time(record));
    append("level", level(record), line);
    append("logger", String.valueOf(record.getLoggerName()), line);
    append("node", node, line);
    append("message", formatMessage(record), line);
    Event event = event(record);
    if (event != null) {
      append("event", event.name(), line);
      event.fields().forEach((name, value) -> append(name, value, line));
    }
    if (record.getThrown() != null) {
      append("error", describe(record, record.getThrown()), line);
    }
    return LeaseTokenMask.mask(line + "\n");
  }

  private static void append(String name, Object value, JsonText line) {
    boolean bare = value instanceof Long || value instanceof Integer || value instanceof Boolean;
    line.with(name, bare ? value : value.toString());
  }
}
