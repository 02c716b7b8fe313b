package io.scheduleddb.web.body;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.concurrent.Semaphore;

/// Limits the size of each request body, and the disk space that all bodies in flight may use.
///
/// @param maxBytes the maximum size of an ordinary body, and of one job in a batch
/// @param batch the maximum size of a batch, in bytes
/// @param ordinary the bytes available for ordinary bodies
/// @param batches the bytes available for batches; enough for two of the maximum size
public record BodyLimits(int maxBytes, int batch, Semaphore ordinary, Semaphore batches) {
  /// The batch limit as a multiple of the ordinary limit.
  private static final int BATCH_FACTOR = 32;

  private static final int MAX_BATCH_BYTES = 256 << 20;

  /// Processing a body takes several times its size in memory, so the body limit is capped at the
  /// heap size divided by this number, whatever limit is configured.
  private static final int HEAP_DIVISOR = 16;

  /// @param maxBytes the configured body limit
  public static BodyLimits of(int maxBytes) {
    int batch = (int) Math.min((long) BATCH_FACTOR * maxBytes, MAX_BATCH_BYTES);
    long fitting = Runtime.getRuntime().maxMemory() / HEAP_DIVISOR;
    return new BodyLimits(
        (int) Math.min(maxBytes, fitting),
        batch,
        new Semaphore(4 * batch),
        new Semaphore(2 * batch));
  }

  /// Returns an empty reservation that takes bytes from `room` as the body arrives.
  static Share share(Semaphore room) {
    return new Share(room);
  }

  /// A reservation that grows as the body arrives, so that a client can't block others by declaring
  /// a large body and sending little. Closing releases it.
  static final class Share implements AutoCloseable {
    private final Semaphore room;
    private int taken;

    private Share(Semaphore room) {
      this.room = room;
    }

    /// Reserves more bytes, or throws if they aren't available.
    void take(int bytes) {
      if (!room.tryAcquire(bytes)) {
        throw new ProblemException(
            Problem.Kind.UNAVAILABLE, "too many large requests are in flight");
      }
      taken += bytes;
    }

    @Override
    public void close() {
      room.release(taken);
      taken = 0;
    }
  }
}
