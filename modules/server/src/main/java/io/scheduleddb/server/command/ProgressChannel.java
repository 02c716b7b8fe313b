package io.scheduleddb.server.command;

import io.scheduleddb.cli.ProgressLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/// Shows how much of a download has been written.
final class ProgressChannel implements WritableByteChannel {
  private final WritableByteChannel out;
  private final ProgressLine progress;
  private long bytes;

  ProgressChannel(WritableByteChannel out, ProgressLine progress) {
    this.out = out;
    this.progress = progress;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    int written = out.write(source);
    bytes += written;
    progress.show("Downloading", (bytes >> 20) + " MiB");
    return written;
  }

  @Override
  public boolean isOpen() {
    return out.isOpen();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
