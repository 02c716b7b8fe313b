package io.scheduleddb.sdk.contract;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// A reverse proxy that responds with 504 after 15 seconds. It can cut its client off, and it holds
/// the requests for `/jobs/stall`.
final class TimeoutProxy implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(15);

  final List<String> timedOut = new CopyOnWriteArrayList<>();
  final CountDownLatch endOfStall = new CountDownLatch(1);
  final AtomicInteger releases = new AtomicInteger();
  volatile boolean isCutOff;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;
  private final String node;

  TimeoutProxy(String node) throws IOException {
    this.node = node;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestURI().getPath().equals("/jobs/stall")) {
        endOfStall.await();
        exchange.sendResponseHeaders(404, -1);
      } else if (!isCutOff) {
        forward(exchange);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void forward(HttpExchange exchange) throws IOException, InterruptedException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    releases.addAndGet(body.contains("\"action\":\"release\"") ? 1 : 0);
    var request =
        HttpRequest.newBuilder(URI.create(node + exchange.getRequestURI()))
            .timeout(TIMEOUT)
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofString(body));
    for (String name : List.of("Content-Type", "Idempotency-Key")) {
      exchange
          .getRequestHeaders()
          .getOrDefault(name, List.of())
          .forEach(value -> request.header(name, value));
    }
    try {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
      exchange
          .getResponseHeaders()
          .put("Content-Type", response.headers().allValues("Content-Type"));
      exchange.sendResponseHeaders(response.statusCode(), response.body().length);
      exchange.getResponseBody().write(response.body());
    } catch (HttpTimeoutException e) {
      timedOut.add(exchange.getRequestURI().toString());
      exchange.sendResponseHeaders(504, -1);
    }
  }

  @Override
  public void close() {
    endOfStall.countDown();
    server.stop(0);
    http.shutdownNow();
  }
}
