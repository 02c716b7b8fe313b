package io.scheduleddb.delivery.response;

import io.scheduleddb.api.http.ResponseBody;
import io.scheduleddb.api.http.ResponseHead;
import io.scheduleddb.api.http.ResponseReader;
import io.scheduleddb.api.http.StatusLine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The part of a response that has been read so far. Its status and excerpt are recorded even if
/// the rest never arrives.
public final class PartialResponse {
  private final int excerptBytes;
  private final int drainLimitBytes;
  private int status;
  private boolean endless;
  private @Nullable String excerpt;
  private @Nullable String retryAfter;

  /// @param excerptBytes how much of the body is recorded
  /// @param drainLimitBytes how much of the body is read to keep the connection reusable
  public PartialResponse(int excerptBytes, int drainLimitBytes) {
    this.excerptBytes = excerptBytes;
    this.drainLimitBytes = drainLimitBytes;
  }

  /// Returns the status, or 0 if none has arrived.
  public int status() {
    return status;
  }

  /// Returns the start of the body, or null if there is none.
  public @Nullable String excerpt() {
    return excerpt;
  }

  /// Returns the `Retry-After` delay relative to `now`, or null if there is none.
  public @Nullable Duration retryAfter(Instant now) {
    return retryAfter == null ? null : RetryAfterParser.parse(retryAfter, now);
  }

  /// Returns whether the body's end can't be detected: the body has no declared length, and the
  /// receiver keeps the connection open.
  public boolean isEndless() {
    return endless;
  }

  /// Reads the response, and returns whether the connection is reusable.
  public boolean receive(String method, ResponseReader reader) throws IOException {
    StatusLine line = StatusLine.read(reader);
    status = line.status();
    ResponseHead head = ResponseHead.read(line, reader);
    retryAfter = head.retryAfter();
    ResponseBody body = ResponseBody.of(head, method, reader);
    endless = head.keepsAlive() && body.isEndless();
    read(body);
    return head.keepsAlive() && !head.isMalformed() && body.isComplete() && reader.isEmpty();
  }

  /// Reads the body up to the limits. If more remains, the connection cannot be reused.
  private void read(ResponseBody body) throws IOException {
    if (body.isComplete()) {
      return;
    }
    byte[] kept = new byte[excerptBytes];
    int length = 0;
    while (length < kept.length) {
      int read = body.read(kept, length, kept.length - length);
      if (read < 0) {
        return;
      }
      length += read;
      excerpt = Excerpt.text(kept, length);
    }
    drain(body, drainLimitBytes - length);
  }

  private static void drain(ResponseBody body, int limit) throws IOException {
    byte[] buffer = new byte[4096];
    for (int left = limit; left > 0; ) {
      int read = body.read(buffer, 0, Math.min(left, buffer.length));
      if (read < 0) {
        return;
      }
      left -= read;
    }
  }
}
