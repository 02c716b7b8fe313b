package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.util.List;

/// An error that the server reported for one field of a request.
///
/// @param pointer the field's JSON pointer, such as `/retry/max_attempts`
public record FieldError(String pointer, String detail) {
  /// Returns the field errors of a problem response.
  public static List<FieldError> of(JsonObject problem) {
    return JsonFields.objects(problem, "errors").stream()
        .map(each ->
            new FieldError(JsonFields.text(each, "pointer"), JsonFields.text(each, "detail")))
        .toList();
  }

  public String text() {
    return (pointer + " " + detail).strip();
  }
}
