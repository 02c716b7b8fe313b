package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests aborting a single call, and all calls at shutdown.
class DrainTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

  private final HttpCallSender callSender = new HttpCallSender(Calls.options());
  private final CountDownLatch arrived = new CountDownLatch(1);
  private final CountDownLatch response = new CountDownLatch(1);

  @AfterEach
  void close() {
    response.countDown();
    callSender.close();
  }

  private RawReceiver slowReceiver() throws Exception {
    return RawReceiver.of((self, socket) -> {
      self.readRequest(socket);
      arrived.countDown();
      response.await();
      RawReceiver.send(socket, OK);
    });
  }

  @Test
  void reportsAbortedCallsAsCancelled() throws Exception {
    try (RawReceiver receiver = slowReceiver()) {
      List<CompletableFuture<Attempt.Result>> calls = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        calls.add(Calls.start(callSender, Calls.post(receiver.url("/"), "1", Calls.LONG)));
      }
      arrived.await();
      callSender.drain(Duration.ofMillis(50));
      for (CompletableFuture<Attempt.Result> call : calls) {
        assertTrue(call.isDone());
        assertEquals(ErrorType.CANCELLED, call.get().errorType());
      }
    }
  }

  @Test
  void abortsOnlyTheSelectedCall() throws Exception {
    try (RawReceiver receiver = slowReceiver()) {
      var target = Calls.post(receiver.url("/"), "1", Calls.LONG);
      var other = Calls.start(callSender, target);
      CompletableFuture<Attempt.Result> result = new CompletableFuture<>();
      CallSender.Ongoing call = callSender.deliver(Calls.delivery(target), result::complete);
      arrived.await();
      call.abort();
      assertEquals(ErrorType.CANCELLED, result.get().errorType());
      assertFalse(other.isDone());
      response.countDown();
      assertEquals(200, other.get().httpStatus());
      call.abort();
    }
  }

  @Test
  void waitsForCallsThatEndWithinTheGracePeriod() throws Exception {
    try (RawReceiver receiver = slowReceiver()) {
      var call = Calls.start(callSender, Calls.post(receiver.url("/"), "1", Calls.LONG));
      arrived.await();
      response.countDown();
      callSender.drain(Calls.LONG);
      assertEquals(200, call.get().httpStatus());
    }
  }

  @Test
  void makesNoCallAfterItIsClosed() throws Exception {
    try (RawReceiver receiver = RawReceiver.responding(OK)) {
      callSender.close();
      Attempt.Result result =
          Calls.call(callSender, Calls.post(receiver.url("/"), "1", Calls.LONG));
      assertEquals(ErrorType.CANCELLED, result.errorType());
      assertEquals(0, receiver.connections.get());
    }
  }

  @Test
  void reportsOnAThreadThatIsNotInterrupted() throws Exception {
    try (RawReceiver receiver = slowReceiver()) {
      CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
      callSender.deliver(
          Calls.delivery(Calls.post(receiver.url("/"), "1", Calls.LONG)),
          result -> interrupted.complete(Thread.currentThread().isInterrupted()));
      arrived.await();
      callSender.drain(Duration.ZERO);
      assertFalse(interrupted.get());
    }
  }
}
