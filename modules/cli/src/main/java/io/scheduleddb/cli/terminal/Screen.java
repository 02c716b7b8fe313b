package io.scheduleddb.cli.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/// The terminal window behind a command's streams, if there is one: its width, and a line of
/// progress on standard error. All output must pass through [#out] and [#err], which erase that
/// line first. Widths are measured at their first use.
public final class Screen {
  private static final long REDRAW_NANOS = Duration.ofMillis(100).toNanos();
  private static final String ERASE_LINE = "\r\033[K";

  private final IntUnaryOperator measure;
  private final PrintStream rawErr;
  private int outColumns = -1;
  private int errColumns = -1;
  private boolean isMidLine;
  private String shownActivity = "";
  private long shownAt;

  private Screen(IntUnaryOperator measure, OutputStream err) {
    this.measure = measure;
    this.rawErr = new PrintStream(err, true, StandardCharsets.UTF_8);
  }

  /// Returns a screen of a fixed width.
  ///
  /// @param columns 0 for streams that aren't terminals
  public static Screen of(int columns, OutputStream err) {
    return new Screen(_ -> columns, err);
  }

  /// Returns the screen of this process's standard streams.
  public static Screen ofProcess(Map<String, String> environment, OutputStream err) {
    boolean canErase = !"dumb".equals(environment.get("TERM"));
    return new Screen(
        stream ->
            stream == WindowSize.OUT || canErase ? WindowSize.columns(stream, environment) : 0,
        err);
  }

  /// Returns the width of standard output, or 0 if it isn't a terminal.
  public synchronized int columns() {
    if (outColumns < 0) {
      outColumns = measure.applyAsInt(WindowSize.OUT);
    }
    return outColumns;
  }

  /// Shows an activity until the next output, if standard error is a terminal.
  ///
  /// @param amount how much of it is done; may be empty
  public synchronized void progress(String activity, String amount) {
    if (errColumns < 0) {
      errColumns = measure.applyAsInt(WindowSize.ERR);
    }
    boolean isRecent = activity.equals(shownActivity) && System.nanoTime() - shownAt < REDRAW_NANOS;
    if (errColumns < 2 || isRecent || (isMidLine && columns() > 0)) {
      return;
    }
    String line = CellText.clean(activity + (amount.isEmpty() ? "…" : ": " + amount));
    // A line that wraps can't be erased.
    rawErr.print(ERASE_LINE + ScreenText.cut(line, errColumns - 1));
    shownActivity = activity;
    shownAt = System.nanoTime();
  }

  /// Erases the line of progress, if there is one.
  public synchronized void erase() {
    if (!shownActivity.isEmpty()) {
      shownActivity = "";
      rawErr.print(ERASE_LINE);
    }
  }

  private synchronized void beforeResult(byte last) {
    erase();
    isMidLine = last != '\n';
  }

  /// Wraps standard output.
  public OutputStream out(OutputStream raw) {
    return new Erasing(raw, true);
  }

  /// Wraps standard error.
  public OutputStream err(OutputStream raw) {
    return new Erasing(raw, false);
  }

  private final class Erasing extends FilterOutputStream {
    private final boolean isResult;

    Erasing(OutputStream raw, boolean isResult) {
      super(raw);
      this.isResult = isResult;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (isResult && length > 0) {
        beforeResult(bytes[offset + length - 1]);
      } else {
        erase();
      }
      out.write(bytes, offset, length);
    }
  }
}
