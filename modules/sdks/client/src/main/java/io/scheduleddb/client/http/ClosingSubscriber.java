package io.scheduleddb.client.http;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a body of a known length, and then closes its connection. The JDK forbids the request
 * header {@code Connection}, but closes a connection whose body is cancelled before its completion.
 * It may then report a failure, so the response also goes to a listener.
 */
final class ClosingSubscriber implements BodySubscriber<ResponseBody> {
  private final ResponseInfo response;
  private final Consumer<Received> listener;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final CompletableFuture<ResponseBody> body = new CompletableFuture<>();
  private Flow.@Nullable Subscription subscription;

  ClosingSubscriber(ResponseInfo response, Consumer<Received> listener) {
    this.response = response;
    this.listener = listener;
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    given.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    for (ByteBuffer buffer : buffers) {
      byte[] part = new byte[buffer.remaining()];
      buffer.get(part);
      bytes.writeBytes(part);
    }
    if (bytes.size() == response.headers().firstValueAsLong("Content-Length").orElse(-1)) {
      ResponseBody whole = ResponseBody.of(bytes.toByteArray());
      listener.accept(new Received(response.statusCode(), response.headers(), whole));
      Objects.requireNonNull(subscription).cancel();
      body.complete(whole);
    }
  }

  @Override
  public void onError(Throwable thrown) {
    body.completeExceptionally(thrown);
  }

  @Override
  public void onComplete() {
    body.complete(ResponseBody.of(bytes.toByteArray()));
  }

  @Override
  public CompletionStage<ResponseBody> getBody() {
    return body;
  }
}
