package io.scheduleddb.api.codec;

import org.jspecify.annotations.Nullable;

/// Thrown when a message is corrupt or was written by a newer version. Retrying won't help.
public final class UnreadableMessageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UnreadableMessageException(String what) {
    this(what, null);
  }

  public UnreadableMessageException(String what, @Nullable Throwable cause) {
    super("unreadable: " + what, cause);
  }
}
