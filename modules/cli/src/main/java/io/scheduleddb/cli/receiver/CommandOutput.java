package io.scheduleddb.cli.receiver;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Reads a command's output for as long as any process writes to it, and keeps the last bytes.
final class CommandOutput {
  /// The number of bytes of output to keep. The server stores only part of them in the history; the
  /// rest helps someone who calls the receiver by hand.
  private static final int TAIL_BYTES = 4_096;

  /// How long to wait for output that is still in the pipes when the shell exits. The wait ends
  /// sooner unless a background process holds the output open.
  private static final Duration DRAIN_TIME = Duration.ofSeconds(1);

  private final byte[] tail = new byte[TAIL_BYTES];
  private int length;
  private final Thread reader;

  /// Starts reading. The thread is a platform thread because a read from a pipe would occupy a
  /// carrier thread for the lifetime of a background process.
  CommandOutput(InputStream in) {
    reader = Thread.ofPlatform().daemon().name("command-output").start(() -> read(in));
  }

  /// Returns the end of the output. Call it after the shell has exited.
  String afterExit() throws InterruptedException {
    reader.join(DRAIN_TIME);
    synchronized (this) {
      return new String(tail, 0, length, StandardCharsets.UTF_8);
    }
  }

  private void read(InputStream in) {
    byte[] chunk = new byte[TAIL_BYTES];
    try (in) {
      for (int count; (count = in.read(chunk)) >= 0; ) {
        append(chunk, count);
      }
    } catch (IOException e) {
      // The output ends here.
    }
  }

  private synchronized void append(byte[] chunk, int count) {
    int kept = Math.min(length, TAIL_BYTES - count);
    System.arraycopy(tail, length - kept, tail, 0, kept);
    System.arraycopy(chunk, 0, tail, kept, count);
    length = kept + count;
  }
}
