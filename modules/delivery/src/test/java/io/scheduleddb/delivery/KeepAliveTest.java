package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests when connections are reused.
class KeepAliveTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  private final HttpCallSender callSender = new HttpCallSender(Calls.options());

  @AfterEach
  void close() {
    callSender.close();
  }

  private static void assertDelivered(HttpCallSender callSender, RawReceiver receiver)
      throws Exception {
    Attempt.Result result = Calls.call(callSender, Calls.post(receiver.url("/"), "1", Calls.LONG));
    assertNull(result.errorType(), result.toString());
  }

  private int connectionsOfThreeCalls(String response) throws Exception {
    try (RawReceiver receiver = RawReceiver.responding(response)) {
      for (int i = 0; i < 3; i++) {
        assertDelivered(callSender, receiver);
      }
      return receiver.connections.get();
    }
  }

  private static String chunked(int length) {
    return "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
        + Integer.toHexString(length)
        + "\r\n"
        + "x".repeat(length)
        + "\r\n0\r\n\r\n";
  }

  private static String ok(int length) {
    return "HTTP/1.1 200 OK\r\nContent-Length: " + length + "\r\n\r\n" + "x".repeat(length);
  }

  @Test
  void reusesAConnectionForConsecutiveCalls() throws Exception {
    assertEquals(1, connectionsOfThreeCalls(OK));
    assertEquals(1, connectionsOfThreeCalls(chunked(5)));
    assertEquals(1, connectionsOfThreeCalls("HTTP/1.1 204 No Content\r\n\r\n"));
  }

  @Test
  void drainsUpToTheLimitAndClosesBeyond() throws Exception {
    assertEquals(1, connectionsOfThreeCalls(ok(65_000)));
    assertEquals(1, connectionsOfThreeCalls(chunked(65_000)));
    assertEquals(3, connectionsOfThreeCalls(ok(70_000)));
    assertEquals(3, connectionsOfThreeCalls(chunked(70_000)));
  }

  @Test
  void doesNotPoolAConnectionThatIsNotReusable() throws Exception {
    assertEquals(
        3, connectionsOfThreeCalls("HTTP/1.1 200 OK\r\nConnection: close\r\n" + OK.substring(17)));
    assertEquals(3, connectionsOfThreeCalls(OK.replace("1.1", "1.0")));
    assertEquals(3, connectionsOfThreeCalls(OK + "HTTP/1.1 500 Unasked\r\n\r\n"));
  }

  @Test
  void notificationsThatTheReceiverHasClosedAnIdleConnection() throws Exception {
    Semaphore closed = new Semaphore(0);
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          self.readRequest(socket);
          RawReceiver.send(socket, OK);
          socket.close();
          closed.release();
        })) {
      for (int i = 0; i < 20; i++) {
        assertDelivered(callSender, receiver);
        closed.acquire();
      }
      assertEquals(20, receiver.requests.size());
    }
  }

  @Test
  void neverResendsWhenAReusedConnectionBreaks() throws Exception {
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          self.readRequest(socket);
          RawReceiver.send(socket, OK);
          self.readRequest(socket);
        })) {
      assertDelivered(callSender, receiver);
      Attempt.Result result =
          Calls.call(callSender, Calls.post(receiver.url("/"), "1", Calls.LONG));
      assertEquals(ErrorType.CONNECTION_ERROR, result.errorType());
      assertEquals(2, receiver.requests.size());
    }
  }

  @Test
  void forgetsAConnectionThatWasIdleForTooLong() throws Exception {
    try (HttpCallSender hasty = new HttpCallSender(idle(Duration.ZERO, 8));
        RawReceiver receiver = RawReceiver.responding(OK)) {
      assertDelivered(hasty, receiver);
      assertDelivered(hasty, receiver);
      assertEquals(2, receiver.connections.get());
    }
  }

  @Test
  void limitsTheNumberOfIdleConnections() throws Exception {
    try (HttpCallSender frugal = new HttpCallSender(idle(Calls.LONG, 1));
        RawReceiver one = RawReceiver.responding(OK);
        RawReceiver other = RawReceiver.responding(OK)) {
      assertDelivered(frugal, one);
      assertDelivered(frugal, other);
      assertDelivered(frugal, one);
      assertDelivered(frugal, other);
      assertEquals(1, one.connections.get());
      assertEquals(2, other.connections.get());
    }
  }

  private static CallSenderOptions idle(Duration limit, int connections) throws IOException {
    return Calls.options()
        .reusing(new CallSenderOptions.Reuse(limit, Calls.LONG, connections, connections));
  }
}
