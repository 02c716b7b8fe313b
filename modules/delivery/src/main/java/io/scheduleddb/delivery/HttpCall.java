package io.scheduleddb.delivery;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Caller;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.secret.SecretMask;
import io.scheduleddb.delivery.connection.OriginConnection;
import io.scheduleddb.delivery.response.PartialResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One call, which runs on its own virtual thread until it has reported its result. A timeout or
/// cancellation records the reason and interrupts that thread, which ends any wait: lookup,
/// connect, handshake, write or read.
final class HttpCall implements Runnable {
  private enum State {
    RUNNING,
    TIMED_OUT,
    CANCELLED,
    ENDED
  }

  private final Delivery delivery;
  private final Caller caller;
  private final CallContext context;
  private final PartialResponse response;
  private final CountDownLatch reported = new CountDownLatch(1);
  private State state = State.RUNNING;
  private @Nullable Thread thread;

  private String receiver = "receiver";
  private AccessTokenCache.@Nullable Token token;
  private boolean withheld;
  private boolean responded;

  HttpCall(Delivery delivery, Caller caller, CallContext context) {
    this.delivery = delivery;
    this.caller = caller;
    this.context = context;
    this.response =
        new PartialResponse(context.options().excerptBytes(), context.options().drainLimitBytes());
  }

  @Override
  public void run() {
    Instant startedAt = context.options().clock().instant();
    long startNanos = System.nanoTime();
    CallFailure failure = isBegun() ? failure(startedAt) : CallFailure.cancelled(receiver);
    Instant endedAt = startedAt.plusNanos(System.nanoTime() - startNanos);
    try {
      if (withheld) {
        caller.withheld();
      } else {
        caller.ended(result(startedAt, endedAt, failure));
      }
    } finally {
      reported.countDown();
    }
  }

  /// Aborts the call unless it has already ended. Thread-safe.
  void cancel() {
    abort(State.CANCELLED);
  }

  /// Waits up to `nanos` for the call to report its result, and returns whether it did.
  boolean awaitReport(long nanos) throws InterruptedException {
    return reported.await(nanos, TimeUnit.NANOSECONDS);
  }

  private @Nullable CallFailure failure(Instant startedAt) {
    Duration timeout = delivery.target().timeout();
    Future<?> deadline = context.after(timeout, () -> abort(State.TIMED_OUT));
    Throwable thrown = null;
    try {
      exchange(startedAt);
    } catch (IOException | InterruptedException | RuntimeException e) {
      thrown = e;
    } finally {
      deadline.cancel(false);
    }
    State was = end();
    int status = response.status();
    if (token != null) {
      token.responded(status);
    }
    if (thrown == null || isDecided(was)) {
      return status / 100 == 2 ? null : CallFailure.status(receiver, status);
    }
    return switch (was) {
      case TIMED_OUT -> CallFailure.timeout(receiver, timeout.toMillis(), status);
      case CANCELLED -> CallFailure.cancelled(receiver);
      case RUNNING, ENDED -> CallFailure.of(thrown, receiver, responded);
    };
  }

  /// Returns whether the HTTP status determines the result even though the response is incomplete.
  /// If the response doesn't finish in time, the call counts as a timeout instead. The exception is
  /// a response that declares no length, because its end can't be detected.
  private boolean isDecided(State was) {
    return response.status() > 0 && (was != State.TIMED_OUT || response.isEndless());
  }

  private void exchange(Instant startedAt) throws IOException, InterruptedException {
    OutgoingRequest request =
        OutgoingRequest.of(
            authorized(),
            startedAt,
            context.userAgent(),
            context.options().signing(),
            context.options().network().proxies());
    receiver = request.origin().toString();
    OriginConnection connection = context.connect(request.origin());
    boolean reusable = false;
    try {
      withheld = !caller.mayStart();
      if (withheld) {
        reusable = true;
      } else {
        reusable = exchange(request, connection);
      }
    } finally {
      responded = connection.reader().hasResponse();
      if (reusable) {
        context.recycle(connection);
      } else {
        connection.close();
      }
    }
  }

  /// Returns the delivery with its OAuth access token, if it needs one.
  private Delivery authorized() throws InterruptedException {
    OAuthClient client = delivery.target().proof().oauth();
    if (client == null) {
      return delivery;
    }
    TokenRequest request = new TokenRequest(client, context);
    receiver = request.endpoint();
    token = context.accessTokens().token(delivery.job().namespace(), client, request::send);
    Header header = new Header("Authorization", "Bearer " + token.value());
    return delivery.with(delivery.target().with(header), delivery.signing());
  }

  /// Sends the request, reads the response, and returns whether the connection is reusable. The
  /// response is read even if the write fails, because a receiver may reject a large request and
  /// close the connection early.
  private boolean exchange(OutgoingRequest request, OriginConnection connection)
      throws IOException {
    IOException broken = null;
    try {
      connection.send(request.bytes());
    } catch (IOException e) {
      broken = e;
    }
    try {
      return response.receive(request.method(), connection.reader()) && broken == null;
    } catch (IOException e) {
      throw broken == null ? e : broken;
    }
  }

  private Attempt.Result result(Instant startedAt, Instant endedAt, @Nullable CallFailure failure) {
    return new Attempt.Result(
        startedAt,
        endedAt,
        response.status(),
        withoutToken(response.excerpt()),
        failure == null ? null : failure.type(),
        failure == null ? null : withoutToken(failure.message()),
        response.retryAfter(endedAt));
  }

  /// Masks the access token in `text`. This must happen here, because only the node that makes the
  /// call knows the token.
  private @Nullable String withoutToken(@Nullable String text) {
    return text == null || token == null ? text : SecretMask.hide(text, List.of(token.value()));
  }

  private synchronized boolean isBegun() {
    thread = Thread.currentThread();
    return state == State.RUNNING;
  }

  private synchronized void abort(State why) {
    if (state == State.RUNNING) {
      state = why;
      if (thread != null) {
        thread.interrupt();
      }
    }
  }

  /// Marks the call as ended, so that it can no longer be aborted. Clears the interrupt flag, so
  /// that reporting the result is not interrupted.
  private synchronized State end() {
    State was = state;
    state = State.ENDED;
    Thread.interrupted();
    return was;
  }
}
