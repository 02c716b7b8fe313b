package io.scheduleddb.web.body;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A received request body. A small body is kept on the heap. A larger one is written to a
/// memory-mapped file, so it uses no heap while a slow client sends it, and may exceed the heap
/// size. The file is unlinked, so it disappears when the body is closed or the process exits. Not
/// thread-safe.
final class SpooledBody implements AutoCloseable {
  /// Larger bodies are written to a file.
  private static final int MAX_HEAP_BYTES = 16 << 10;

  static final SpooledBody EMPTY = new SpooledBody(ByteBuffer.allocate(0), null);

  private final ByteBuffer bytes;
  private final @Nullable Arena arena;

  /// @param arena owns the file mapping; null for a body on the heap
  private SpooledBody(ByteBuffer bytes, @Nullable Arena arena) {
    this.bytes = bytes;
    this.arena = arena;
  }

  /// @param length the expected size in bytes; negative if unknown
  /// @param folder the directory for the temporary file
  /// @throws ProblemException if the disk is full
  @SuppressWarnings("MustBeClosedChecker") // closed with the body
  static SpooledBody read(InputStream in, long length, Path folder) throws IOException {
    // One extra byte detects the end of the stream.
    byte[] piece =
        new byte[length < 0 ? MAX_HEAP_BYTES : (int) Math.min(length + 1, MAX_HEAP_BYTES)];
    int begun = in.readNBytes(piece, 0, piece.length);
    if (begun == piece.length && begun < MAX_HEAP_BYTES) {
      piece = Arrays.copyOf(piece, MAX_HEAP_BYTES);
      begun += in.readNBytes(piece, begun, MAX_HEAP_BYTES - begun);
    }
    if (begun < piece.length) {
      return new SpooledBody(ByteBuffer.wrap(piece, 0, begun), null);
    }
    Arena arena = Arena.ofConfined();
    try (FileChannel file = open(folder)) {
      long written = 0;
      for (int count = begun; count > 0; count = in.read(piece)) {
        write(ByteBuffer.wrap(piece, 0, count), file);
        written += count;
      }
      return new SpooledBody(file.map(MapMode.READ_ONLY, 0, written, arena).asByteBuffer(), arena);
    } catch (IOException | RuntimeException e) {
      arena.close();
      throw e;
    }
  }

  /// On Unix, `DELETE_ON_CLOSE` unlinks the file as soon as it is opened.
  private static FileChannel open(Path folder) throws IOException {
    return FileChannel.open(
        Files.createTempFile(folder, "body", null),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }

  private static void write(ByteBuffer bytes, FileChannel file) {
    try {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
    } catch (IOException e) {
      throw new ProblemException(
          Problem.Kind.CAPACITY,
          "not enough disk space for a body of this size: " + e.getMessage());
    }
  }

  ByteBuffer bytes() {
    return bytes;
  }

  /// Copies the body to the heap.
  byte[] toBytes() {
    byte[] all = new byte[bytes.limit()];
    bytes.get(0, all);
    return all;
  }

  @Override
  public void close() {
    if (arena != null) {
      arena.close();
    }
  }
}
