package io.scheduleddb.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The reason why a request was rejected, as RFC 9457 problem details.
///
/// @param retryAfter how long to wait before retrying; null if unknown or if retrying won't help
public record Problem(
    Kind kind, String detail, List<FieldError> errors, @Nullable Duration retryAfter) {

  /// An invalid field. `pointer` is a JSON Pointer (RFC 6901) into the request body, or `?name` for
  /// a query parameter.
  public record FieldError(String pointer, String detail) {}

  /// The problem types and their HTTP status codes.
  public enum Kind {
    INVALID_REQUEST(400, "The request is not valid"),
    UNAUTHORIZED(401, "The request needs authentication"),
    FORBIDDEN(403, "The API key does not allow this"),
    NOT_FOUND(404, "No such resource"),
    METHOD_NOT_ALLOWED(405, "The resource does not support this method"),
    CONFLICT(409, "The request conflicts with the state of the resource"),
    PRECONDITION_FAILED(412, "The precondition of the request is not met"),
    TOO_LARGE(413, "The request is too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "The media type of the request body is not supported"),
    KEY_REUSED(422, "The idempotency key was used for another request"),
    LIMITED(429, "A namespace limit has been reached"),
    INTERNAL(500, "The server failed"),
    UNAVAILABLE(503, "The server is temporarily unavailable"),
    NOT_UPGRADED(503, "Not all nodes support this yet"),
    CAPACITY(507, "A server limit has been reached"),
    LEASE_NOT_FOUND(404, "No such lease"),
    LEASE_ENDED(409, "The lease has ended"),
    DEPENDENCY_CYCLE(409, "The dependencies form a cycle");

    private final int status;
    private final String title;

    Kind(int status, String title) {
      this.status = status;
      this.title = title;
    }

    public int status() {
      return status;
    }

    public String title() {
      return title;
    }

    /// Returns the name used in the API, such as `not-found`.
    public String slug() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the RFC 9457 `type`, such as `/problems/not-found`.
    public String type() {
      return "/problems/" + slug();
    }
  }

  public Problem {
    errors = List.copyOf(errors);
  }

  public Problem(Kind kind, String detail, List<FieldError> errors) {
    this(kind, detail, errors, null);
  }

  /// Creates a problem for an exceeded limit, which `detail` names.
  public static Problem limited(String detail, Duration retryAfter) {
    return new Problem(Kind.LIMITED, detail, List.of(), retryAfter);
  }

  /// Creates a problem that is not specific to one field.
  public static Problem of(Kind kind, String detail) {
    return new Problem(kind, detail, List.of());
  }

  /// Returns a copy for a request whose body is a list. Each pointer is prefixed with `/index`, the
  /// position of the element that has the problem.
  public Problem of(int index) {
    return within("/" + index);
  }

  /// Returns this problem as one of the value at a JSON pointer.
  public Problem within(String at) {
    List<FieldError> inside =
        errors.isEmpty()
            ? List.of(new FieldError(at, detail))
            : errors.stream()
                .map(error -> new FieldError(at + error.pointer(), error.detail()))
                .toList();
    String prefixed = at + (detail.startsWith("/") ? "" : ": ") + detail;
    return new Problem(kind, prefixed, inside, retryAfter);
  }

  /// Creates a problem for one field of the request. An empty pointer refers to the whole body.
  public static Problem field(String pointer, String detail) {
    String message = pointer.isEmpty() ? detail : pointer + ": " + detail;
    return new Problem(Kind.INVALID_REQUEST, message, List.of(new FieldError(pointer, detail)));
  }
}
