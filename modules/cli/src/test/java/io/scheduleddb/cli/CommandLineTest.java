package io.scheduleddb.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.cli.terminal.Screen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Runs commands against a server with scripted responses.
abstract class CommandLineTest {
  final ByteArrayOutputStream out = new ByteArrayOutputStream();
  final ByteArrayOutputStream err = new ByteArrayOutputStream();

  /// The response to each request. The status is 200 unless the text starts with another.
  final Map<String, String> responses = new HashMap<>();

  /// Overrides the response to the first execution of a request.
  final Map<String, String> first = new HashMap<>();

  /// The `Warning` headers of every response.
  final List<String> warnings = new ArrayList<>();

  final List<String> requests = new ArrayList<>();
  final Map<String, String> environment = new HashMap<>();
  final List<String> keys = new ArrayList<>();
  final AtomicInteger busy = new AtomicInteger();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    environment.put("SCHEDULED_DB_URL", "127.0.0.1:" + server.getAddress().getPort());
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    requests.add(request + (body.isEmpty() ? "" : " " + body));
    keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
    if (busy.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
      exchange.sendResponseHeaders(503, 0);
      exchange.close();
      return;
    }
    String response = first.containsKey(request) ? first.remove(request) : responses.get(request);
    String scripted = response == null ? "404 {\"detail\":\"there is no such thing\"}" : response;
    boolean plain = scripted.startsWith("{");
    byte[] bytes = (plain ? scripted : scripted.substring(4)).getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Retry-After", "0");
    warnings.forEach(warning -> exchange.getResponseHeaders().add("Warning", warning));
    exchange.sendResponseHeaders(
        plain ? 200 : Integer.parseInt(scripted.substring(0, 3)), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  final int run(String... words) {
    return runOnTerminal(0, words);
  }

  /// @param columns the terminal's width, or 0 for pipes
  final int runOnTerminal(int columns, String... words) {
    out.reset();
    err.reset();
    return new CommandLineClient()
        .run(
            List.of(words),
            environment,
            new ByteArrayInputStream("secret\n".getBytes(StandardCharsets.UTF_8)),
            out,
            err,
            Screen.of(columns, err));
  }

  final String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  final String err() {
    return err.toString(StandardCharsets.UTF_8);
  }
}
