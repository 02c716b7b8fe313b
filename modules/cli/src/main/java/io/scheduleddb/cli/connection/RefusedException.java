package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.SourceValue;
import io.scheduleddb.client.http.HttpResult;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A rejected request. The message usually comes from the server.
public final class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  static final int NOT_FOUND = 404;
  static final int CHANGED = 412;
  private static final int FORBIDDEN = 403;
  private static final int CONFLICT = 409;

  private final int status;
  private final transient List<FieldError> errors;
  private final transient UnaryOperator<String> rewrite;

  private RefusedException(int status, String detail, List<FieldError> errors) {
    this(status, detail, errors, UnaryOperator.identity());
  }

  private RefusedException(
      int status, String detail, List<FieldError> errors, UnaryOperator<String> rewrite) {
    super(rewrite.apply(detail), null, false, false);
    this.rewrite = rewrite;
    this.status = status;
    this.errors = List.copyOf(errors);
  }

  /// Returns the exception for an error response. Its message lists each field if several are
  /// invalid.
  ///
  /// @param advice what the user can do about it; may be empty
  static RefusedException of(HttpResult.Response response, String advice) {
    JsonObject problem = problem(response.body());
    List<FieldError> errors = FieldError.of(problem);
    String detail =
        errors.size() > 1
            ? errors.stream().map(FieldError::text).collect(Collectors.joining("; "))
            : JsonFields.text(problem, "detail");
    if (detail.isEmpty()) {
      detail = "the server responded with status " + response.status() + " and no explanation";
    }
    // No credentials can help while API keys are disabled.
    boolean helps =
        !advice.isEmpty() && !JsonFields.text(problem, "code").equals("api_keys_disabled");
    return new RefusedException(response.status(), helps ? detail + ". " + advice : detail, errors);
  }

  private static JsonObject problem(byte[] body) {
    try {
      JsonValue problem = JsonDocuments.read(new String(body, StandardCharsets.UTF_8), "response");
      return problem instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
    } catch (CliException e) {
      // A proxy's error page says no more than the status code does.
      return JsonValue.EMPTY_JSON_OBJECT;
    }
  }

  /// Returns an exception for a conflict with the server's state that the CLI itself detected.
  public static RefusedException conflict(String detail) {
    return new RefusedException(CONFLICT, detail, List.of());
  }

  /// Returns a copy whose messages about fields are rewritten.
  RefusedException rewritten(UnaryOperator<String> rewrite) {
    return errors.isEmpty() ? this : new RefusedException(status, detail(), errors, rewrite);
  }

  public boolean isNotFound() {
    return status == NOT_FOUND;
  }

  public boolean isConflict() {
    return status == CONFLICT;
  }

  boolean isForbidden() {
    return status == FORBIDDEN;
  }

  /// Returns whether another client modified the resource first.
  public boolean isChanged() {
    return status == CHANGED;
  }

  /// Describes the rejection of a resource from a file, with one line for each invalid field.
  ///
  /// @param title names the resource, such as `job/report`
  public List<String> describe(SourceValue source, String title) {
    return errors.isEmpty()
        ? List.of(source.position() + ": " + title + ": " + detail())
        : errors.stream()
            .map(each ->
                source.positionOf(each.pointer())
                    + ": "
                    + title
                    + ": "
                    + rewrite.apply(each.text()))
            .toList();
  }

  /// Returns the exception to throw when a command sent a single resource from a file and the
  /// server rejected it.
  public CliException at(SourceValue source, String title) {
    return new CliException(CliException.REFUSED, String.join("; ", describe(source, title)));
  }

  public String detail() {
    return String.valueOf(getMessage());
  }
}
