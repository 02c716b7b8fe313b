package io.scheduleddb.testkit.checker;

import io.scheduleddb.api.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Collects the product's log events until it is closed.
public final class RecordedEvents implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  private final Collector collector = new Collector();
  private final Level before = LOG.getLevel();

  public RecordedEvents() {
    LOG.setLevel(Level.INFO);
    LOG.setUseParentHandlers(false);
    LOG.addHandler(collector);
  }

  public List<Event> events() {
    return collector.events();
  }

  public List<Event> events(String name) {
    return events().stream().filter(event -> event.name().equals(name)).toList();
  }

  public List<String> names() {
    return events().stream().map(Event::name).toList();
  }

  @Override
  public void close() {
    LOG.removeHandler(collector);
    LOG.setUseParentHandlers(true);
    LOG.setLevel(before);
  }

  private static final class Collector extends Handler {
    private final List<Event> events = new ArrayList<>();

    synchronized List<Event> events() {
      return List.copyOf(events);
    }

    @Override
    public synchronized void publish(LogRecord record) {
      Object[] parameters = record.getParameters();
      if (parameters != null && parameters.length == 1 && parameters[0] instanceof Event event) {
        events.add(event);
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
