package io.scheduleddb.web.body;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.ByteOrderMark;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.web.json.JsonInput;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads a request body in the format that an endpoint expects. Rejects a body that has another
/// type, is too large, or doesn't fit in the available memory or disk space.
///
/// @param contentType supplies the header's value, or an empty string; throws if the header is
///   repeated
/// @param folder the directory in which large bodies are spooled
/// @param memory the request's heap reservation
public record RequestContent(
    ServerRequest request,
    Supplier<String> contentType,
    BodyLimits limits,
    Path folder,
    MemoryPool.Part memory) {
  /// The maximum size of a message between nodes. A log entry has at most 4 MB.
  private static final int MAX_NODE_MESSAGE_BYTES = 8 << 20;

  /// Common media types for newline-delimited JSON, which has no registered type.
  private static final List<String> NDJSON_TYPES =
      List.of("application/x-ndjson", "application/ndjson", "application/jsonl");

  /// The most memory that a batch of any size uses at a time.
  private static final long BATCH_MEMORY_BYTES = 12 << 20;

  /// The heap bytes to reserve for each byte of a body. They cover the body, its text, the parsed
  /// job, the command and the encoded log entry.
  private static final int MEMORY_PER_BODY_BYTE = 6;

  private static final String MERGE_PATCH = "application/merge-patch+json";

  /// Returns whether the request has a body.
  public boolean isPresent() {
    long length = request.headers().contentLength().orElse(-1);
    return length > 0 || request.headers().contains(HeaderNames.TRANSFER_ENCODING);
  }

  /// Returns the JSON body as text, or an empty string if there is none.
  public String text() {
    if (!isPresent()) {
      return "";
    }
    requireType("application/json");
    return decoded();
  }

  /// Returns the JSON body as text. Throws if there is none.
  public String requiredText() {
    return required(text());
  }

  private static String required(String body) {
    if (body.isEmpty()) {
      throw new ProblemException(Problem.Kind.INVALID_REQUEST, "the request has no body");
    }
    return body;
  }

  /// Returns the body as a JSON merge patch (RFC 7396).
  public String mergePatch() {
    if (!isPresent()) {
      return required("");
    }
    // Most clients label a patch as application/json. That is unambiguous, because no other patch
    // format is supported.
    if (!isOf("application/json")) {
      requireType(MERGE_PATCH);
    }
    return required(decoded());
  }

  /// Returns the raw body, whatever its type. Throws if there is none.
  public byte[] bytes() {
    byte[] body = isPresent() ? read(limits.maxBytes()) : new byte[0];
    if (body.length == 0) {
      required("");
    }
    return body;
  }

  /// Returns the body of a message between nodes.
  public byte[] octets() {
    requireType("application/octet-stream");
    return isPresent() ? read(MAX_NODE_MESSAGE_BYTES) : new byte[0];
  }

  /// Spools a batch and passes it to `action`. Rejects the request if the disk budget for batches
  /// is exhausted.
  public <T> T batch(Function<BatchBody, T> action) {
    boolean lines = NDJSON_TYPES.stream().anyMatch(this::isOf);
    if (!lines && !isOf("application/json")) {
      throw unsupportedType("application/json or application/x-ndjson");
    }
    try (BodyLimits.Share share = BodyLimits.share(limits.batches());
        SpooledBody body =
            isPresent()
                ? new RequestBodyReader(request, limits.batch()).spoolText(folder, share::take)
                : SpooledBody.EMPTY) {
      int length = body.bytes().limit();
      memory.reserve(Math.min((long) MEMORY_PER_BODY_BYTE * length, BATCH_MEMORY_BYTES));
      return action.apply(BatchBody.of(body.bytes(), lines, limits.maxBytes()));
    }
  }

  private String decoded() {
    return JsonInput.decoded(ByteOrderMark.toUtf8(read(limits.maxBytes())));
  }

  private byte[] read(int maxBytes) {
    try (BodyLimits.Share share = BodyLimits.share(limits.ordinary());
        SpooledBody body = new RequestBodyReader(request, maxBytes).spool(folder, share::take)) {
      memory.reserve((long) MEMORY_PER_BODY_BYTE * body.bytes().limit());
      return body.toBytes();
    }
  }

  /// Returns whether the body has the given type and is in UTF-8.
  public boolean isOf(String type) {
    return ContentTypeParser.isOf(type, type());
  }

  /// Returns the value of `Content-Type`, or an empty string if there is none.
  public String type() {
    return contentType.get();
  }

  private void requireType(String wanted) {
    if (!isOf(wanted)) {
      throw unsupportedType(wanted);
    }
  }

  private ProblemException unsupportedType(String wanted) {
    String type = type();
    String set = type.contains("charset") ? " in UTF-8" : "";
    return new ProblemException(
        Problem.Kind.UNSUPPORTED_MEDIA_TYPE,
        "Content-Type must be " + wanted + set + (type.isEmpty() ? "" : ", not " + type));
  }
}
