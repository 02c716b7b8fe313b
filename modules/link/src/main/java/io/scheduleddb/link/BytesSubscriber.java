package io.scheduleddb.link;

import io.scheduleddb.api.Sha256;
import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.jspecify.annotations.Nullable;

/// Streams a response body to a file or pipe, and computes its length and SHA-256. Its methods are
/// called by one thread at a time. The length and hash may be read once the future from [#getBody]
/// has completed.
final class BytesSubscriber implements BodySubscriber<byte[]> {
  private final WritableByteChannel out;
  private final Runnable progress;
  private final MessageDigest digest;
  private final CompletableFuture<byte[]> end = new CompletableFuture<>();
  private @Nullable Subscription subscription;
  private volatile @Nullable IOException failure;
  private long bytes;

  /// @param progress called whenever data arrives
  BytesSubscriber(WritableByteChannel out, Runnable progress) {
    this.out = out;
    this.progress = progress;
    digest = Sha256.newDigest();
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return end;
  }

  @Override
  public void onSubscribe(Subscription given) {
    subscription = given;
    given.request(1);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    Subscription from = Objects.requireNonNull(subscription);
    try {
      for (ByteBuffer buffer : buffers) {
        bytes += buffer.remaining();
        digest.update(buffer.duplicate());
        while (buffer.hasRemaining()) {
          out.write(buffer);
        }
      }
    } catch (IOException e) {
      failure = e;
      end.completeExceptionally(e);
      from.cancel();
      return;
    }
    progress.run();
    from.request(1);
  }

  @Override
  public void onError(Throwable thrown) {
    end.completeExceptionally(thrown);
  }

  @Override
  public void onComplete() {
    end.complete(new byte[0]);
  }

  /// Throws the write failure, if any. Such a failure is local, not the other node's fault.
  void rethrow() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  long bytes() {
    return bytes;
  }

  byte[] sha256() {
    return digest.digest();
  }
}
