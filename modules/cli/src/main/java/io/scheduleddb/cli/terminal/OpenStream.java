package io.scheduleddb.cli.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.PrintStream;

/// Keeps standard output open when a writer closes it.
final class OpenStream extends FilterOutputStream {
  OpenStream(PrintStream out) {
    super(out);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    out.write(bytes, offset, length);
  }

  @Override
  public void close() throws IOException {
    flush();
  }
}
