package io.scheduleddb.server.process;

import io.scheduleddb.api.Problem;

/// The failure of an operator command. The exit code comes from sysexits.h, so that scripts can
/// distinguish the causes.
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// EX_DATAERR: a backup, the audit log or the node's data failed verification.
  public static final int BAD_DATA = 65;

  /// EX_UNAVAILABLE: the node is unreachable or refused the request. Retrying later or on another
  /// node may help.
  public static final int UNAVAILABLE = 69;

  /// EX_IOERR: writing to the disk or the pipe failed.
  public static final int OUTPUT = 74;

  private final int exitCode;

  public CommandFailedException(int exitCode, String message) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  public int exitCode() {
    return exitCode;
  }

  /// Creates an exception for an error response from a node.
  public static CommandFailedException refused(String what, Problem problem) {
    boolean unknown = problem.kind() == Problem.Kind.UNAUTHORIZED;
    String advice = unknown ? ". Use --key-file to specify your key, or set CLUSTER_TOKEN" : "";
    return new CommandFailedException(UNAVAILABLE, what + ": " + problem.detail() + advice);
  }
}
