package io.scheduleddb.delivery.connection;

import io.scheduleddb.api.proxy.AddressLiterals;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Resolves host names. The platform's lookup is uninterruptible and blocks for as long as the name
/// server is unresponsive. Lookups therefore run on a small pool of platform threads. On a virtual
/// thread, a lookup would pin a carrier thread that other calls need. Thread-safe.
public final class Resolver implements AutoCloseable {
  private final Lookup names;
  private final ThreadPoolExecutor lookups;

  /// A blocking name lookup.
  @FunctionalInterface
  public interface Lookup {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  public Resolver(Lookup names, int threads) {
    this.names = names;
    this.lookups =
        new ThreadPoolExecutor(
            threads,
            threads,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("delivery-resolver-", 0).daemon().factory());
    lookups.allowCoreThreadTimeOut(true);
  }

  /// Returns at least one address of `host`, in the order in which to try them. Has no practical
  /// timeout; interrupt the thread to stop waiting.
  ///
  /// @throws UnknownHostException if the host has no address
  public InetAddress[] addresses(String host) throws UnknownHostException, InterruptedException {
    return addresses(host, Duration.ofDays(1));
  }

  /// Resolves `host`, and treats a lookup that exceeds `timeout` as an unknown host.
  public InetAddress[] addresses(String host, Duration timeout)
      throws UnknownHostException, InterruptedException {
    if (AddressLiterals.isLiteral(host)) {
      return literal(host);
    }
    Future<InetAddress[]> lookup = lookups.submit(() -> names.addresses(host));
    try {
      return lookup.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new UnknownHostException(host);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof UnknownHostException unknown) {
        throw unknown;
      }
      throw new IllegalStateException("lookup failed", e.getCause());
    } finally {
      lookup.cancel(false);
    }
  }

  /// Parses an address. An IPv6 zone must name an interface of this machine.
  private static InetAddress[] literal(String host) throws UnknownHostException {
    try {
      return new InetAddress[] {InetAddress.ofLiteral(host)};
    } catch (IllegalArgumentException e) {
      throw new UnknownHostException(host);
    }
  }

  @Override
  public void close() {
    lookups.shutdownNow();
  }
}
