package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.AsyncJobs;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Creates and runs each kind of job on a [SoakNode]. Every job has a payload of 100 bytes. Each
/// method returns once its jobs have had an attempt.
final class SoakJobs implements AutoCloseable {
  static final String QUEUE = "mail";
  static final String OUTPUT = "r".repeat(1_500);
  static final int ATTEMPTS = 14;

  /// The number of attempts that have succeeded.
  final AtomicLong successes = new AtomicLong();

  /// Whether one attempt in 100 fails.
  volatile boolean isFlaky;

  private final SoakNode node;
  private final HttpServer receiver;
  private final AtomicLong attempts = new AtomicLong();
  private final AtomicLong calls = new AtomicLong();

  SoakJobs(SoakNode node) throws IOException {
    this.node = node;
    System.setProperty("sun.net.httpserver.nodelay", "true");
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(succeeds() ? 200 : 500, OUTPUT.length());
            exchange.getResponseBody().write(OUTPUT.getBytes(StandardCharsets.UTF_8));
          } finally {
            calls.incrementAndGet();
          }
        });
    receiver.start();
  }

  private boolean succeeds() {
    boolean succeeds = !isFlaky || attempts.incrementAndGet() % 100 > 0;
    successes.addAndGet(succeeds ? 1 : 0);
    return succeeds;
  }

  static NewJob job() {
    return NewJob.now().queue(QUEUE).handler("send").payload("p".repeat(100));
  }

  /// Creates jobs, half with `enqueue` and half with `create`.
  void create(int count, Supplier<NewJob> job) {
    send(count, (jobs, i) -> i % 2 == 0 ? jobs.enqueue(job.get()) : jobs.create(job.get()));
  }

  private void send(int count, BiFunction<AsyncJobs, Integer, CompletableFuture<?>> request) {
    IntStream.range(0, count)
        .mapToObj(i -> request.apply(node.client.jobs().async(), i))
        .toList()
        .forEach(CompletableFuture::join);
  }

  void callWebhooks(int count) {
    long expected = calls.get() + count;
    String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/";
    create(count, () -> NewJob.now().queue(QUEUE).webhookUrl(url).payload("p".repeat(100)));
    Await.LONG.until("the calls", () -> calls.get() >= expected);
  }

  /// Runs parents, each of which creates `children` in one request, and waits for them.
  void fanOut(int parents, int children) {
    create(parents, () -> job().handler("split"));
    List<Map<String, Object>> jobs =
        IntStream.range(0, children)
            .mapToObj(i ->
                Map.<String, Object>of(
                    "key", "k" + i, "queue", QUEUE, "handler", "send", "payload", "p".repeat(100)))
            .toList();
    work(
        "split",
        parents,
        lease -> {
          node.client.send(
              ApiRequest.post("/leases/" + token(lease) + "/children")
                  .field("name", "parts")
                  .field("jobs", jobs));
          return Map.of("action", "suspend", "children", "parts");
        });
    complete(parents * children, OUTPUT);
    work("split", parents, _ -> Map.of("action", "complete", "result", OUTPUT));
  }

  /// Puts this many jobs to sleep.
  void sleep(int count) {
    work("send", count, _ -> Map.of("action", "suspend", "name", "trial", "delay", "3d"));
  }

  /// Completes this many jobs, with the result unless it is empty.
  void complete(int count, String result) {
    AtomicLong left = new AtomicLong(count);
    while (left.get() > 0) {
      work(
          "send",
          1,
          _ -> {
            if (!succeeds()) {
              return Map.of(
                  "action",
                  "fail",
                  "error",
                  "Connection refused",
                  "stack_trace",
                  trace(0, 1_500),
                  "retry_after",
                  "1ms");
            }
            left.decrementAndGet();
            return result.isEmpty()
                ? Map.of("action", "complete")
                : Map.of("action", "complete", "result", result);
          });
    }
  }

  /// Runs jobs that fail all their attempts with a stack trace of 8 KB.
  void fail(int count, boolean tracesDiffer) {
    create(
        count, () -> job().set("retry", Map.of("max_attempts", ATTEMPTS, "initial_backoff", "0s")));
    work(
        "send",
        count * ATTEMPTS,
        lease -> {
          String trace = trace(tracesDiffer ? lease.integer("attempt").orElseThrow() : 0, 8_000);
          return Map.of("action", "fail", "error", "Connection refused", "stack_trace", trace);
        });
  }

  private static String trace(long variant, int bytes) {
    return ("\tat com.example.Layer" + variant + ".invoke(Layer.java:1)\n")
        .repeat(bytes / 40)
        .substring(0, bytes);
  }

  /// Reports on at least `count` leases.
  private void work(String handler, int count, Function<JsonObject, Map<String, Object>> handle) {
    for (int left = count; left > 0; ) {
      ApiRequest poll =
          ApiRequest.post("/queues/" + QUEUE + "/leases")
              .field("handlers", List.of(handler))
              .field("max", 100)
              .field("wait", "5s")
              .field("resumable", true);
      List<Map<String, Object>> reports = new ArrayList<>();
      for (JsonObject lease : node.client.send(poll).json().objects("leases")) {
        reports.add(new HashMap<>(handle.apply(lease)));
        reports.getLast().put("token", token(lease));
      }
      if (!reports.isEmpty()) {
        node.client
            .send(ApiRequest.post("/leases/batch").field("reports", reports))
            .json()
            .objects("results")
            .forEach(result ->
                assertEquals(200, result.integer("status").orElseThrow(), result::toString));
      }
      left -= reports.size();
    }
  }

  private static String token(JsonObject lease) {
    return lease.string("token").orElseThrow();
  }

  @Override
  public void close() {
    receiver.stop(0);
  }
}
