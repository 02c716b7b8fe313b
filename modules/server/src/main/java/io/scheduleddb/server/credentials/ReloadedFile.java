package io.scheduleddb.server.credentials;

import io.scheduleddb.api.Event;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;

/// A value that is read from one or more files and reloaded every few seconds, so that certificates
/// and keys can be rotated while the node runs. If a reload fails, the previous value stays in use.
///
/// Thread-safe.
public final class ReloadedFile<T> implements Supplier<T> {
  private static final long FRESH = Duration.ofSeconds(5).toNanos();

  private final String name;
  private final Reader<T> reader;
  private volatile Reading<T> last;

  private record Reading<T>(T value, long at) {}

  /// Reads the files.
  @FunctionalInterface
  public interface Reader<T> {
    /// @throws IllegalArgumentException if the content is invalid
    T read() throws IOException;
  }

  private ReloadedFile(String name, Reader<T> reader, T value) {
    this.name = name;
    this.reader = reader;
    this.last = new Reading<>(value, System.nanoTime());
  }

  /// Reads the files for the first time, propagating any exception from `reader`.
  ///
  /// @param name the name of the setting, for log messages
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
      // Messages of other exceptions may quote the file's content, which is secret.
      boolean safe = e instanceof IOException || e instanceof InvalidCertificateException;
      Event.of("file-unreadable")
          .with("setting", name)
          .with("reason", safe ? String.valueOf(e.getMessage()) : "the content is invalid")
          .warn("can't reload a file; its previous content stays in use");
    }
    last = new Reading<>(value, now);
    return value;
  }

  @Override
  public String toString() {
    return name;
  }
}
