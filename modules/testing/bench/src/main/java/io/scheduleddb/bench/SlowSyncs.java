package io.scheduleddb.bench;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;

/// Delays every sync of all servers until it is closed, through the file that they share in
/// `linux/slow-sync.c`.
final class SlowSyncs implements AutoCloseable {
  private static final int DELAY_NANOS = 0;
  private static final int DELAYED_SYNCS = 1;

  private final LongBuffer shared;

  SlowSyncs(Duration delay) throws IOException {
    Path path =
        Path.of(Objects.requireNonNull(System.getenv("BENCH_SYNC_FILE"), "BENCH_SYNC_FILE"));
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      shared =
          file.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES)
              .order(ByteOrder.nativeOrder())
              .asLongBuffer();
    }
    shared.put(DELAYED_SYNCS, 0).put(DELAY_NANOS, delay.toNanos());
  }

  /// Returns the number of syncs that were delayed.
  long count() {
    return shared.get(DELAYED_SYNCS);
  }

  @Override
  public void close() {
    shared.put(DELAY_NANOS, 0);
  }
}
