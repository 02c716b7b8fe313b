package io.scheduleddb.web.connection;

import io.helidon.webserver.CloseConnectionException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Limits the heap that connections take. Anyone can open a connection, and it has its buffers and
/// its parsed headers before any API key is checked. Thread-safe.
///
/// When the budget is exceeded, the connection whose client has been silent for longest is closed.
/// Idle or slow clients therefore can't keep out other nodes, probes or new clients. A connection
/// is never closed while its client waits for a response, as in a long poll.
public final class ConnectionMemory {
  /// The heap of a connection with a waiting request, in KiB, as a class histogram shows it.
  private static final int PLAIN_KIB = 28;

  private static final int TLS_KIB = 112;

  private static final long NOT_WAITING = Long.MIN_VALUE;
  private static final long EVICTED = Long.MIN_VALUE + 1;

  private final long budgetBytes;
  private final long connectionBytes;
  private final Set<Account> accounts = new HashSet<>();
  private long usedBytes;

  /// @param heapBytes the maximum heap, three quarters of which connections may take. Long polls
  ///   get two thirds, so there is always room for other connections
  public ConnectionMemory(long heapBytes, boolean tls) {
    budgetBytes = heapBytes / 4 * 3;
    connectionBytes = connectionKib(tls) * 1024L;
  }

  /// Returns the heap that a connection with an ordinary request takes, in KiB.
  public static int connectionKib(boolean tls) {
    return tls ? TLS_KIB : PLAIN_KIB;
  }

  /// Returns how many connections the server may accept. That is slightly more than the budget,
  /// because it is the arrival of a new connection that closes an idle one.
  public int maxConnections() {
    return Math.clamp(budgetBytes / connectionBytes * 17 / 16, 1, Integer.MAX_VALUE);
  }

  /// Returns the account of a new connection, which doesn't count until it is opened.
  Account account() {
    return new Account();
  }

  /// Closes connections until the budget is met, and returns whether it is.
  private boolean makeRoom() {
    while (usedBytes > budgetBytes) {
      Account oldest = null;
      long oldestSince = 0;
      for (Account account : accounts) {
        long since = account.waitingSince.get();
        if (since != NOT_WAITING && (oldest == null || since - oldestSince < 0)) {
          oldest = account;
          oldestSince = since;
        }
      }
      if (oldest == null) {
        return false;
      }
      if (oldest.waitingSince.compareAndSet(oldestSince, EVICTED)) {
        oldest.close();
        // An interrupt closes the socket. Closing a TLS socket directly could block.
        oldest.interrupt();
      }
    }
    return true;
  }

  /// The memory of one connection. Only the connection's thread calls its methods.
  final class Account {
    /// When the thread began to wait for the client, as a [System#nanoTime] value.
    private final AtomicLong waitingSince = new AtomicLong(NOT_WAITING);

    private @Nullable Thread thread;
    private long extraBytes;

    void open() {
      synchronized (ConnectionMemory.this) {
        thread = Thread.currentThread();
        accounts.add(this);
        usedBytes += connectionBytes;
        var _ = makeRoom();
      }
    }

    /// Sets the heap that the connection takes beyond that of an ordinary request.
    ///
    /// @throws CloseConnectionException if there is no room for it
    void setExtra(long bytes) {
      if (bytes == extraBytes) {
        return;
      }
      synchronized (ConnectionMemory.this) {
        if (!accounts.contains(this)) {
          throw evicted();
        }
        boolean grows = bytes > extraBytes;
        usedBytes += bytes - extraBytes;
        extraBytes = bytes;
        if (grows && !makeRoom()) {
          throw evicted();
        }
      }
    }

    /// Runs a blocking read, during which the connection may be closed to make room for others.
    byte[] awaitClient(Supplier<byte[]> read) {
      if (!waitingSince.compareAndSet(NOT_WAITING, System.nanoTime())) {
        throw evicted();
      }
      byte[] bytes;
      try {
        bytes = read.get();
      } catch (RuntimeException e) {
        throw endWait() ? e : evicted();
      }
      if (!endWait()) {
        throw evicted();
      }
      return bytes;
    }

    /// Returns false if the connection was evicted during the wait.
    private boolean endWait() {
      return waitingSince.updateAndGet(since -> since == EVICTED ? since : NOT_WAITING) != EVICTED;
    }

    private static CloseConnectionException evicted() {
      return new CloseConnectionException("the memory for connections is exhausted");
    }

    private void interrupt() {
      if (thread != null) {
        thread.interrupt();
      }
    }

    void close() {
      synchronized (ConnectionMemory.this) {
        if (accounts.remove(this)) {
          usedBytes -= connectionBytes + extraBytes;
        }
      }
    }
  }
}
