package io.scheduleddb.api.store;

import org.jspecify.annotations.Nullable;

/// The medium of a store failed, or a file isn't what it should be. The message says which file.
public abstract class StorageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StorageException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /// Returns whether the stored data is damaged, so that a restart won't help.
  public boolean isCorrupt() {
    return false;
  }
}
