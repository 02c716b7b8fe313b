package io.scheduleddb.api.store;

import org.jspecify.annotations.Nullable;

/// Thrown when the storage device fails or a file is invalid. The message names the file.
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
