package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpCall;
import io.scheduleddb.client.http.HttpResult;
import io.scheduleddb.client.http.NodeClient;
import io.scheduleddb.client.http.OpenTelemetrySpans;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends requests and converts their results to values or exceptions. */
final class Requests {
  private static final int NOT_FOUND = 404;

  /** The factor by which the time limit is extended for batches and bulk actions. */
  private static final int BULK_TIME_FACTOR = 12;

  private final NodeClient nodes;
  private final Duration timeLimit;
  private final PayloadCodec codec;
  private final ServerWarnings warnings;
  private final Supplier<@Nullable String> tracer;

  Requests(
      NodeClient nodes, Duration timeLimit, PayloadCodec codec, Supplier<@Nullable String> tracer) {
    this(nodes, timeLimit, codec, tracer, new ServerWarnings());
  }

  private Requests(
      NodeClient nodes,
      Duration timeLimit,
      PayloadCodec codec,
      Supplier<@Nullable String> tracer,
      ServerWarnings warnings) {
    this.tracer = tracer;
    this.warnings = warnings;
    this.nodes = nodes;
    this.timeLimit = timeLimit;
    this.codec = codec;
  }

  Duration timeLimit() {
    return timeLimit;
  }

  Duration longTimeLimit() {
    return timeLimit.multipliedBy(BULK_TIME_FACTOR);
  }

  List<URI> nodes() {
    return nodes.nodes();
  }

  ServerWarnings warnings() {
    return warnings;
  }

  PayloadCodec codec() {
    return codec;
  }

  Optional<String> currentTraceparent() {
    String own = tracer.get();
    return Optional.ofNullable(
        OpenTelemetrySpans.isTraceparent(own) ? own : OpenTelemetrySpans.current());
  }

  /** Returns the request's span, or else this thread's, or else an empty string. */
  String traceparentOf(ApiRequest request) {
    String given = request.traceparent();
    return given != null ? given : currentTraceparent().orElse("");
  }

  /**
   * Returns a sender with its own limit on requests in flight, so that long polls and the
   * application's requests don't wait for each other.
   */
  Requests independent() {
    return new Requests(nodes.independent(), timeLimit, codec, tracer, warnings);
  }

  boolean knowsLeader() {
    return nodes.knowsLeader();
  }

  <T> CompletableFuture<T> send(ApiRequest request, Function<ApiResponse, T> reader) {
    return send(request, timeLimit, reader);
  }

  /** Sends a request with the extended time limit. */
  <T> CompletableFuture<T> sendLong(ApiRequest request, Function<ApiResponse, T> reader) {
    return send(request, longTimeLimit(), reader);
  }

  private <T> CompletableFuture<T> send(
      ApiRequest request, Duration standard, Function<ApiResponse, T> reader) {
    CompletableFuture<HttpResult> exchange =
        exchange(request, standard, request.isBatch() ? BatchResult::isOpen : received -> false);
    return map(exchange, result -> reader.apply(response(request, result)));
  }

  /**
   * Converts a future's value. Unlike {@code thenApply}, it passes cancellation on and doesn't wrap
   * failures.
   */
  // The futures that the callbacks return can be ignored, because the callbacks cannot fail.
  @SuppressWarnings("FutureReturnValueIgnored")
  static <S, T> CompletableFuture<T> map(CompletableFuture<S> source, Function<S, T> converter) {
    CompletableFuture<T> value = new CompletableFuture<>();
    source.whenComplete((result, thrown) -> {
      try {
        if (thrown != null) {
          value.completeExceptionally(thrown);
        } else {
          value.complete(converter.apply(result));
        }
      } catch (RuntimeException e) {
        value.completeExceptionally(e);
      }
    });
    value.whenComplete((done, thrown) -> {
      if (value.isCancelled()) {
        source.cancel(true);
      }
    });
    return value;
  }

  /** Sends a request and returns the result without interpreting it. */
  CompletableFuture<HttpResult> exchange(ApiRequest request) {
    return exchange(request, timeLimit, received -> false);
  }

  private CompletableFuture<HttpResult> exchange(
      ApiRequest request, Duration standard, Predicate<HttpResult.Response> isOpen) {
    Map<String, String> headers = request.headers();
    String traceparent = traceparentOf(request);
    if (!traceparent.isEmpty()
        && headers.keySet().stream().noneMatch("traceparent"::equalsIgnoreCase)) {
      headers.put("traceparent", traceparent);
    }
    return nodes.send(
        new HttpCall(
            request.method(),
            request.target(),
            headers,
            request.content(),
            request.isRepeatable(),
            request.detectsSilence(),
            request.maxWait(),
            request.prefersLeader(),
            /* isStreamed= */ false,
            request.timeLimitOr(standard),
            isOpen));
  }

  private ApiResponse response(ApiRequest request, HttpResult result) {
    if (result instanceof HttpResult.Silence silence) {
      throw NoAnswerException.of(request, silence);
    }
    HttpResult.Response received = (HttpResult.Response) result;
    boolean isMissing = received.status() == NOT_FOUND && request.isMaybeMissing();
    if (received.status() / 100 != 2 && !isMissing) {
      throw ApiException.refused(received);
    }
    warnings.log(received.headers());
    return new ApiResponse(received);
  }

  <T> CompletableFuture<Page<T>> page(
      ApiRequest request, @Nullable String cursor, String list, Function<JsonObject, T> item) {
    if (cursor != null) {
      request.parameter("cursor", cursor);
    }
    return send(request, Page.of(list, item));
  }

  /**
   * Sends a delete and returns whether the resource existed. If an earlier attempt got no response,
   * a 404 also counts as "existed", because that attempt may have deleted it.
   */
  CompletableFuture<Boolean> delete(ApiRequest request) {
    return send(
        request.maybeMissing(),
        response -> response.status() != NOT_FOUND || response.followsLostResponse());
  }

  /** Waits for a response, and rethrows a failure in the calling thread. */
  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw NoAnswerException.interrupted(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        // Shows the caller's stack, not that of the HTTP client's thread.
        cause.fillInStackTrace();
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
