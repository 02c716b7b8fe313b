package io.scheduleddb.cli.work;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

/// Passes the lines of a pipe to a consumer, on a thread of its own.
final class LineReader {

  private static final byte[] GAP = "…".getBytes(StandardCharsets.UTF_8);

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> consumer;
  private final int maxLineBytes;
  private final Thread thread;

  /// Starts reading. A read from a pipe would occupy the carrier of a virtual thread.
  ///
  /// @param maxLineBytes a longer line loses its middle, so that both of its ends remain
  LineReader(InputStream in, int maxLineBytes, Consumer<String> consumer) {
    this.maxLineBytes = maxLineBytes;
    this.consumer = consumer;
    thread = Thread.ofPlatform().daemon().name("command-output").unstarted(() -> read(in));
    thread.start();
  }

  /// Waits until the last writer has closed the pipe, or until the timeout.
  void awaitEnd(Duration timeout) throws InterruptedException {
    thread.join(timeout);
  }

  private void read(InputStream in) {
    byte[] chunk = new byte[8_192];
    try (in) {
      for (int count; (count = in.read(chunk)) >= 0; ) {
        int start = 0;
        for (int i = 0; i < count; i++) {
          // Progress bars end their lines with a carriage return.
          if (chunk[i] == '\n' || chunk[i] == '\r') {
            append(chunk, start, i);
            flush();
            start = i + 1;
          }
        }
        append(chunk, start, count);
      }
    } catch (IOException e) {
      // The pipe ends here.
    }
    flush();
  }

  private void append(byte[] chunk, int from, int to) {
    line.write(chunk, from, to - from);
    if (line.size() > maxLineBytes) {
      byte[] all = line.toByteArray();
      int half = (maxLineBytes - GAP.length) / 2;
      line.reset();
      line.write(all, 0, half);
      line.writeBytes(GAP);
      line.write(all, all.length - half, half);
    }
  }

  private void flush() {
    if (line.size() > 0) {
      consumer.accept(line.toString(StandardCharsets.UTF_8));
      line.reset();
    }
  }
}
