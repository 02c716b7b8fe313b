package io.scheduleddb.cluster.node;

/// A setting of this node conflicts with the cluster that it would join. The node cannot start, and
/// retrying won't help. Nothing has been stored.
public final class SettingConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SettingConflictException(String message) {
    super(message, null, false, false);
  }
}
