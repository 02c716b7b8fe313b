package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.time.Duration;
import java.util.function.Supplier;

/// Lets a command with `--wait` outlast a restart of the server or of a proxy.
final class OutageRetries {
  static final Duration MAX_OUTAGE = Duration.ofMinutes(5);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private OutageRetries() {}

  /// Repeats a read while the server is unavailable, for at most `limit`.
  static <T> T read(Terminal terminal, Duration limit, Supplier<T> request) {
    long start = System.nanoTime();
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return request.get();
      } catch (CliException e) {
        if (e.exitCode() != CliException.UNAVAILABLE
            || System.nanoTime() - start >= limit.toNanos()) {
          throw e;
        }
        pause(RETRY_PAUSE);
        if (isFirst) {
          terminal.say("Still waiting; " + e.text());
        }
      }
    }
  }

  static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(CliException.UNAVAILABLE, "interrupted");
    }
  }
}
