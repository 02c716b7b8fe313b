package io.scheduleddb.cli.invocation;

/// The implementation of a command.
@FunctionalInterface
public interface Action {
  /// Runs the command and returns its exit code.
  int run(Invocation invocation);
}
