package io.scheduleddb.api.cluster;

/// Thrown when another node doesn't respond.
public final class PeerLinkException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean sent;

  /// @param sent whether the other node may have received the request; false only if it certainly
  ///   did not, so that a retry can't cause a duplicate
  public PeerLinkException(String message, boolean sent) {
    super(message, null, false, false);
    this.sent = sent;
  }

  /// Returns whether the other node may have received the request.
  public boolean sent() {
    return sent;
  }
}
