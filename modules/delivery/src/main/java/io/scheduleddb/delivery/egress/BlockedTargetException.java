package io.scheduleddb.delivery.egress;

/// Thrown when the egress rules forbid calling a receiver.
public final class BlockedTargetException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// @param reason the text that follows the receiver's name in an error message
  public BlockedTargetException(String reason) {
    super(reason);
  }
}
