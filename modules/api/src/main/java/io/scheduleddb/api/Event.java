package io.scheduleddb.api;

import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A structured log event. Its name is stable across versions and its data is in fields, so log
/// consumers don't have to parse messages.
///
/// The event is passed as the only parameter of its log record, where the formatter finds it.
/// `docs/reference/log-events.md` lists the event and field names.
///
/// @param fields strings, numbers, booleans and instants, in insertion order
public record Event(String name, Map<String, Object> fields) {
  private static final System.Logger LOG = System.getLogger("scheduled-db");
  private static final ScopedValue<Boolean> SUPPRESSED = ScopedValue.newInstance();

  /// Creates an event with no fields.
  public static Event of(String name) {
    return new Event(name, Map.of());
  }

  /// Returns a copy with an additional field, or this event if `value` is null.
  public Event with(String field, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(field, value);
    return new Event(name, more);
  }

  /// Runs `work` with event logging suppressed on this thread. Used for simulations, whose events
  /// don't really happen on this node.
  public static <R> R withoutLogging(Supplier<R> work) {
    return ScopedValue.where(SUPPRESSED, true).call(work::get);
  }

  /// Logs this event as part of normal operation.
  public void info(String message) {
    log(Level.INFO, message);
  }

  /// Logs this event as something that needs an operator's attention.
  public void warn(String message) {
    log(Level.WARNING, message);
  }

  private void log(Level level, String message) {
    if (!SUPPRESSED.isBound()) {
      LOG.log(level, message, this);
    }
  }
}
