package io.scheduleddb.cli.terminal;

/// Ends a command without printing or flushing anything, because that would block.
public final class BlockedOutputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  public BlockedOutputException(int exitCode) {
    super(null, null, false, false);
    this.exitCode = exitCode;
  }

  public int exitCode() {
    return exitCode;
  }
}
