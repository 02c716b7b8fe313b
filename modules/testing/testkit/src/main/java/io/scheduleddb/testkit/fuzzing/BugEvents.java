package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Event;
import java.util.Set;
import java.util.logging.Handler;
import java.util.logging.LogRecord;

/// Fails a history when the product logs that it recovered from one of its own bugs. All other log
/// events are ignored.
final class BugEvents extends Handler {
  private static final Set<String> BUGS = Set.of("entry-misplaced");

  @Override
  public void publish(LogRecord record) {
    Object[] parameters = record.getParameters();
    if (parameters != null
        && parameters.length > 0
        && parameters[0] instanceof Event event
        && BUGS.contains(event.name())) {
      throw new IllegalStateException("a fault was repaired: " + event);
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
