package io.scheduleddb.cli.work;

import io.scheduleddb.api.DiagnosticText;
import io.scheduleddb.api.DurationParser;
import io.scheduleddb.api.ErrorLine;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.client.JobContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Turns a command's output, and the reports that it writes to descriptor 3, into the progress,
/// checkpoints and result of its job. Reports have their own descriptor so that no text in the
/// output can be mistaken for one. Thread-safe.
final class CommandReports {
  /// Leaves room for the largest result, even if each of its characters is escaped.
  private static final int MAX_PARSED_BYTES = 8 * AttemptOutput.MAX_RESULT_BYTES;

  /// A report that has been cut to this size is still too large for a result or a checkpoint.
  static final int MAX_LINE_BYTES = MAX_PARSED_BYTES + 1_024;

  private static final int MAX_ERROR_LINE_BYTES = 512;

  /// The default result fits in an attempt's `response_excerpt`. The log has more of the output.
  private static final int MAX_RESULT_BYTES = 1_024;

  private static final int ESCAPE_BYTES = 6;
  private static final int QUOTED_CHARACTERS = 60;
  private static final String NUMBER = "(\\d{1,18}(?:\\.\\d{1,18})?|\\.\\d{1,18})";
  private static final Pattern PROGRESS =
      Pattern.compile(NUMBER + "(?:(%)|/" + NUMBER + ")?(?: +(.*))?", Pattern.DOTALL);

  private final JobContext job;
  private final Consumer<String> log;
  private final StringBuilder tail = new StringBuilder();
  private boolean hasMessages;
  private boolean isFinished;
  private @Nullable String result;
  private @Nullable Duration rateLimit;
  private boolean holdsWholeQueue;

  /// @param log receives each line of output, and must not block
  CommandReports(JobContext job, Consumer<String> log) {
    this.job = job;
    this.log = log;
  }

  /// Records a line of output. It is the job's message unless the command sends its own.
  synchronized void output(String line) {
    if (isFinished) {
      return;
    }
    log.accept(line);
    job.log(line);
    tail.append(line).append('\n');
    if (tail.length() > 2 * AttemptOutput.MAX_TEXT_BYTES) {
      tail.delete(0, tail.length() - AttemptOutput.MAX_TEXT_BYTES);
    }
    if (!hasMessages) {
      job.progress(line);
    }
  }

  /// Applies a report. An invalid one is described in the output.
  synchronized void report(String line) {
    if (isFinished) {
      return;
    }
    String[] words = line.split(" ", 2);
    String value = words.length > 1 ? words[1] : "";
    try {
      switch (words[0]) {
        case "progress" -> progress(value.strip());
        case "message" -> message(value);
        case "rate_limited" -> rateLimited(value.strip());
        case "checkpoint" -> checkpoint(value);
        case "result" -> result(value);
        default ->
            throw new IllegalArgumentException(
                "expected progress, message, checkpoint, result or rate_limited");
      }
    } catch (IllegalArgumentException | CliException e) {
      String quoted =
          line.length() > QUOTED_CHARACTERS ? line.substring(0, QUOTED_CHARACTERS) + "…" : line;
      output("scheduled-db work: invalid report \"" + quoted + "\": " + e.getMessage());
    }
  }

  /// Passes an oversized result on unparsed, as a string that the server flags and doesn't keep.
  private void result(String json) {
    result =
        Utf8Text.size(json) > MAX_PARSED_BYTES
            ? jsonString(json)
            : JsonDocuments.compact(JsonDocuments.read(json, "the result"));
  }

  private void progress(String value) {
    Matcher parts = PROGRESS.matcher(value);
    double fraction = Double.NaN;
    if (parts.matches()) {
      String whole = parts.group(2) != null ? "100" : parts.group(3);
      fraction =
          Double.parseDouble(parts.group(1)) / (whole == null ? 1 : Double.parseDouble(whole));
    }
    if (Double.isNaN(fraction) || fraction > 1) {
      throw new IllegalArgumentException("expected a share of at most 1, such as 0.4, 2/5 or 40%");
    }
    job.progress(fraction);
    if (parts.group(4) != null) {
      message(parts.group(4));
    }
  }

  /// Accepts plain seconds, as in a `Retry-After` header.
  private void rateLimited(String value) {
    String delay = value.replaceFirst("\\s+whole_queue$", "");
    rateLimit = delay(delay);
    holdsWholeQueue = !delay.equals(value);
  }

  /// Returns whether the [#rateLimit] applies to all keys of the queue.
  synchronized boolean holdsWholeQueue() {
    return holdsWholeQueue;
  }

  private static Duration delay(String value) {
    Duration delay = DurationParser.parse(value.matches("\\d+") ? value + "s" : value);
    if (delay == null) {
      throw new IllegalArgumentException("expected a delay such as 30s");
    }
    return delay;
  }

  /// Returns the delay that the command has requested because it was rate limited, or null.
  synchronized @Nullable Duration rateLimit() {
    return rateLimit;
  }

  private void checkpoint(String text) {
    if (text.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("a variable can't hold a NUL character");
    }
    job.saveCheckpointJson(jsonString(text));
  }

  private void message(String text) {
    hasMessages = true;
    job.progress(text);
  }

  /// Sets the job's result, and ignores what background processes write from now on.
  synchronized void finish(int exitCode, boolean succeeded) {
    isFinished = true;
    String output = tail.toString().stripTrailing();
    if (succeeded) {
      job.resultJson(result != null ? result : summary(exitCode, fittingEnd(exitCode, output)));
    } else {
      job.resultJson(summary(exitCode, failureOutput(exitCode, DiagnosticText.clean(output))));
    }
  }

  /// Returns the end of the output, and repeats the error after a trace that has displaced it.
  private static String failureOutput(int exitCode, String output) {
    String end = fittingEnd(exitCode, output);
    String error = ErrorLine.of(output);
    return end.contains(error) || output.endsWith(error)
        ? end
        : fittingEnd(exitCode, end + "\n" + Utf8Text.head(error, MAX_ERROR_LINE_BYTES));
  }

  private static String summary(int exitCode, String output) {
    return "{\"exit_code\":" + exitCode + ",\"output\":" + jsonString(output) + "}";
  }

  /// Returns as much of the end of the output as fits in a summary.
  private static String fittingEnd(int exitCode, String output) {
    int room = MAX_RESULT_BYTES - summary(exitCode, "").length();
    int start = output.length();
    while (start > 0 && storedBytes(output.codePointBefore(start)) <= room) {
      room -= storedBytes(output.codePointBefore(start));
      start = output.offsetByCodePoints(start, -1);
    }
    return output.substring(start);
  }

  /// Returns the size of a character in the server's JSON, which has no short escape for a newline.
  private static int storedBytes(int codePoint) {
    if (codePoint < ' ' || Character.getType(codePoint) == Character.SURROGATE) {
      return ESCAPE_BYTES;
    }
    return codePoint == '"' || codePoint == '\\'
        ? 2
        : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8).length;
  }

  private static String jsonString(String text) {
    return JsonDocuments.JSON.createValue(text).toString();
  }
}
