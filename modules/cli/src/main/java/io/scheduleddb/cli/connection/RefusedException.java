package io.scheduleddb.cli.connection;

/// A rejected request. The message usually comes from the server.
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  static final int NOT_FOUND = 404;
  static final int CHANGED = 412;
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;

  private final int status;

  RefusedException(int status, String detail) {
    super(detail, null, false, false);
    this.status = status;
  }

  /// Returns an exception for a conflict with the server's state that the CLI itself detected.
  public static RefusedException conflict(String detail) {
    return new RefusedException(CONFLICT, detail);
  }

  public boolean isNotFound() {
    return status == NOT_FOUND;
  }

  boolean isForbidden() {
    return status == FORBIDDEN;
  }

  /// Returns whether another client modified the resource first.
  public boolean isChanged() {
    return status == CHANGED;
  }

  public String detail() {
    return String.valueOf(getMessage());
  }
}
