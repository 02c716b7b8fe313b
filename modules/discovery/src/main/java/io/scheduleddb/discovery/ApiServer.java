package io.scheduleddb.discovery;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A client of the Kubernetes API server that uses this pod's service account. Thread-safe.
///
/// The token and the CA certificate are reread for each request, because Kubernetes rotates them.
/// Certificate verification cannot be turned off.
final class ApiServer implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /// The timeout for a complete response, or for the response headers of a watch.
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

  /// How long the server keeps a watch open. This also bounds how long a dead connection goes
  /// undetected.
  static final Duration WATCH_DURATION = Duration.ofSeconds(60);

  private static final Duration WATCH_TIMEOUT = WATCH_DURATION.plusSeconds(10);

  /// The maximum size of one response, or of all events of one watch. It is enough for thousands of
  /// endpoints.
  private static final long MAX_BYTES = 16 << 20;

  private static final int OK = 200;

  /// Lifts Parsson's limit of 15 million characters, because [#MAX_BYTES] already applies.
  private static final JsonReaderFactory READERS =
      Json.createReaderFactory(Map.of("org.eclipse.parsson.maxParsingLimit", Integer.MAX_VALUE));

  /// Handles the events of a watch.
  interface Events {
    void accept(JsonObject event) throws IOException;
  }

  private final Pod pod;
  private final String base;
  private final TrustedClient trusted = new TrustedClient(CONNECT_TIMEOUT);

  ApiServer(Pod pod, String base) {
    this.pod = pod;
    this.base = base;
  }

  /// Fetches the object at `path`.
  ///
  /// @throws ApiServerException if the status is not 200
  JsonObject get(String path) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = send(path, BodyHandlers.ofByteArray());
    String body = new String(response.body(), StandardCharsets.UTF_8);
    if (response.statusCode() != OK) {
      throw ApiServerException.of(response.statusCode(), body);
    }
    return object(body);
  }

  /// Passes the events of a watch to `events` on this thread, until the server ends the watch.
  ///
  /// @param opened called once, when the server accepts the watch
  /// @throws ApiServerException if the server rejects the watch
  /// @throws IOException if the connection fails
  void watch(String path, Runnable opened, Events events) throws IOException, InterruptedException {
    HttpResponse<InputStream> response = send(path, BodyHandlers.ofInputStream());
    Executor later =
        CompletableFuture.delayedExecutor(
            WATCH_TIMEOUT.toSeconds(), TimeUnit.SECONDS, Thread::startVirtualThread);
    CompletableFuture<Void> limit = CompletableFuture.runAsync(() -> close(response.body()), later);
    try (InputStream body = response.body();
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
      if (response.statusCode() != OK) {
        throw ApiServerException.of(response.statusCode(), lines.readLine());
      }
      opened.run();
      String line;
      while ((line = lines.readLine()) != null) {
        events.accept(object(line));
      }
    } finally {
      limit.cancel(false);
    }
  }

  private <T> HttpResponse<T> send(String path, BodyHandler<T> body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + path))
            .header("Authorization", "Bearer " + pod.token())
            .header("Accept", "application/json")
            .build();
    HttpClient client = trusted.with(pod.caCertificates());
    CompletableFuture<HttpResponse<T>> response =
        client.sendAsync(request, BodyHandlers.limiting(body, MAX_BYTES));
    try {
      return response.get(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new IOException("no response within " + RESPONSE_TIMEOUT.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      throw new IOException(String.valueOf(cause.getMessage()), cause);
    } finally {
      response.cancel(true);
    }
  }

  static JsonObject object(String text) throws IOException {
    try (JsonReader reader = READERS.createReader(new StringReader(text))) {
      return reader.readObject();
    } catch (JsonException e) {
      throw new IOException("expected a JSON object: " + e.getMessage(), e);
    }
  }

  private static void close(InputStream body) {
    try {
      body.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Aborts requests in flight.
  @Override
  public void close() {
    trusted.close();
  }
}
