package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.util.List;

/// Describes the result of an attempt, including what the receiver responded.
final class AttemptText {
  private AttemptText() {}

  /// Returns one line for a table that shows the HTTP status in another column.
  static String summary(JsonObject attempt) {
    String error = JsonFields.text(attempt, "error_message");
    String response = response(attempt).strip().replaceAll("\\s+", " ");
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

  /// Prints a failed attempt with all of the response that the server stored.
  static void print(JsonObject attempt, Terminal terminal) {
    terminal.show(
        "  Attempt %d at %s, after %s: %s"
            .formatted(
                JsonFields.number(attempt, "attempt"),
                TimeText.local(JsonFields.instant(attempt, "started_at"), terminal.zone()),
                TimeText.milliseconds(JsonFields.number(attempt, "response_time_ms")),
                JsonFields.text(attempt, "error_message")));
    response(attempt).stripTrailing().lines().forEach(line -> terminal.show("    | " + line));
  }
}
