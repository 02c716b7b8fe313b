package io.scheduleddb.server.process;

import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/// Recognizes the warnings and errors that Ratis and Helidon log for the normal steps of a restart
/// or a leadership transfer. They are shown at level `debug` only. Messages that aren't listed here
/// keep their level. So does the warning about a lost connection, unless the other member had
/// announced its shutdown.
final class LibraryLogFilter {
  private static final String TRANSPORT = "org.apache.ratis.grpc.server.";
  private static final String APPENDER = TRANSPORT + "GrpcLogAppender";
  private static final String SERVER = "org.apache.ratis.server.RaftServer$Division";
  private static final String HTTP_LISTENER = "io.helidon.webserver.ServerListener";
  private static final String NOT_READY = "ServerNotReadyException";

  /// @param logger a prefix of the logger's name
  /// @param text a part of the message or its exception
  private record Routine(String logger, String text) {}

  private static final List<Routine> ROUTINE =
      List.of(
          // A request arrived while the Raft log was starting or closing. If the log closes
          // unexpectedly, the watchdog reports that separately.
          new Routine(SERVER, NOT_READY),
          new Routine(TRANSPORT, NOT_READY),
          // A leader has stepped down, or has closed its stream.
          new Routine(APPENDER, " is interrupted: "),
          new Routine(APPENDER, "received NOT_LEADER reply"),
          new Routine(TRANSPORT + "GrpcServerProtocolService", "CANCELLED: client cancelled"),
          // A leader finds the end of a follower's log by retrying after these replies.
          new Routine(APPENDER, "received INCONSISTENCY reply"),
          // A connection to a member's old address was still pending when it was closed. Ratis then
          // closes it forcibly.
          new Routine("org.apache.ratis.grpc.GrpcUtil", "Timed out gracefully shutting down"),
          // Logged for every attempt to resolve a host name. The request that fails as a result is
          // logged separately.
          new Routine("org.apache.ratis.thirdparty.io.grpc.", "Failed to resolve name"),
          // A connection was accepted just as the HTTP server stopped; the executor is unbounded,
          // so
          // it rejects nothing before that. Helidon closes the connection unread, as the kernel
          // does
          // with those that are still in the listen queue.
          new Routine(HTTP_LISTENER, "Executor rejected handler for new connection"),
          // The HTTP server stopped between two calls of `accept`.
          new Routine(HTTP_LISTENER, "java.nio.channels.ClosedChannelException"));

  private volatile Predicate<String> mentionsStoppedMember = _ -> false;

  /// Sets the predicate that determines whether a message is about a member that was shut down
  /// gracefully.
  void stoppedMembers(Predicate<String> mentioned) {
    mentionsStoppedMember = mentioned;
  }

  boolean isRoutine(LogRecord record) {
    String logger = String.valueOf(record.getLoggerName());
    if (record.getLevel().intValue() < Level.WARNING.intValue()) {
      return false;
    }
    Throwable thrown = record.getThrown();
    String text = record.getMessage() + (thrown == null ? "" : ": " + thrown);
    return ROUTINE.stream().anyMatch(it -> logger.startsWith(it.logger) && text.contains(it.text))
        || (logger.startsWith(TRANSPORT) && mentionsStoppedMember.test(text));
  }
}
