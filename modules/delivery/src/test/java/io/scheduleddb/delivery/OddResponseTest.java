package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests nonconforming responses that real receivers send. The status always counts, and a
/// connection is reused only if the start of the next response is certain.
class OddResponseTest {
  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final String NEXT = OK + "Content-Length: 4\r\n\r\nnext";

  private final CallSender callSender = new HttpCallSender(Calls.options());

  @AfterEach
  void close() {
    callSender.close();
  }

  /// @param excerpt the recorded part of the body, or null
  /// @param reused whether the next call uses the same connection
  record Odd(String response, int status, @Nullable String excerpt, boolean reused) {
    Odd with(int other) {
      return new Odd(response, other, excerpt, reused);
    }
  }

  private static Odd used(String response, @Nullable String excerpt) {
    return new Odd(response, 200, excerpt, true);
  }

  private static Odd left(String response, @Nullable String excerpt) {
    return new Odd(response, 200, excerpt, false);
  }

  static List<Odd> responses() {
    String chunked = OK + "Transfer-Encoding: chunked\r\n\r\n";
    String length = "Content-Length: 2\r\n";
    return List.of(
        used("HTTP/1.1 200\r\n" + length + "\r\nok", "ok"),
        used("HTTP/1.1 200 \r\n" + length + "\r\nok", "ok"),
        used("HTTP/1.1  200  Very  well\r\n" + length + "\r\nok", "ok"),
        used("\r\n" + OK + length + "\r\nok", "ok"),
        used("HTTP/1.1 200 OK\nContent-Length: 2\n\nok", "ok"),
        used(OK + length + length + "\r\nok", "ok"),
        used(OK + "CONTENT-LENGTH:2 , 2\r\n\r\nok", "ok"),
        used(OK + "Server: caf\u00e9 \u20ac\r\n" + length + "\r\nok", "ok"),
        used(OK + "Empty:\r\nconnection: Keep-Alive\r\n" + length + "\r\nok", "ok"),
        used(OK + "Transfer-Encoding: identity\r\n" + length + "\r\nok", "ok"),
        used(
            "HTTP/1.1 102 Wait\r\nA: b\r\n\r\nHTTP/1.1 100\r\n\r\n" + OK + length + "\r\nok", "ok"),
        used(chunked + "2;a=\"b\"\r\nok\r\n0;c\r\nExpires: 0\r\nA: b\r\n\r\n", "ok"),
        used(chunked + "0002 \nok\n0\n\n", "ok"),
        used("HTTP/1.1 205 Reset\r\n\r\n", null).with(205),
        left(OK + "A: b\r\n folded\r\n\tagain\r\n" + length + "\r\nok", "ok"),
        left(OK + "Content-Length:\r\n 2\r\n\r\nok", "ok"),
        left(OK + "Content-Length : 2\r\n\r\nok", "ok"),
        left(OK + "a line without its colon\r\n: b\r\n" + length + "\r\nok", "ok"),
        left(OK + "Set-Cookie: " + "x".repeat(17_000) + "\r\n" + length + "\r\nok", "ok"),
        left(OK + ("X: " + "x".repeat(100) + "\r\n").repeat(170) + length + "\r\nok", "ok"),
        left(OK + "Connection: x, Close\r\n" + length + "\r\nok", "ok"),
        left("HTTP/1.0 200 OK\r\nConnection: keep-alive\r\n" + length + "\r\nok", "ok"),
        left(OK + "Content-Length: 2\r\nContent-Length: 3\r\n\r\nok", null),
        left(OK + "Content-Length: two\r\n\r\nok", null),
        left(OK + length + "\r\nok and more", "ok"),
        left("HTTP/1.1 204 None\r\n" + length + "\r\nok", null).with(204),
        left("HTTP/1.1 204 None\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", null).with(204));
  }

  @ParameterizedTest
  @MethodSource("responses")
  void countsTheStatus(Odd odd) throws Exception {
    try (RawReceiver receiver = odd(odd.response)) {
      Attempt.Result result = call(receiver, Calls.LONG);
      assertNull(result.errorType(), result.toString());
      assertEquals(odd.status, result.httpStatus());
      assertEquals(odd.excerpt, result.excerpt());
      assertEquals("next", call(receiver, Calls.LONG).excerpt());
      assertEquals(odd.reused ? 1 : 2, receiver.connections.get());
    }
  }

  /// Sends `response` to the first request, and a normal response to all others.
  private static RawReceiver odd(String response) throws IOException {
    return RawReceiver.of((self, socket) -> {
      while (self.readRequest(socket)) {
        RawReceiver.send(socket, self.requests.size() == 1 ? response : NEXT);
      }
    });
  }

  private Attempt.Result call(RawReceiver receiver, Duration timeout) throws Exception {
    return Calls.call(callSender, Calls.post(receiver.url("/"), "1", timeout));
  }

  @Test
  void usesTheStatusOfATruncatedResponse() throws Exception {
    for (String rest :
        List.of(
            "",
            "Content-Le",
            "Content-Length: 9\r\n\r\nhalf",
            "Transfer-Encoding: chunked\r\n\r\n9\r\nhalf",
            "Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n",
            "Transfer-Encoding: chunked\r\n\r\nwhat?")) {
      try (RawReceiver good = RawReceiver.respondingOnce(OK + rest);
          RawReceiver bad = RawReceiver.respondingOnce("HTTP/1.1 400 No\r\n" + rest)) {
        Attempt.Result result = call(good, Calls.LONG);
        assertNull(result.errorType(), result.toString());
        assertEquals(rest.contains("half") ? "half" : null, result.excerpt());
        assertEquals(ErrorType.HTTP_ERROR, call(bad, Calls.LONG).errorType());
      }
    }
  }

  @Test
  @Tag("extended")
  void aResponseWithoutALengthIsNotATimeout() throws Exception {
    CountDownLatch over = new CountDownLatch(1);
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          RawReceiver.send(socket, OK + "\r\nok");
          over.await();
        })) {
      Attempt.Result result = call(receiver, Duration.ofMillis(300));
      over.countDown();
      assertNull(result.errorType(), result.toString());
      assertEquals("ok", result.excerpt());
    }
  }

  @Test
  void readsTheResponseOfAReceiverThatRejectsALargeRequest() throws Exception {
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          socket.getInputStream().readNBytes(10);
          RawReceiver.send(socket, "HTTP/1.1 413 Too large\r\nConnection: close\r\n\r\n");
        })) {
      String payload = '"' + "x".repeat(8 << 20) + '"';
      var target = Calls.post(receiver.url("/"), payload, Calls.LONG);
      assertEquals(413, Calls.call(callSender, target).httpStatus());
    }
  }
}
