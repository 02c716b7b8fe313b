package io.scheduleddb.junit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.client.WebhookCall;
import io.scheduleddb.client.WebhookException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;

/**
 * An HTTP server that receives and records the calls of jobs. It responds with 200 unless the test
 * configures another response.
 */
public final class CallReceiver {
  private static final int BAD_REQUEST = 400;
  private static final int MAX_CALLS_SHOWN = 20;

  private final String host;
  private final HttpServer server;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(
          Thread.ofVirtual().name("scheduled-db-receiver").factory());
  private final Map<String, Function<WebhookCall, ReceiverAnswer>> handlers =
      new ConcurrentHashMap<>();
  private final List<ReceivedCall> calls = new ArrayList<>();

  CallReceiver() {
    this(null);
  }

  /** Listens on loopback if {@code host} is null, or else on all interfaces. */
  CallReceiver(@Nullable String host) {
    this.host = host == null ? "127.0.0.1" : host;
    InetSocketAddress address =
        host == null
            ? new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)
            : new InetSocketAddress(0);
    try {
      server = HttpServer.create(address, 0);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a port for the receiver", e);
    }
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    // The server's threads inherit the daemon status, so an open receiver can't keep the JVM alive.
    CompletableFuture.runAsync(server::start, threads).join();
  }

  /**
   * Returns the URL of a path on this receiver, for use as a job's {@code webhookUrl}.
   *
   * @throws IllegalArgumentException if the path does not start with a slash
   */
  public String url(String path) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("path \"" + path + "\" must start with /");
    }
    return "http://" + host + ":" + server.getAddress().getPort() + path;
  }

  /**
   * Responds to successive calls to a path with these statuses, and then keeps repeating the last.
   * For example, {@code answer("/report", 503, 503, 200)} fails twice.
   */
  public void answer(String path, int... statuses) {
    if (statuses.length == 0) {
      throw new IllegalArgumentException("at least one status is required");
    }
    int[] all = statuses.clone();
    AtomicInteger next = new AtomicInteger();
    answer(path, call -> ReceiverAnswer.of(all[Math.min(next.getAndIncrement(), all.length - 1)]));
  }

  /**
   * Responds to calls to a path with the result of a function. The function runs while the call is
   * in flight, and may send requests to the node, for example to create another job. If it throws,
   * the response has status 500.
   */
  public void answer(String path, Function<WebhookCall, ReceiverAnswer> answer) {
    handlers.put(path, answer);
  }

  /** Returns all calls, in the order of their responses. */
  public List<ReceivedCall> calls() {
    synchronized (calls) {
      return List.copyOf(calls);
    }
  }

  /** Returns the calls to a path, ignoring query strings. */
  public List<ReceivedCall> calls(String path) {
    return calls().stream().filter(call -> path(call.path()).equals(path)).toList();
  }

  /**
   * Asserts the number of calls to a path. The failure message lists the calls that were received.
   *
   * @return the calls to that path
   */
  public List<ReceivedCall> assertCalls(String path, int expected) {
    List<ReceivedCall> found = calls(path);
    Assertions.assertEquals(
        expected,
        found.size(),
        () -> "calls to " + path + describe(found.isEmpty() ? calls() : found));
    return found;
  }

  private static String describe(List<ReceivedCall> calls) {
    if (calls.isEmpty()) {
      return " (there were none to any other path)";
    }
    String more =
        calls.size() > MAX_CALLS_SHOWN
            ? "\n  and %d more".formatted(calls.size() - MAX_CALLS_SHOWN)
            : "";
    return calls.stream()
        .limit(MAX_CALLS_SHOWN)
        .map(call -> "\n  " + call)
        .collect(Collectors.joining("", ":", more));
  }

  private static String path(String target) {
    int query = target.indexOf('?');
    return query < 0 ? target : target.substring(0, query);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String target = exchange.getRequestURI().toString();
      Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      headers.putAll(exchange.getRequestHeaders());
      WebhookCall webhook;
      try {
        webhook = WebhookCall.read(body, headers);
      } catch (WebhookException e) {
        send(exchange, ReceiverAnswer.of(BAD_REQUEST).body(e.getMessage() + "\n"));
        return;
      }
      ReceiverAnswer answer = answer(target, webhook);
      synchronized (calls) {
        calls.add(
            new ReceivedCall(
                exchange.getRequestMethod(),
                target,
                headers,
                new String(body, StandardCharsets.UTF_8),
                answer.status(),
                webhook));
      }
      send(exchange, answer);
    }
  }

  /** Runs the configured function, and turns its failure into status 500. */
  private ReceiverAnswer answer(String target, WebhookCall webhook) {
    try {
      return handlers.getOrDefault(path(target), call -> ReceiverAnswer.of(200)).apply(webhook);
    } catch (RuntimeException | AssertionError e) {
      return ReceiverAnswer.of(500).body(e.toString());
    }
  }

  private static void send(HttpExchange exchange, ReceiverAnswer answer) throws IOException {
    answer.headers().forEach(exchange.getResponseHeaders()::set);
    byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
    if (body.length > 0) {
      exchange.getResponseBody().write(body);
    }
  }

  /** Clears the recorded calls and the configured responses. */
  void reset() {
    handlers.clear();
    synchronized (calls) {
      calls.clear();
    }
  }

  void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
