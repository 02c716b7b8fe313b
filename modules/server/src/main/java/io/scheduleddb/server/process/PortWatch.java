package io.scheduleddb.server.process;

import io.scheduleddb.api.FailStop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Ends the process if the API port stops accepting connections. Helidon stops listening
/// permanently after any failure to accept a connection, such as too many open files. The node
/// would otherwise keep running unnoticed, unreachable for clients, probes and joining nodes.
///
/// The thread `port-watch` connects to the port periodically. Only a refused connection counts as a
/// failure, because a timeout or a lack of file descriptors doesn't show whether the server is
/// still listening.
public final class PortWatch implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofSeconds(10);

  /// After a refused connection, the delay before the next check is divided by this factor.
  private static final int RETRY_DIVISOR = 5;

  /// The number of consecutive refusals that ends the process.
  private static final int REFUSALS = 3;

  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

  private final InetSocketAddress address;
  private final Duration period;
  private final FailStop failStop;
  private final CountDownLatch closed = new CountDownLatch(1);

  private PortWatch(InetSocketAddress address, Duration period, FailStop failStop) {
    this.address = address;
    this.period = period;
    this.failStop = failStop;
  }

  /// Watches a local port.
  ///
  /// @param host the address that the server listens on
  public static PortWatch start(String host, int port, FailStop failStop) {
    return start(host, port, PERIOD, failStop);
  }

  static PortWatch start(String host, int port, Duration period, FailStop failStop) {
    PortWatch watch = new PortWatch(reachable(host, port), period, failStop);
    Thread.ofPlatform().name("port-watch").daemon().start(watch::run);
    return watch;
  }

  /// Returns the address to connect to, which is the loopback address for a wildcard listener.
  private static InetSocketAddress reachable(String host, int port) {
    InetSocketAddress address = new InetSocketAddress(host, port);
    InetAddress listening = address.getAddress();
    return listening != null && listening.isAnyLocalAddress()
        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
        : address;
  }

  private void run() {
    try {
      long delay = period.toMillis();
      for (int refusals = 0; !closed.await(delay, TimeUnit.MILLISECONDS); ) {
        ConnectException refusal = refusal();
        refusals = refusal == null ? 0 : refusals + 1;
        delay = refusal == null ? period.toMillis() : period.toMillis() / RETRY_DIVISOR;
        if (refusal != null && refusals == REFUSALS && closed.getCount() > 0) {
          failStop.fail("the API is no longer listening on " + address, refusal);
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable ConnectException refusal() {
    try (Socket socket = new Socket()) {
      socket.connect(address, CONNECT_TIMEOUT_MILLIS);
      return null;
    } catch (ConnectException e) {
      return e;
    } catch (IOException e) {
      return null;
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
