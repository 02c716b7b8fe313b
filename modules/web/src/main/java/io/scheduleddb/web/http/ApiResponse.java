package io.scheduleddb.web.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.store.Snapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A response that hasn't been sent yet.
///
/// @param headers sent in addition to the common headers
/// @param stream if not null, writes the content instead of `body`
/// @param file if not null, is sent instead of `body` and then closed
/// @param refusal the kind of problem; null if the request succeeded
/// @param created the number of jobs that the request created
public record ApiResponse(
    Status status,
    Header type,
    JsonBuffer body,
    List<Header> headers,
    @Nullable Consumer<JsonBuffer> stream,
    Snapshots.@Nullable Copy file,
    Problem.@Nullable Kind refusal,
    int created) {
  static final Header OCTETS =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/octet-stream");

  static final Header JSON =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/json");

  public static ApiResponse json(Status status, JsonBuffer body) {
    return new ApiResponse(status, JSON, body, List.of(), null, null, null, 0);
  }

  public static ApiResponse ok(JsonBuffer body) {
    return json(Status.OK_200, body);
  }

  /// Returns a response whose body is streamed, because it is too large to hold in memory.
  public static ApiResponse streamed(Consumer<JsonBuffer> body) {
    return new ApiResponse(Status.OK_200, JSON, new JsonBuffer(), List.of(), body, null, null, 0);
  }

  public static ApiResponse noContent() {
    return new ApiResponse(
        Status.NO_CONTENT_204, JSON, new JsonBuffer(), List.of(), null, null, null, 0);
  }

  public static ApiResponse notModified() {
    return json(Status.NOT_MODIFIED_304, new JsonBuffer());
  }

  /// Returns a binary response.
  public static ApiResponse octets(byte[] bytes) {
    JsonBuffer body = new JsonBuffer().bytes(bytes);
    return new ApiResponse(Status.OK_200, OCTETS, body, List.of(), null, null, null, 0);
  }

  public static ApiResponse file(Snapshots.Copy copy) {
    return new ApiResponse(Status.OK_200, OCTETS, new JsonBuffer(), List.of(), null, copy, null, 0);
  }

  boolean isJson() {
    return type.equals(JSON) || refusal != null;
  }

  ApiResponse refusing(Problem.Kind kind) {
    return new ApiResponse(status, type, body, headers, stream, file, kind, created);
  }

  public ApiResponse creating(int jobs) {
    return new ApiResponse(status, type, body, headers, stream, file, refusal, jobs);
  }

  public ApiResponse with(Header header) {
    List<Header> more = new ArrayList<>(headers);
    more.add(header);
    return new ApiResponse(status, type, body, more, stream, file, refusal, created);
  }

  /// Adds `Warning` headers with the given texts, which may contain user input.
  public ApiResponse warning(List<String> texts) {
    if (texts.isEmpty()) {
      return this;
    }
    // A later header would replace an earlier one of the same name.
    List<String> all = new ArrayList<>();
    List<Header> others = new ArrayList<>();
    for (Header header : headers) {
      if (header.headerName().equals(HeaderNames.WARNING)) {
        all.addAll(WarningHeader.texts(header));
      } else {
        others.add(header);
      }
    }
    all.addAll(texts);
    others.add(WarningHeader.of(all));
    return new ApiResponse(status, type, body, others, stream, file, refusal, created);
  }

  public ApiResponse typed(Header type) {
    return new ApiResponse(status, type, body, headers, stream, file, refusal, created);
  }
}
