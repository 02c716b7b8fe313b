package io.scheduleddb.testkit.store;

import io.scheduleddb.api.store.JobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Starts each new store file as a copy of the first one, because running the schema's scripts
/// takes longer than most tests. Thread-safe.
public final class StoreTemplate<S extends JobStore> {
  private final Function<Path, S> opener;
  private volatile byte @Nullable [] emptyStore;

  /// @param opener opens a store, and creates it if its file doesn't exist
  public StoreTemplate(Function<Path, S> opener) {
    this.opener = opener;
  }

  /// Opens the store in `file`, or an empty one if the file doesn't exist.
  public S open(Path file) {
    if (Files.notExists(file)) {
      create(file);
    }
    return opener.apply(file);
  }

  private void create(Path file) {
    try {
      byte[] empty = emptyStore;
      if (empty == null) {
        opener.apply(file).close();
        emptyStore = Files.readAllBytes(file);
      } else {
        Files.createDirectories(file.getParent());
        Files.write(file, empty);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
