package io.scheduleddb.cli.job;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.ErrorLine;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes the result of an attempt, including what the receiver responded.
final class AttemptText {
  private AttemptText() {}

  /// Returns one line for a table that shows the HTTP status in another column.
  static String summary(JsonObject attempt) {
    String error = DurationText.inStored(JsonFields.text(attempt, "error_message"));
    String text = response(attempt).strip();
    // A table has room for only one line of a command's output.
    String line =
        attempt.containsKey("http_status")
            ? text
            : error.isEmpty() ? text.substring(text.lastIndexOf('\n') + 1) : ErrorLine.of(text);
    String response = line.strip().replaceAll("\\s+", " ");
    if (response.isEmpty()) {
      return error;
    }
    // The message of an HTTP error only repeats the status.
    boolean repeatsStatus = JsonFields.text(attempt, "error_type").equals("http_error");
    return error.isEmpty() || repeatsStatus ? response : error + ": " + response;
  }

  /// Returns the stored response or result. For a result of `work`, returns the command's output.
  private static String response(JsonObject attempt) {
    String text = JsonFields.text(attempt, "response_excerpt");
    if (attempt.containsKey("http_status") || !text.startsWith("{\"exit_code\":")) {
      return text;
    }
    try {
      JsonObject result = JsonDocuments.read(text, "the result").asJsonObject();
      boolean isOutput = result.size() == 2 && result.containsKey("output");
      return isOutput ? JsonFields.text(result, "output") : text;
    } catch (CliException e) {
      return text;
    }
  }

  /// Returns an execution's failed attempts, oldest first.
  static List<JsonObject> failed(JsonObject execution) {
    return JsonFields.objects(execution, "attempts").stream()
        .filter(attempt -> !JsonFields.text(attempt, "error_type").isEmpty())
        .toList();
  }

  /// Returns one line with an attempt's times and its error.
  static String heading(JsonObject attempt, Terminal terminal) {
    String worker = JsonFields.text(attempt, "worker");
    long queued = JsonFields.number(attempt, "queued_ms");
    return "  Attempt %d%s at %s, after %s%s: %s"
        .formatted(
            JsonFields.number(attempt, "attempt"),
            worker.isEmpty() ? "" : " on " + worker,
            TimeText.local(JsonFields.instant(attempt, "started_at"), terminal.zone()),
            TimeText.milliseconds(JsonFields.number(attempt, "response_time_ms")),
            queued == 0 ? "" : " (and " + TimeText.milliseconds(queued) + " in the queue)",
            DurationText.inStored(
                attempt.getString("error_message", attempt.getString("error_type", "completed"))));
  }

  /// Prints an attempt with everything that the server has returned about it.
  static void print(JsonObject attempt, Terminal terminal) {
    terminal.show(heading(attempt, terminal));
    if (attempt.containsKey("failed_step")) {
      terminal.show("    Failed step: " + JsonFields.text(attempt, "failed_step"));
    }
    if (attempt.containsKey("unreached_step")) {
      terminal.show(
          "    Completed without reaching the step that failed earlier: "
              + JsonFields.text(attempt, "unreached_step"));
    }
    section("Stack trace", attempt.get("stack_trace"), terminal);
    section("Log", attempt.get("log"), terminal);
    JsonObject result = JsonFields.object(attempt, "result");
    if (JsonFields.isTrue(attempt, "result_truncated")) {
      terminal.show("    Result: too large to be kept");
    } else if (result.size() == 2
        && result.containsKey("exit_code")
        && result.containsKey("output")) {
      // The log of a command has more of the same output.
      if (!attempt.containsKey("log")) {
        quote(JsonFields.text(result, "output").lines(), terminal);
      }
    } else if (attempt.containsKey("result")) {
      terminal.show("    Result: " + attempt.get("result"));
    } else {
      quote(response(attempt).stripTrailing().lines(), terminal);
    }
    if (attempt.containsKey("trace_id")) {
      terminal.show("    Trace: " + trace(attempt));
    }
    if (attempt.containsKey("log_url")) {
      terminal.show("    Full log: " + JsonFields.text(attempt, "log_url"));
    }
  }

  /// Returns the link to the trace of an attempt or execution, or else its ID, or an empty text.
  static String trace(JsonObject traced) {
    return traced.getString("trace_url", JsonFields.text(traced, "trace_id"));
  }

  /// Prints an array of lines under a title, if there are any.
  static void section(String title, @Nullable JsonValue value, Terminal terminal) {
    if (value instanceof JsonArray lines && !lines.isEmpty()) {
      terminal.show("    " + title + ":");
      quote(lines.stream().map(JsonFields::text), terminal);
    }
  }

  private static void quote(Stream<String> lines, Terminal terminal) {
    lines.forEach(line -> terminal.show("    | " + line.replace("\t", "    ")));
  }
}
