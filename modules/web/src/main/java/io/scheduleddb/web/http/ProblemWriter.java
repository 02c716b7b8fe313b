package io.scheduleddb.web.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/// Writes problem details according to RFC 9457.
public final class ProblemWriter {
  private static final Header TYPE =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/problem+json");
  private static final Header RETRY_AFTER = HeaderValues.createCached(HeaderNames.RETRY_AFTER, "1");

  private static final Header BEARER =
      HeaderValues.createCached(HeaderNames.WWW_AUTHENTICATE, "Bearer");

  /// For requests that must wait until a rolling upgrade has finished.
  private static final Header RETRY_LATER =
      HeaderValues.createCached(HeaderNames.RETRY_AFTER, "30");

  private ProblemWriter() {}

  /// Builds the error response for a request to `path`. Temporary errors get a `Retry-After`
  /// header.
  static ApiResponse respond(Problem problem, String path) {
    return respond(problem, path, _ -> {});
  }

  /// @param extension writes additional members of the problem
  public static ApiResponse respond(Problem problem, String path, Consumer<JsonBuffer> extension) {
    Status status = Status.create(problem.kind().status());
    ApiResponse response = respond(status, problem, RequestPath.masked(path), extension);
    return switch (problem.kind()) {
      case UNAUTHORIZED -> response.with(BEARER);
      case UNAVAILABLE -> response.with(RETRY_AFTER);
      case NOT_UPGRADED -> response.with(RETRY_LATER);
      case LIMITED -> response.with(retryAfter(problem));
      default -> response;
    };
  }

  /// Rounds the delay up to whole seconds, and to at least one.
  private static Header retryAfter(Problem problem) {
    Duration wait = Objects.requireNonNullElse(problem.retryAfter(), Duration.ZERO);
    long seconds = wait.plusSeconds(1).minusNanos(1).toSeconds();
    return HeaderValues.create(HeaderNames.RETRY_AFTER, Long.toString(Math.max(1, seconds)));
  }

  /// Builds the response for an error that occurred before routing, with the status that Helidon
  /// chose.
  public static ApiResponse transport(Status status, String detail) {
    Problem.Kind kind =
        switch (status.code()) {
          case 404 -> Problem.Kind.NOT_FOUND;
          case 413 -> Problem.Kind.TOO_LARGE;
          case 503 -> Problem.Kind.UNAVAILABLE;
          // These are client errors: an unsupported transfer encoding or HTTP version.
          case 501, 505 -> Problem.Kind.INVALID_REQUEST;
          default -> status.code() >= 500 ? Problem.Kind.INTERNAL : Problem.Kind.INVALID_REQUEST;
        };
    return respond(status, Problem.of(kind, detail), "", _ -> {});
  }

  private static ApiResponse respond(
      Status status, Problem problem, String path, Consumer<JsonBuffer> extension) {
    JsonBuffer out = new JsonBuffer();
    write(status.code(), problem, out, path, extension);
    return ApiResponse.json(status, out).typed(TYPE).refusing(problem.kind());
  }

  /// Writes a problem as a JSON object. `path` is the request path, or empty to omit `instance`.
  public static void write(Problem problem, JsonBuffer out, String path) {
    write(problem.kind().status(), problem, out, path, _ -> {});
  }

  /// Writes a problem without `instance`, and with the members that `extension` writes.
  public static void write(Problem problem, JsonBuffer out, Consumer<JsonBuffer> extension) {
    write(problem.kind().status(), problem, out, "", extension);
  }

  private static void write(
      int status, Problem problem, JsonBuffer out, String path, Consumer<JsonBuffer> extension) {
    out.open('{').name("type").text(problem.kind().type());
    out.name("code").text(problem.codeText());
    if (problem.reason() != null) {
      out.name("reason").text(problem.reason().text());
    }
    out.name("title").text(problem.kind().title());
    out.name("status").number(status);
    out.name("detail").text(problem.detail());
    if (!path.isEmpty()) {
      out.name("instance").text(path);
    }
    if (!problem.errors().isEmpty()) {
      out.name("errors").open('[');
      for (Problem.FieldError error : problem.errors()) {
        out.open('{').name("pointer").text(error.pointer());
        out.name("detail").text(error.detail()).close('}');
      }
      out.close(']');
    }
    extension.accept(out);
    out.close('}');
  }
}
