package io.scheduleddb.system.effects;

import static io.scheduleddb.system.effects.Jsons.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Responds to a program's calls and notifications, and notes each with the test clock's time.
final class ScriptedReceiver implements AutoCloseable {
  /// Retries to paths with this prefix aren't noted, because their times are random.
  private static final String JITTERED = "/jittered";

  private final TestNodeProcess node;
  private final HttpServer server;
  private final Map<String, List<String>> responsesByPath = new ConcurrentHashMap<>();
  private final Queue<JsonObject> calls = new ConcurrentLinkedQueue<>();
  private volatile String lease = "";

  ScriptedReceiver(TestNodeProcess node) throws IOException {
    this.node = node;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 128);
    server.createContext("/", this::receive);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void respond(Step.Respond step) {
    responsesByPath.put(step.path(), step.responses());
  }

  /// Returns the lease token of the last call that had one.
  String lease() {
    return lease;
  }

  /// Returns the calls since the last invocation.
  List<JsonObject> takeCalls() {
    List<JsonObject> taken = new ArrayList<>();
    for (JsonObject call = calls.poll(); call != null; call = calls.poll()) {
      taken.add(call);
    }
    return taken;
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      int attempt = Integer.parseInt(exchange.getRequestHeaders().getFirst("Scheduled-Attempt"));
      JsonObject call = describe(exchange);
      if (attempt == 1 || !path.startsWith(JITTERED)) {
        calls.add(call);
      }
      lease = Normalizer.leaseIn(call.toString()).orElse(lease);
      List<String> responses = responsesByPath.getOrDefault(path, List.of("200"));
      String[] response = responses.get(Math.min(attempt, responses.size()) - 1).split(":");
      if (response.length > 1) {
        exchange.getResponseHeaders().set("Retry-After", response[1]);
      }
      exchange.sendResponseHeaders(Integer.parseInt(response[0]), -1);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private JsonObject describe(HttpExchange exchange) throws IOException, InterruptedException {
    JsonObjectBuilder headers = JSON.createObjectBuilder();
    exchange
        .getRequestHeaders()
        .forEach((name, values) -> headers.add(name.toLowerCase(Locale.ROOT), values.getFirst()));
    return JSON.createObjectBuilder()
        .add("at", Jsons.parse(node.require("GET", "/test/clock", "")).asJsonObject().get("now"))
        .add("method", exchange.getRequestMethod())
        .add("path", exchange.getRequestURI().toString())
        .add("headers", headers)
        .add("body", Jsons.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8)))
        .build();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
