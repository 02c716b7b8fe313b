package io.scheduleddb.cli;

import io.scheduleddb.cli.terminal.Screen;
import java.io.PrintStream;

/// Shows the progress of an operator command on standard error, if that is a terminal. Close it
/// before printing anything else, or print through [#erasing].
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

  /// Returns a stream that erases the line before it writes to `stream`.
  public PrintStream erasing(PrintStream stream) {
    return new PrintStream(screen.err(stream), true, stream.charset());
  }

  @Override
  public void close() {
    screen.erase();
  }
}
