package io.scheduleddb.testkit.receiver;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/// An OTLP/HTTP trace collector. It rejects messages that the generated protocol classes can't
/// parse. Modules that use it must depend on `opentelemetry-proto`.
public final class Collector implements AutoCloseable {
  private final HttpServer server;
  private final Queue<CollectedSpan> spans = new ConcurrentLinkedQueue<>();
  private final Queue<Map<String, List<String>>> headers = new ConcurrentLinkedQueue<>();
  private volatile int status = 200;

  /// Starts a collector on a free loopback port.
  public Collector() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/v1/traces", this::take);
    server.start();
  }

  /// Returns the value for `OTEL_EXPORTER_OTLP_ENDPOINT`.
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// Sets the response status. With any status other than 200, the collector discards the spans
  /// that it receives.
  public Collector responding(int status) {
    this.status = status;
    return this;
  }

  private void take(HttpExchange exchange) throws IOException {
    try (exchange) {
      headers.add(Map.copyOf(exchange.getRequestHeaders()));
      int response = status;
      if (response == 200) {
        ExportTraceServiceRequest request =
            ExportTraceServiceRequest.parseFrom(exchange.getRequestBody());
        request.getResourceSpansList().forEach(each -> spans.addAll(OtlpSpans.of(each)));
      } else {
        exchange.getRequestBody().readAllBytes();
      }
      exchange.sendResponseHeaders(response, -1);
    }
  }

  /// Returns all spans received so far.
  public List<CollectedSpan> spans() {
    return List.copyOf(spans);
  }

  /// Returns the received spans with this name.
  public List<CollectedSpan> spans(String name) {
    return spans.stream().filter(span -> span.name().equals(name)).toList();
  }

  /// Returns the headers of every request, including rejected ones.
  public List<Map<String, List<String>>> headers() {
    return List.copyOf(headers);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
