package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/// What stands in one or more files, which are read again every few seconds: certificates are
/// renewed and keys replaced while the node runs. Files that can't be read any more change nothing.
///
/// Any thread.
public final class ReloadedFile<T> implements Supplier<T> {
  private static final long FRESH = Duration.ofSeconds(5).toNanos();

  private final String name;
  private final Reader<T> reader;
  private volatile Reading<T> last;

  private record Reading<T>(T value, long at) {}

  /// Reads the files.
  @FunctionalInterface
  public interface Reader<T> {
    /// @throws IllegalArgumentException when they don't hold what they should
    T read() throws IOException;
  }

  private ReloadedFile(String name, Reader<T> reader, T value) {
    this.name = name;
    this.reader = reader;
    this.last = new Reading<>(value, System.nanoTime());
  }

  /// Reads them for the first time, and throws what `reader` throws.
  ///
  /// @param name by which an operator knows them
  public static <T> ReloadedFile<T> of(String name, Reader<T> reader) throws IOException {
    return new ReloadedFile<>(name, reader, reader.read());
  }

  @Override
  public T get() {
    Reading<T> known = last;
    return System.nanoTime() - known.at < FRESH ? known.value : read();
  }

  /// Reads the files now, however recently they were read.
  void reload() {
    var _ = read();
  }

  private T read() {
    long now = System.nanoTime();
    T value = last.value;
    try {
      value = reader.read();
    } catch (IOException | IllegalArgumentException e) {
      Event.of("file-unreadable")
          .with("setting", name)
          .warn("a file can't be read any more; what was in it before still counts");
    }
    last = new Reading<>(value, now);
    return value;
  }

  @Override
  public String toString() {
    return name;
  }
}
