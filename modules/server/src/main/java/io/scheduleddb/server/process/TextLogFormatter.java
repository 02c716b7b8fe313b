package io.scheduleddb.server.process;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.LeaseTokenMask;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/// Formats each record as one line of text, such as `2026-01-02T03:04:05.006Z info scheduled-db:
/// message event=leads term=7`.
final class TextLogFormatter extends LogFormatter {
  private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"=]]+");

  TextLogFormatter(boolean quiet) {
    super(quiet);
  }

  @Override
  public String format(LogRecord record) {
    StringBuilder line = new StringBuilder(200);
    line.append(time(record)).append(' ');
    line.append("%-5s ".formatted(level(record)));
    line.append(record.getLoggerName()).append(": ").append(formatMessage(record));
    Event event = event(record);
    if (event != null) {
      append("event", event.name(), line);
      event.fields().forEach((name, value) -> append(name, value, line));
    }
    Throwable thrown = record.getThrown();
    if (thrown != null) {
      line.append(isBrief(record) ? ": " : System.lineSeparator()).append(describe(record, thrown));
    }
    if (thrown == null || isBrief(record)) {
      line.append(System.lineSeparator());
    }
    return LeaseTokenMask.mask(line.toString());
  }

  /// Appends a field as `name=value`. The value is quoted as a JSON string unless it consists only
  /// of printable ASCII characters other than spaces, `"` and `=`.
  private static void append(String name, Object value, StringBuilder line) {
    String text = value.toString();
    line.append(' ').append(name).append('=');
    if (PLAIN.matcher(text).matches()) {
      line.append(text);
    } else {
      line.append(JsonBuffer.printable().text(text));
    }
  }
}
