package io.scheduleddb.cli.terminal;

/// Ends a command with a message for the user and an exit code for scripts.
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// The server rejected the request, or part of the operation failed.
  public static final int REFUSED = 1;

  /// EX_USAGE: the command line is invalid.
  public static final int USAGE = 64;

  /// EX_DATAERR: an input file is invalid.
  public static final int BAD_DATA = 65;

  /// EX_UNAVAILABLE: the server is unreachable or temporarily unavailable.
  public static final int UNAVAILABLE = 69;

  /// EX_SOFTWARE: the CLI itself failed.
  public static final int INTERNAL = 70;

  private final int exitCode;

  public CliException(int exitCode, String message) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  /// The exit code that a shell reports for a command that was killed by SIGPIPE.
  private static final int OUTPUT_CLOSED = 141;

  /// Returns the exception to throw when standard output is closed, as with `| head`. It has no
  /// message.
  static CliException outputClosed() {
    return new CliException(OUTPUT_CLOSED, "");
  }

  /// Returns an exception for an invalid command line.
  public static CliException usage(String message) {
    return new CliException(USAGE, message);
  }

  /// Returns an exception for an invalid input file.
  public static CliException badData(String message) {
    return new CliException(BAD_DATA, message);
  }

  public int exitCode() {
    return exitCode;
  }

  /// Returns the message.
  public String text() {
    return String.valueOf(getMessage());
  }
}
