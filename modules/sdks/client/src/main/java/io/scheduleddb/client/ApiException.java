package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import io.scheduleddb.client.json.JsonReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Thrown when the server rejects a request. The rejected request changed nothing.
 *
 * <p>The exception carries the server's problem details (RFC 9457):
 *
 * <pre>{@code
 * try {
 *   client.jobs().create(NewJob.cron("0 25 * * *", ZoneId.of("Europe/Berlin")));
 * } catch (ApiException e) {
 *   e.errors().forEach(error -> System.err.println(error.pointer() + " " + error.detail()));
 * }
 * }</pre>
 */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int CHANGED = 412;

  private final int status;
  private final String problem;
  private final boolean mayHaveBeenDone;

  private ApiException(int status, String message, JsonObject problem, boolean mayHaveBeenDone) {
    super(message);
    this.status = status;
    this.problem = problem.toString();
    this.mayHaveBeenDone = mayHaveBeenDone;
  }

  /**
   * An invalid field in a request.
   *
   * @param pointer the field's location in the body, such as {@code /webhook_url} (RFC 6901)
   * @param detail a description of the error
   */
  public record FieldError(String pointer, String detail) {}

  static ApiException refused(HttpResult.Response response) {
    try {
      String body = new String(response.body(), StandardCharsets.UTF_8);
      if (JsonReader.read(body) instanceof Map<?, ?> fields && fields.get("detail") != null) {
        return of(response, JsonObject.of(fields));
      }
    } catch (IllegalArgumentException e) {
      // Reported below as an unexpected response.
    }
    return unexpected(response);
  }

  private static ApiException of(HttpResult.Response response, JsonObject problem) {
    List<FieldError> errors = errors(problem);
    String detail =
        errors.size() < 2
            ? problem.string("detail").orElse("")
            : errors.stream()
                .map(each -> each.pointer() + " " + each.detail())
                .collect(Collectors.joining("; "));
    // If an earlier attempt succeeded, its retry can be rejected with one of these statuses.
    boolean mayHaveSucceeded =
        response.followsLostResponse()
            && (response.status() == NOT_FOUND
                || response.status() == CONFLICT
                || response.status() == CHANGED);
    return new ApiException(
        response.status(),
        response.status()
            + ": "
            + detail
            + (mayHaveSucceeded
                ? " (an earlier attempt got no response and may have succeeded)"
                : ""),
        problem,
        mayHaveSucceeded);
  }

  /** Creates the exception for a rejected element of a batch. */
  static ApiException ofElement(int status, JsonObject problem) {
    return new ApiException(
        status, status + ": " + problem.string("detail").orElse(""), problem, status >= 500);
  }

  /** Creates the exception for a response that did not come from Scheduled-DB. */
  static ApiException unexpected(HttpResult.Response response) {
    URI node = response.node();
    String to = response.headers().firstValue("Location").map(each -> " to " + each).orElse("");
    String what =
        response.status() / 100 == 3
            ? " redirects" + to + "; configure the client with that address"
            : " responded with status " + response.status() + " and no JSON; is it Scheduled-DB?";
    return new ApiException(response.status(), node + what, JsonObject.of(Map.of()), false);
  }

  /** Returns a copy whose message ends with an explanation. */
  ApiException explained(String explanation) {
    return new ApiException(status, getMessage() + "; " + explanation, problem(), mayHaveBeenDone);
  }

  private static List<FieldError> errors(JsonObject problem) {
    return problem.objects("errors").stream()
        .map(each ->
            new FieldError(each.string("pointer").orElse(""), each.string("detail").orElse("")))
        .toList();
  }

  /** Returns the HTTP status of the response. */
  public int status() {
    return status;
  }

  /**
   * Returns the problem type, such as {@code /problems/invalid-request}, or an empty string if the
   * response did not come from Scheduled-DB.
   */
  public String type() {
    return problem().string("type").orElse("");
  }

  /** Returns what distinguishes this problem from others with the same status. */
  public ProblemCode code() {
    return ProblemCode.of(problem());
  }

  /** Returns a human-readable description of the problem. Its wording can change in any release. */
  public String detail() {
    return problem().string("detail").orElse("");
  }

  /** Returns the invalid fields, or an empty list if the problem does not concern fields. */
  public List<FieldError> errors() {
    return errors(problem());
  }

  /** Returns the complete problem details. */
  public JsonObject problem() {
    return JsonObject.parse(problem);
  }

  /** Returns whether the job or other resource does not exist (status 404). */
  public boolean isNotFound() {
    return status == NOT_FOUND;
  }

  /**
   * Returns whether the job has changed since you read it (status 412).
   *
   * @see RequestOption#ifRevision
   */
  public boolean isChanged() {
    return status == CHANGED;
  }

  /**
   * Returns whether an earlier attempt of this request may have succeeded. The client retries when
   * a response is lost, and the retry can be rejected because the change was already made: for
   * example, a cancelled job cannot be cancelled again. Read the job to find out.
   */
  public boolean mayHaveBeenDone() {
    return mayHaveBeenDone;
  }
}
