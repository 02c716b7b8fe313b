package io.scheduleddb.cli;

import io.scheduleddb.cli.terminal.Screen;

/// Shows the progress of an operator command on standard error, if that is a terminal. Close it
/// before printing anything else.
public final class ProgressLine implements AutoCloseable {
  private final Screen screen = Screen.ofProcess(System.getenv(), System.err);

  /// Creates a line that shows an activity.
  public ProgressLine(String activity) {
    show(activity, "");
  }

  /// Replaces the line.
  ///
  /// @param amount how much of the activity is done; may be empty
  public void show(String activity, String amount) {
    screen.progress(activity, amount);
  }

  @Override
  public void close() {
    screen.erase();
  }
}
