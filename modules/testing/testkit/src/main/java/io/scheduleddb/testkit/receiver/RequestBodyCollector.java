package io.scheduleddb.testkit.receiver;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Flow;

/// Collects the bytes from the body publisher of an [HttpRequest].
public final class RequestBodyCollector implements Flow.Subscriber<ByteBuffer> {
  private static final int MAX_BYTES = 1 << 20;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  private RequestBodyCollector() {}

  /// Returns the JSON body. Returns an empty string if the body is absent, large, of unknown length
  /// or compressed, or starts with a byte order mark.
  public static String of(HttpRequest request) {
    RequestBodyCollector text = new RequestBodyCollector();
    request
        .bodyPublisher()
        .filter(body -> body.contentLength() > 0 && body.contentLength() < MAX_BYTES)
        .ifPresent(body -> body.subscribe(text));
    String body = text.bytes.toString(StandardCharsets.UTF_8).strip();
    return body.startsWith("{") || body.startsWith("[") ? body : "";
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(ByteBuffer part) {
    byte[] content = new byte[part.remaining()];
    part.get(content);
    bytes.writeBytes(content);
  }

  @Override
  public void onError(Throwable cause) {
    throw new IllegalStateException(cause);
  }

  @Override
  public void onComplete() {}
}
