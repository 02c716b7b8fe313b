package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests calls to broken, slow or hostile receivers.
@Tag("extended")
class FaultTest {
  private static final Duration SHORT = Duration.ofMillis(400);

  private final CallSender callSender = new HttpCallSender(Calls.options());
  private final CountDownLatch over = new CountDownLatch(1);

  @AfterEach
  void close() {
    over.countDown();
    callSender.close();
  }

  private Attempt.Result call(RawReceiver receiver) throws Exception {
    return Calls.call(callSender, Calls.post(receiver.url("/"), "1", SHORT));
  }

  private void assertTimesOut(RawReceiver.Behavior behavior) throws Exception {
    try (RawReceiver receiver = RawReceiver.of(behavior)) {
      assertTimedOut(call(receiver));
    }
  }

  private static void assertTimedOut(Attempt.Result result) {
    assertEquals(ErrorType.TIMEOUT, result.errorType(), result.toString());
    long millis = result.responseTime().toMillis();
    assertTrue(millis >= 399 && millis < 1500, "took " + millis + " ms");
  }

  private static void assertFailed(ErrorType type, Attempt.Result result) {
    assertEquals(type, result.errorType(), result.toString());
    String message = result.errorMessage();
    assertNotNull(message);
    assertTrue(message.length() <= 500 && message.lines().count() == 1, message);
  }

  @Test
  void timesOutWhenThereIsNoResponse() throws Exception {
    assertTimesOut((receiver, socket) -> over.await());
  }

  @Test
  void timesOutWhenTheBodyArrivesTooSlowly() throws Exception {
    assertTimesOut((receiver, socket) -> {
      RawReceiver.send(socket, "HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n");
      drip(socket, "x");
    });
  }

  @Test
  void timesOutWhenTheHeadersArriveTooSlowly() throws Exception {
    assertTimesOut((receiver, socket) -> drip(socket, "HTTP/1.1 200 OK\r\n"));
  }

  @Test
  void keepsStatusAndExcerptOfAResponseThatTimedOut() throws Exception {
    try (RawReceiver receiver =
        RawReceiver.of((self, socket) -> {
          RawReceiver.send(socket, "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf");
          over.await();
        })) {
      Attempt.Result result = call(receiver);
      assertTimedOut(result);
      assertEquals(200, result.httpStatus());
      assertEquals("half", result.excerpt());
    }
  }

  @Test
  void timesOutWhenTheRequestIsNotRead() throws Exception {
    try (RawReceiver receiver = RawReceiver.of((self, socket) -> over.await())) {
      String payload = '"' + "x".repeat(8 << 20) + '"';
      assertTimedOut(Calls.call(callSender, Calls.post(receiver.url("/"), payload, SHORT)));
    }
  }

  @Test
  void timesOutWhenNoConnectionIsAccepted() throws Exception {
    List<Socket> fill = new ArrayList<>();
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < 8; i++) {
        Socket socket = new Socket();
        fill.add(socket);
        Thread.ofVirtual().start(() -> connect(socket, full));
      }
      Thread.ofVirtual().start(() -> {}).join();
      awaitBacklogFull(full);
      String url = "http://127.0.0.1:" + full.getLocalPort() + "/";
      assertTimedOut(Calls.call(callSender, Calls.post(url, "1", SHORT)));
    } finally {
      for (Socket socket : fill) {
        socket.close();
      }
    }
  }

  /// A connection that can't be made within 300 ms shows that the backlog is full.
  private static void awaitBacklogFull(ServerSocket full) throws Exception {
    for (int i = 0; i < 20; i++) {
      try (Socket probe = new Socket()) {
        probe.connect(full.getLocalSocketAddress(), 300);
      } catch (java.net.SocketTimeoutException e) {
        return;
      }
    }
    throw new IllegalStateException("the backlog never filled");
  }

  private static void connect(Socket socket, ServerSocket server) {
    try {
      socket.connect(server.getLocalSocketAddress());
    } catch (java.io.IOException e) {
      // The socket is closed at the end of the test.
    }
  }

  @Test
  void givesUpOnLinesWithoutEnd() throws Exception {
    String filler = "y".repeat(1000);
    for (String more : List.of("X-More: " + filler + "\r\n", filler, "\r\n".repeat(500))) {
      try (RawReceiver receiver =
          RawReceiver.of((self, socket) -> {
            RawReceiver.send(socket, "HTTP/1.1 100 Continue\r\n");
            while (true) {
              RawReceiver.send(socket, more);
            }
          })) {
        Target.Http target = Calls.post(receiver.url("/"), "1", Calls.LONG);
        assertFailed(ErrorType.CONNECTION_ERROR, Calls.call(callSender, target));
      }
    }
  }

  /// The port is bound but not listening, so no other process can take it.
  @Test
  void reportsARefusedConnection() throws Exception {
    try (SocketChannel deaf = SocketChannel.open()) {
      deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String place = "127.0.0.1:" + deaf.socket().getLocalPort();
      Attempt.Result result = Calls.call(callSender, Calls.post("http://" + place, "1", SHORT));
      assertFailed(ErrorType.CONNECTION_ERROR, result);
      assertEquals(place + ": Connection refused", result.errorMessage());
    }
  }

  @Test
  void reportsABrokenConnection() throws Exception {
    try (RawReceiver reset =
            RawReceiver.of((self, socket) -> {
              self.readRequest(socket);
              socket.setSoLinger(true, 0);
            });
        RawReceiver closed = RawReceiver.respondingOnce("");
        RawReceiver halfway = RawReceiver.respondingOnce("HTTP/1.1 200")) {
      assertFailed(ErrorType.CONNECTION_ERROR, call(reset));
      assertFailed(ErrorType.CONNECTION_ERROR, call(closed));
      assertFailed(ErrorType.CONNECTION_ERROR, call(halfway));
    }
  }

  @Test
  void reportsAResponseThatIsNotHttp() throws Exception {
    try (RawReceiver receiver =
        RawReceiver.respondingOnce("220 mail.example ESMTP ready\r\n\r\n")) {
      assertFailed(ErrorType.CONNECTION_ERROR, call(receiver));
    }
  }

  @Test
  void reportsAnUnknownHost() throws Exception {
    Target.Http target = Calls.post("http://no-such-host.invalid/", "1", Calls.LONG);
    assertFailed(ErrorType.DNS_ERROR, Calls.call(callSender, target));
  }

  @Test
  void reportsAnInvalidUrl() throws Exception {
    assertFailed(ErrorType.UNKNOWN, Calls.call(callSender, Calls.post("ftp://h/", "1", SHORT)));
    assertFailed(ErrorType.UNKNOWN, Calls.call(callSender, Calls.post("http://a b/", "1", SHORT)));
  }

  @Test
  void errorMessagesContainNoSecrets() throws Exception {
    try (RawReceiver receiver = RawReceiver.respondingOnce("canary\r\n\r\n")) {
      Target.Http target =
          Calls.with(
              receiver.url("/canary?key=canary"),
              "POST",
              "\"canary\"",
              new Header("Authorization", "canary"));
      assertFalse(String.valueOf(Calls.call(callSender, target).errorMessage()).contains("canary"));
    }
  }

  /// Repeats `text` at one byte per 100 ms until the peer disconnects.
  private void drip(Socket socket, String text) throws Exception {
    for (int i = 0; ; i++) {
      RawReceiver.send(socket, text.substring(i % text.length(), i % text.length() + 1));
      if (over.await(100, java.util.concurrent.TimeUnit.MILLISECONDS)) {
        return;
      }
    }
  }
}
