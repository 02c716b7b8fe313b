package io.scheduleddb.cli.terminal;

import java.io.InputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A command's environment variables, streams and clock. Results go to `out` and everything else to
/// `err`, so that other programs can parse the results.
///
/// @param zone the time zone in which times are shown
public record Terminal(
    Map<String, String> environment,
    InputStream in,
    PrintStream out,
    PrintStream err,
    ZoneId zone,
    InstantSource clock,
    Screen screen) {

  public Terminal {
    environment = Map.copyOf(environment);
  }

  /// Creates a terminal whose streams are pipes or files.
  public Terminal(
      Map<String, String> environment,
      InputStream in,
      PrintStream out,
      PrintStream err,
      ZoneId zone,
      InstantSource clock) {
    this(environment, in, out, err, zone, clock, Screen.of(0, err));
  }

  /// Returns whether a person reads standard output. Otherwise, its format must not change.
  public boolean isInteractive() {
    return screen.columns() > 0;
  }

  /// Shows how many items a long operation has handled, if standard error is a terminal.
  public void progress(String activity, long done) {
    progress(activity, String.format(Locale.ROOT, "%,d", done));
  }

  /// Like [#progress(String, long)], for a known number of items.
  public void progress(String activity, long done, long total) {
    progress(activity, String.format(Locale.ROOT, "%,d of %,d", done, total));
  }

  private void progress(String activity, String amount) {
    out.flush();
    screen.progress(activity, amount);
  }

  /// Returns the value of an environment variable, or null if it is unset or blank.
  public @Nullable String variable(String name) {
    String value = environment.get(name);
    return value == null || value.isBlank() ? null : value.strip();
  }

  public Instant now() {
    return clock.instant();
  }

  /// Prints a human-readable line of the result to standard output.
  public void show(String line) {
    out.println(CellText.clean(line));
  }

  /// Prints an error or status message to standard error.
  public void say(String line) {
    // Flush first, so that the message follows the results that it refers to.
    out.flush();
    err.println(CellText.clean(line));
  }
}
