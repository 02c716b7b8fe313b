package io.scheduleddb.testkit.receiver;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// Determines how a [Receiver] responds to calls to one path. Each connection calls the behavior on
/// its own thread, so calls can be concurrent.
public interface Behavior {

  /// Responds to one call. An exception closes the connection.
  ///
  /// @param closed released when the receiver is closed; blocking implementations should wait on it
  /// @return the status that was sent, or 0 to close the connection without a response
  int respond(OutputStream out, CountDownLatch closed) throws IOException, InterruptedException;

  /// Responds with `status` and no body.
  static Behavior status(int status) {
    String head = "HTTP/1.1 " + status + " Status\r\nContent-Length: 0\r\n\r\n";
    byte[] response = head.getBytes(StandardCharsets.US_ASCII);
    return (out, closed) -> {
      out.write(response);
      return status;
    };
  }

  /// Blocks without responding until the receiver is closed.
  static Behavior hang() {
    return (out, closed) -> {
      closed.await();
      return 0;
    };
  }

  /// Delegates to `then` after a delay.
  static Behavior late(Duration pause, Behavior then) {
    return (out, closed) -> {
      Thread.sleep(pause);
      return then.respond(out, closed);
    };
  }

  /// Counts down `arrivals` and delegates to `then`.
  static Behavior counting(CountDownLatch arrivals, Behavior then) {
    return (out, closed) -> {
      arrivals.countDown();
      return then.respond(out, closed);
    };
  }

  /// Delegates the first `count` calls to `first` and the rest to `then`.
  static Behavior first(int count, Behavior first, Behavior then) {
    AtomicInteger calls = new AtomicInteger();
    return (out, closed) -> (calls.getAndIncrement() < count ? first : then).respond(out, closed);
  }
}
