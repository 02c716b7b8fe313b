package io.scheduleddb.server.process;

import io.scheduleddb.api.Event;
import io.scheduleddb.server.config.Configuration;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.jspecify.annotations.Nullable;

/// Configures logging for the process: one line per message, as text or JSON.
public final class LoggingSetup {
  /// Strong references to the loggers that have their own level. The log manager holds loggers only
  /// weakly, so their levels could otherwise be lost.
  private static final List<Logger> KEPT =
      LogFormatter.VERBOSE_LIBRARIES.stream().map(Logger::getLogger).toList();

  private static final Logger LISTENER = Logger.getLogger("io.helidon.webserver.LoomServer");

  private static final Logger EVENTS = Logger.getLogger("scheduled-db");

  /// The events that are logged at every level, because no incident can be diagnosed without them.
  private static final Set<String> ALWAYS_LOGGED =
      Set.of(
          "started",
          "stopping",
          "cluster-founded",
          "joining",
          "joined",
          "removed",
          "leaving",
          "left-as-member",
          "leads",
          "follows",
          "no-leader",
          "leader-giving-way",
          "leadership-handed-over",
          "members",
          "member-added",
          "member-removed",
          "member-promoted",
          "member-demoted");

  private static final LibraryLogFilter LIBRARIES = new LibraryLogFilter();

  private static final long CLOSING_MILLIS = 1_000;

  private static volatile @Nullable PersistentHandler handler;

  private LoggingSetup() {}

  /// Logs to stdout.
  ///
  /// @param node this node's name, which every JSON line includes
  public static void setUp(Configuration.Logging logging, String node) {
    setUp(logging, node, System.out);
  }

  /// Logs to `out`.
  public static void setUp(Configuration.Logging logging, String node, PrintStream out) {
    handler = null;
    LogManager.getLogManager().reset();
    Logger root = Logger.getLogger("");
    Level threshold = level(logging.level());
    root.setLevel(threshold);
    boolean quiet = logging.level().compareTo(Configuration.Level.DEBUG) < 0;
    boolean json = logging.format() == Configuration.Format.JSON;
    PersistentHandler persistent =
        new PersistentHandler(
            out, json ? new JsonLogFormatter(quiet, node) : new TextLogFormatter(quiet));
    EVENTS.setLevel(quiet ? Level.INFO : threshold);
    // The filter applies the level too, because the JVM resets the loggers' levels during shutdown.
    persistent.setLevel(Level.ALL);
    persistent.setFilter(record ->
        isWanted(record, threshold)
            && (!quiet || !(isLibraryNoise(record) || LIBRARIES.isRoutine(record))));
    handler = persistent;
    root.addHandler(persistent);
    // Helidon logs a port conflict with a stack trace; startup reports it in one line.
    LISTENER.setLevel(Level.OFF);
    KEPT.forEach(logger -> logger.setLevel(quiet ? Level.WARNING : threshold));
    if (quiet) {
      KEPT.getFirst().setLevel(Level.SEVERE);
    }
  }

  /// Sets the predicate that determines whether a message is about a member that was shut down
  /// gracefully; lost connections to such a member are logged at level `debug` only.
  public static void stoppedMembers(Predicate<String> mentioned) {
    LIBRARIES.stoppedMembers(mentioned);
  }

  private static boolean isWanted(LogRecord record, Level threshold) {
    Event event = LogFormatter.event(record);
    return record.getLevel().intValue() >= threshold.intValue()
        || event != null && ALWAYS_LOGGED.contains(event.name());
  }

  /// Returns whether the record is a library message below `warn`.
  private static boolean isLibraryNoise(LogRecord record) {
    String name = String.valueOf(record.getLoggerName());
    return record.getLevel().intValue() < Level.WARNING.intValue()
        && LogFormatter.VERBOSE_LIBRARIES.stream().anyMatch(name::startsWith);
  }

  private static Level level(Configuration.Level level) {
    return switch (level) {
      case ERROR -> Level.SEVERE;
      case WARN -> Level.WARNING;
      case INFO -> Level.INFO;
      case DEBUG -> Level.FINE;
      case TRACE -> Level.FINEST;
    };
  }

  /// Waits until the JVM has closed the log handlers, which it does on another thread as soon as
  /// shutdown begins. Call this first in a shutdown hook, because messages logged before then would
  /// be lost.
  public static void outliveTheJvm() {
    PersistentHandler persistent = handler;
    try {
      if (persistent != null) {
        persistent.closed.await(CLOSING_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// A log handler that flushes every message. It reinstalls itself when the JVM closes it, so that
  /// messages can still be logged during shutdown.
  private static final class PersistentHandler extends StreamHandler {
    private final CountDownLatch closed = new CountDownLatch(1);

    PersistentHandler(PrintStream out, Formatter formatter) {
      super(out, formatter);
    }

    @Override
    public synchronized void publish(LogRecord record) {
      super.publish(record);
      flush();
    }

    @Override
    public synchronized void close() {
      flush();
      if (this == handler) {
        Logger.getLogger("").addHandler(this);
        closed.countDown();
      }
    }
  }
}
