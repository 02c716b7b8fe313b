package io.scheduleddb.web.connection;

import io.helidon.common.buffers.DataReader;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http1.Http1Config;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Supplies a client's bytes to Helidon. Drops blank lines before a request and translates HTTP/1.0
/// requests to HTTP/1.1.
final class RequestSource implements Supplier<byte @Nullable []> {
  /// Passed to Helidon in place of input that can't be an HTTP request, so that Helidon responds
  /// with 400 immediately. Otherwise, Helidon would wait for a line break and then report the
  /// invalid method as an internal error.
  private static final byte[] NO_REQUEST = {'?', '\r', '\n'};

  private static final long READER_WAIT_NANOS = 50_000;

  private final DataReader socket;
  private final TransferPace pace;
  private final ResponseSink responses;
  private final Http1Config limits;
  private final BooleanSupplier atStart;
  private final ConnectionMemory.Account memory;
  private final RequestHeadSize head;

  /// Whether a request has been handled since the last one whose start this class has seen.
  private boolean handled;

  /// The next bytes, if another thread is already reading them.
  private @Nullable CompletableFuture<byte[]> readAhead;

  private @Nullable Thread reader;

  /// @param limits the maximum size of a request head, which Helidon enforces
  /// @param atStart whether the next byte starts a request
  RequestSource(
      DataReader socket,
      TransferPace pace,
      ResponseSink responses,
      Http1Config limits,
      BooleanSupplier atStart,
      ConnectionMemory.Account memory) {
    this.socket = socket;
    this.pace = pace;
    this.responses = responses;
    this.limits = limits;
    this.atStart = atStart;
    this.memory = memory;
    this.head = new RequestHeadSize(limits.maxHeadersSize());
  }

  /// Notes that the current request has been handled.
  void handled() {
    handled = true;
  }

  boolean isStalled(long now) {
    return pace.isStalled(now);
  }

  /// Returns the next bytes, or null at the end of the input.
  @Override
  public byte @Nullable [] get() {
    if (!atStart.getAsBoolean()) {
      if (handled) {
        // This may be a pipelined request, which began in bytes that Helidon already had.
        head.assumeLargest();
        memory.setExtra(head.extraBytes());
      }
      return more();
    }
    if (responses.isEnded()) {
      return null;
    }
    handled = false;
    head.restart();
    memory.setExtra(0);
    pace.restart();
    responses.restart(false);
    byte[] bytes = withoutBlankLines();
    int line = RequestLine.end(bytes);
    while (line < 0 && RequestLine.hasMethod(bytes) && bytes.length < limits.maxPrologueLength()) {
      bytes = joined(bytes, more());
      line = RequestLine.end(bytes);
    }
    if (!RequestLine.hasMethod(bytes)) {
      return NO_REQUEST.clone();
    }
    return line >= 0 && RequestLine.isLegacy(bytes, line) ? translated(bytes, line) : bytes;
  }

  /// Reads the first bytes of a request. Only the idle timeout limits the wait.
  private byte[] withoutBlankLines() {
    while (true) {
      byte[] bytes = next();
      int from = 0;
      while (from < bytes.length && (bytes[from] == '\r' || bytes[from] == '\n')) {
        from++;
      }
      if (from < bytes.length) {
        return from == 0 ? bytes : Arrays.copyOfRange(bytes, from, bytes.length);
      }
    }
  }

  /// @param line the index at which the request line ends
  private byte[] translated(byte[] begun, int line) {
    responses.restart(true);
    byte[] bytes = begun;
    int end = Http10Request.end(bytes);
    while (end < 0 && bytes.length - line <= limits.maxHeadersSize()) {
      bytes = joined(bytes, more());
      end = Http10Request.end(bytes);
    }
    if (end < 0) {
      // The head is too large. Change the version to HTTP/1.1, so that Helidon rejects the request
      // for its size and not for its version.
      bytes[line - 1] = '1';
      return bytes;
    }
    byte[] translated = Http10Request.asHttp11(bytes, end);
    if (translated == null) {
      return bytes;
    }
    return joined(translated, Arrays.copyOfRange(bytes, end, bytes.length));
  }

  private byte[] more() {
    pace.waits(System.nanoTime());
    int count = 0;
    try {
      byte[] bytes = next();
      count = bytes.length;
      return bytes;
    } finally {
      pace.moved(count, System.nanoTime());
    }
  }

  /// Starts to read the next bytes on another thread, which is the only way to notice that a client
  /// has disconnected while its request is being handled. The future fails if it has.
  CompletableFuture<byte[]> readAhead() {
    if (readAhead == null) {
      readAhead =
          CompletableFuture.supplyAsync(
              this::read, task -> reader = Thread.startVirtualThread(task));
    }
    return readAhead;
  }

  /// Returns whether the client has disconnected, including before its request was read.
  boolean isDisconnected() {
    return readAvailable().isCompletedExceptionally();
  }

  /// Returns whether further bytes have arrived.
  boolean hasInput() {
    return readAvailable().state() == Future.State.SUCCESS;
  }

  /// Reads ahead, and returns once the read has ended or is waiting for the client.
  @SuppressWarnings("ThreadPriorityCheck") // The reader may need this carrier thread.
  private CompletableFuture<byte[]> readAvailable() {
    CompletableFuture<byte[]> pending = readAhead();
    // Helidon has no non-blocking read, so wait until the reader has either finished or blocked.
    for (int tries = 0;
        !pending.isDone() && Objects.requireNonNull(reader).getState() == Thread.State.RUNNABLE;
        tries++) {
      if (tries == 0) {
        Thread.yield();
      } else {
        // Threads that yield run only each other, so two of them would keep a carrier forever from
        // a reader that the network has woken.
        LockSupport.parkNanos(READER_WAIT_NANOS);
      }
    }
    return pending;
  }

  /// Returns a test for whether the client has disconnected, which is current when it is returned.
  /// Several threads may call this while the connection's own thread waits for them.
  synchronized BooleanSupplier watch() {
    var _ = isDisconnected();
    return readAhead()::isCompletedExceptionally;
  }

  private byte[] next() {
    byte[] bytes = memory.awaitClient(this::receive);
    head.add(bytes);
    memory.setExtra(head.extraBytes());
    return bytes;
  }

  private byte[] receive() {
    CompletableFuture<byte[]> pending = readAhead;
    if (pending == null) {
      return read();
    }
    readAhead = null;
    try {
      return pending.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      // Helidon interrupts an idle connection to close it.
      Thread.currentThread().interrupt();
      throw new CloseConnectionException("the connection is idle", e);
    }
  }

  private byte[] read() {
    socket.ensureAvailable();
    return socket.readBytes(socket.available());
  }

  private static byte[] joined(byte[] first, byte[] second) {
    byte[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }
}
