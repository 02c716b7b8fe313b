package io.scheduleddb.server.process;

import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/// Recognizes the warnings and errors that Ratis logs for the normal steps of a restart or a
/// leadership transfer. They are shown at level `debug` only. A lost connection to a member that
/// hasn't announced its shutdown is still a warning, and so is every message that isn't listed
/// here.
final class RatisLogFilter {
  private static final String TRANSPORT = "org.apache.ratis.grpc.server.";
  private static final String APPENDER = TRANSPORT + "GrpcLogAppender";
  private static final String SERVER = "org.apache.ratis.server.RaftServer$Division";
  private static final String NOT_READY = "ServerNotReadyException";

  /// @param logger a prefix of the logger's name
  /// @param text a part of the message or its exception
  private record Routine(String logger, String text) {}

  private static final List<Routine> ROUTINE =
      List.of(
          // A request reached a log that is starting or closing. The watchdog reports a log that
          // closes by itself.
          new Routine(SERVER, NOT_READY),
          new Routine(TRANSPORT, NOT_READY),
          // A leader has stepped down, or has closed its stream.
          new Routine(APPENDER, " is interrupted: "),
          new Routine(APPENDER, "received NOT_LEADER reply"),
          new Routine(TRANSPORT + "GrpcServerProtocolService", "CANCELLED: client cancelled"),
          // This is how a leader finds the end of a follower's log.
          new Routine(APPENDER, "received INCONSISTENCY reply"),
          // Logged for every attempt. The request that fails because of it is logged, too.
          new Routine("org.apache.ratis.thirdparty.io.grpc.", "Failed to resolve name"));

  private volatile Predicate<String> mentionsStoppedMember = _ -> false;

  /// Sets the predicate that determines whether a message is about a member that was shut down
  /// gracefully.
  void stoppedMembers(Predicate<String> mentioned) {
    mentionsStoppedMember = mentioned;
  }

  boolean isRoutine(LogRecord record) {
    String logger = String.valueOf(record.getLoggerName());
    if (record.getLevel().intValue() < Level.WARNING.intValue()
        || !logger.startsWith("org.apache.ratis.")) {
      return false;
    }
    Throwable thrown = record.getThrown();
    String text = record.getMessage() + (thrown == null ? "" : ": " + thrown);
    return ROUTINE.stream().anyMatch(it -> logger.startsWith(it.logger) && text.contains(it.text))
        || (logger.startsWith(TRANSPORT) && mentionsStoppedMember.test(text));
  }
}
