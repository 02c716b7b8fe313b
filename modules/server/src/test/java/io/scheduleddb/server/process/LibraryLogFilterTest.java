package io.scheduleddb.server.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class LibraryLogFilterTest {
  private static final String APPENDER = "org.apache.ratis.grpc.server.GrpcLogAppender";
  private static final String SERVER = "org.apache.ratis.server.RaftServer$Division";

  private final LibraryLogFilter filter = new LibraryLogFilter();

  private boolean isRoutine(String logger, String message) {
    LogRecord record = new LogRecord(Level.WARNING, message);
    record.setLoggerName(logger);
    return filter.isRoutine(record);
  }

  @Test
  void aLostConnectionIsRoutineOnlyAfterAnAnnouncedShutdown() {
    filter.stoppedMembers(text -> text.contains("n2~b"));

    assertTrue(isRoutine(APPENDER, "n1~a->n2~b: Failed appendEntries: UNAVAILABLE"));
    assertFalse(isRoutine(APPENDER, "n1~a->n3~c: Failed appendEntries: UNAVAILABLE"));
  }

  @Test
  void closingAConnectionForciblyIsRoutine() {
    assertTrue(
        isRoutine(
            "org.apache.ratis.grpc.GrpcUtil",
            "Timed out gracefully shutting down connection: target=n1.cluster.test:7000"));
  }

  @Test
  void aConnectionThatArrivesAsTheHttpServerStopsIsRoutine() {
    String listener = "io.helidon.webserver.ServerListener";

    assertTrue(isRoutine(listener, "Executor rejected handler for new connection"));
    assertTrue(isRoutine(listener, "Got a throwable: java.nio.channels.ClosedChannelException"));
    assertFalse(isRoutine(listener, "Got a throwable: java.io.IOException: Too many open files"));
  }

  @Test
  void aFaultOfTheLogIsNeverRoutine() {
    filter.stoppedMembers(_ -> true);

    assertTrue(isRoutine(SERVER, "Failed appendEntries*: ServerNotReadyException: CLOSING"));
    assertFalse(isRoutine(SERVER, "Failed appendEntries*: IOException: No space left on device"));
    assertFalse(isRoutine(SERVER, "Lost leadership on term: 4"));
    assertFalse(isRoutine("scheduled-db", "ServerNotReadyException"));
  }
}
