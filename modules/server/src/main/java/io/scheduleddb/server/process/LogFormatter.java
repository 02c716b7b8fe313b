package io.scheduleddb.server.process;

import io.scheduleddb.api.Event;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/// The logic that the text and JSON log formats share.
public abstract class LogFormatter extends Formatter {
  /// Libraries that are verbose at `info`. Their messages below `warn` are shown only if the log
  /// level is `debug` or `trace`.
  static final List<String> VERBOSE_LIBRARIES =
      List.of("org.apache.ratis", "io.helidon", "org.apache.ratis.thirdparty", "org.jgroups");

  private final boolean quiet;

  /// @param quiet whether exceptions from libraries are logged without a stack trace
  LogFormatter(boolean quiet) {
    this.quiet = quiet;
  }

  /// Returns the record's event, or null if it has none.
  public static @Nullable Event event(LogRecord record) {
    Object[] parameters = record.getParameters();
    boolean single = parameters != null && parameters.length == 1;
    return single && parameters[0] instanceof Event event ? event : null;
  }

  static Instant time(LogRecord record) {
    return record.getInstant().truncatedTo(ChronoUnit.MILLIS);
  }

  static String level(LogRecord record) {
    int value = record.getLevel().intValue();
    if (value >= Level.SEVERE.intValue()) {
      return "error";
    }
    if (value >= Level.WARNING.intValue()) {
      return "warn";
    }
    if (value >= Level.INFO.intValue()) {
      return "info";
    }
    return value >= Level.FINE.intValue() ? "debug" : "trace";
  }

  /// Returns whether the record's exception is logged on one line, without a stack trace. In quiet
  /// mode, this applies to exceptions that libraries log, because the fatal message that follows
  /// explains the failure. Exceptions from our own code always get a stack trace.
  boolean isBrief(LogRecord record) {
    String name = String.valueOf(record.getLoggerName());
    return quiet && VERBOSE_LIBRARIES.stream().anyMatch(name::startsWith);
  }

  String describe(LogRecord record, Throwable thrown) {
    if (isBrief(record)) {
      return ProcessHalt.chain(thrown);
    }
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    return trace.toString();
  }
}
