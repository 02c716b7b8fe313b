package io.scheduleddb.client;

import io.scheduleddb.client.text.ErrorText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The end of an attempt's log, and the stack at which its handler was stopped. Guarded by its
 * {@link LeaseState}.
 */
final class AttemptDetails {
  /**
   * The server keeps this much of a failure's log and stack trace together, and at least half for
   * each.
   */
  static final int MAX_BYTES = 16_384;

  private static final int MAX_BRIEF_CHARACTERS = 4096;

  private final StringBuilder log = new StringBuilder();

  private boolean hasNewLines;
  private @Nullable Throwable stoppedAt;

  void log(String line) {
    log.append(log.isEmpty() ? "" : "\n")
        .append(line, Math.max(0, line.length() - MAX_BYTES), line.length());
    if (log.length() > 4 * MAX_BYTES) {
      log.delete(0, log.length() - 2 * MAX_BYTES);
    }
    hasNewLines = true;
  }

  void stoppedAt(Throwable stack) {
    stoppedAt = stack;
  }

  /** Returns the log for a heartbeat, or null if the server already has it. */
  @Nullable String takeLog(boolean isUnconfirmed) {
    boolean isNeeded = hasNewLines || isUnconfirmed;
    hasNewLines = false;
    return isNeeded ? briefLog() : null;
  }

  @Nullable String briefLog() {
    return tail(MAX_BRIEF_CHARACTERS);
  }

  /**
   * Adds the log and the stack traces to the report of a failure.
   *
   * @param failure null if the handler is still running
   */
  LeaseReport addTo(LeaseReport report, @Nullable Throwable failure) {
    String lines = tail(MAX_BYTES);
    report.with("log", lines);
    if (failure instanceof JobFailedException e && e.isOnlyMessage()) {
      return report;
    }
    int room = Math.max(MAX_BYTES / 2, MAX_BYTES - (lines == null ? 0 : ErrorText.bytes(lines)));
    List<Throwable> stacks =
        Stream.concat(Stream.ofNullable(stoppedAt), Stream.ofNullable(failure)).toList();
    return report.with(
        "stack_trace",
        stacks.stream()
            .map(each -> ErrorText.trace(each, room / stacks.size()))
            .collect(Collectors.joining("\n")));
  }

  /** Starts at a whole line, unless that would drop most of the text. */
  private @Nullable String tail(int maxCharacters) {
    int start = log.length() - maxCharacters;
    if (start <= 0) {
      return log.isEmpty() ? null : log.toString();
    }
    int lineEnd = log.indexOf("\n", start - 1);
    if (lineEnd >= 0 && lineEnd < start + maxCharacters / 2) {
      return log.substring(lineEnd + 1);
    }
    return log.substring(Character.isLowSurrogate(log.charAt(start)) ? start + 1 : start);
  }
}
