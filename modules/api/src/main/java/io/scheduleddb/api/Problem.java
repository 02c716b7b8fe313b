package io.scheduleddb.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The reason why a request was rejected, as RFC 9457 problem details.
///
/// @param code null if programs need no more than the `kind` to handle the problem
/// @param retryAfter how long to wait before retrying; null if unknown or if retrying won't help
/// @param reason null unless an event conflicts with its recipient
public record Problem(
    Kind kind,
    @Nullable Code code,
    String detail,
    List<FieldError> errors,
    @Nullable Duration retryAfter,
    @Nullable Reason reason) {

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

  /// The problems that programs must distinguish from others of the same [Kind]. Their names are
  /// public API, and `docs/reference/http.md` defines them.
  public enum Code {
    API_KEYS_DISABLED(Kind.UNAUTHORIZED),
    SCOPE_MISSING(Kind.FORBIDDEN),
    NAMESPACE_NOT_ALLOWED(Kind.FORBIDDEN),
    HOST_NOT_ALLOWED(Kind.FORBIDDEN),
    JOB_NOT_FOUND(Kind.NOT_FOUND),
    NAMESPACE_NOT_FOUND(Kind.NOT_FOUND),
    JOB_EXISTS(Kind.CONFLICT),
    JOB_FINISHED(Kind.CONFLICT),
    JOB_PURGED(Kind.CONFLICT),
    JOB_DELETED(Kind.CONFLICT),
    UNIQUE_KEY_HELD(Kind.CONFLICT),
    TOO_MANY_OPEN_EXECUTIONS(Kind.CONFLICT),
    MAX_JOBS_REACHED(Kind.LIMITED),
    MAX_BYTES_REACHED(Kind.LIMITED),
    CREATE_RATE_REACHED(Kind.LIMITED);

    private final Kind kind;

    Code(Kind kind) {
      this.kind = kind;
    }
  }

  /// Tells the sender of a refused event what to do with it. The names are public API.
  public enum Reason {
    /// The same request may succeed later.
    NOT_YET,
    /// The execution has ended.
    TOO_LATE,
    /// The request doesn't identify one execution.
    WRONG_RECIPIENT,
    /// The job can't wait for an event, or for one with this name.
    CANNOT_WAIT;

    /// Returns the name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Problem {
    Invariant.check(code == null || code.kind == kind, "problem code of another kind", kind);
    errors = List.copyOf(errors);
  }

  public Problem(Kind kind, String detail, List<FieldError> errors) {
    this(kind, null, detail, errors, null, null);
  }

  /// Creates a problem for an exceeded limit, which `detail` names.
  public static Problem limited(String detail, Duration retryAfter) {
    return new Problem(Kind.LIMITED, null, detail, List.of(), retryAfter, null);
  }

  /// Creates a problem for an exceeded quota of a namespace.
  public static Problem limited(Code quota, String detail, Duration retryAfter) {
    return new Problem(Kind.LIMITED, quota, detail, List.of(), retryAfter, null);
  }

  /// Creates the problem for a job that doesn't exist. A job that the caller may not see must get
  /// the same one.
  public static Problem jobNotFound(String id) {
    return of(Code.JOB_NOT_FOUND, "there is no job \"" + id + "\"");
  }

  /// Creates the problem for a namespace that doesn't exist. A namespace that the caller may not
  /// see must get the same one.
  public static Problem namespaceNotFound(NamespaceName name) {
    return of(Code.NAMESPACE_NOT_FOUND, "there is no namespace \"" + name + "\"");
  }

  /// Creates a problem that is not specific to one field.
  public static Problem of(Kind kind, String detail) {
    return new Problem(kind, detail, List.of());
  }

  /// Creates a problem that has its own code.
  public static Problem of(Code code, String detail) {
    return new Problem(code.kind, code, detail, List.of(), null, null);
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
    return reworded(prefixed, inside);
  }

  /// Returns the same problem with another description.
  public Problem reworded(String newDetail, List<FieldError> newErrors) {
    return new Problem(kind, code, newDetail, newErrors, retryAfter, reason);
  }

  /// Returns the `code` in the API, such as `job_not_found`. A problem without a [Code] is named
  /// after its kind, so that clients can recognize an older server by the absence of the field.
  public String codeText() {
    return (code == null ? kind.name() : code.name()).toLowerCase(Locale.ROOT);
  }

  /// Creates a problem for one field of the request. An empty pointer refers to the whole body.
  public static Problem field(String pointer, String detail) {
    String message = pointer.isEmpty() ? detail : pointer + ": " + detail;
    return new Problem(Kind.INVALID_REQUEST, message, List.of(new FieldError(pointer, detail)));
  }
}
