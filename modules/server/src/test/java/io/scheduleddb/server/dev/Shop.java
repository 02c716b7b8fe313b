package io.scheduleddb.server.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.cli.CommandLineClient;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.testkit.cluster.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A small application on a test node with default settings: declared jobs, a worker per queue, a
/// service that receives webhooks, and an alerting service.
final class Shop implements AutoCloseable {
  /// `RECEIVER` stands for the URL of both services.
  private static final String DECLARATIONS =
      """
      queues:
        - {name: ops, on_failure: RECEIVER/alarms}
        - {name: billing, on_failure: RECEIVER/alarms}
        - {name: data, on_failure: RECEIVER/alarms}
        - {name: web, on_failure: RECEIVER/alarms}
      jobs:
        - {id: backup, cron_expression: 0 2 * * *, queue: ops, handler: backup}
        - {id: invoices, cron_expression: 0 3 * * *, queue: billing, handler: invoice}
        - {id: payouts, cron_expression: 0 4 * * *, queue: billing, handler: payout, concurrency_key: bank}
        - {id: statements, cron_expression: 0 5 * * *, queue: billing, handler: statements}
        - {id: export, cron_expression: 0 1 * * *, queue: data, handler: export}
        - {id: publish, after: [export], queue: web, webhook_url: RECEIVER/publish}
        - {id: report, cron_expression: 0 9 * * *, queue: web, webhook_url: RECEIVER/report}
        - {id: import, cron_expression: 0-10/5 6 * * *, queue: web, webhook_url: RECEIVER/import, timeout: 10m}
        - {id: reindex, manual: true, queue: web, webhook_url: RECEIVER/reindex}
      """;

  /// The status of the paths that don't respond with 200.
  final Map<String, Integer> statuses = new ConcurrentHashMap<>();

  /// The paths of all requests, in order.
  final List<String> paths = new CopyOnWriteArrayList<>();

  final String url;

  volatile boolean areStatementsReady = true;
  volatile Duration snapshotTime = Duration.ZERO;
  String invoiceHandler = "invoice";

  private final List<String> alarms = new CopyOnWriteArrayList<>();
  private final Map<String, Worker> workers = new HashMap<>();
  private final HttpServer receiver;
  private final DevNode node;
  private final ScheduledDbClient client;
  private final Path file;

  Shop(Path directory) throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::receive);
    receiver.start();
    url = "http://127.0.0.1:" + receiver.getAddress().getPort();
    file = Files.writeString(directory.resolve("jobs.yaml"), DECLARATIONS.replace("RECEIVER", url));
    Path key = Files.writeString(directory.resolve("key"), "1f".repeat(32));
    DevSettings settings =
        DevSettings.read(List.of("--now=2030-03-04T12:00:00Z", "--http-port=0"), directory, key);
    node =
        new DevNode(
            settings,
            directory,
            "test",
            (what, cause) -> {
              throw new AssertionError(what, cause);
            });
    node.callsTake(url + "/import", Duration.ofMinutes(7));
    client = ScheduledDbClient.builder(node.url()).build();
    apply();
    List.of("ops", "billing", "data").forEach(this::deploy);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      paths.add(path);
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      int status = statuses.getOrDefault(path, 200);
      if (path.equals("/alarms") && status == 200) {
        alarms.add(Json.object(body).get("event") + " " + Json.object(body).get("job_id"));
      }
      exchange.sendResponseHeaders(status, -1);
    }
  }

  /// Starts or replaces the worker of a queue. Like a pod of a StatefulSet, it keeps its name.
  void deploy(String queue) {
    stop(queue);
    Worker worker =
        client
            .worker(queue)
            .name(queue + "-0")
            .handle("backup", job -> job.sleep("snapshot", snapshotTime))
            .handle(
                invoiceHandler,
                job ->
                    job.children(
                        "customers",
                        Map.of(
                            "1",
                            NewJob.now().handler("charge"),
                            "2",
                            NewJob.now().handler("charge"))))
            .handle("charge", job -> job.result("charged"))
            .handle("payout", job -> job.result("paid"))
            .handle("export", job -> job.result("exported"))
            .handle("audit", job -> job.waitForEvent("approved", String.class, Duration.ofDays(20)))
            .handle(
                "statements",
                job -> {
                  if (!areStatementsReady) {
                    job.snooze(Duration.ofHours(5));
                  }
                })
            .start();
    workers.put(queue, worker);
    assertTrue(worker.pollNow(Duration.ofMinutes(1)));
  }

  void stop(String queue) {
    Optional.ofNullable(workers.remove(queue)).ifPresent(Worker::close);
  }

  /// Starts a job that holds the key of the payouts until someone approves it.
  void startAudit() {
    client
        .jobs()
        .create(
            NewJob.now()
                .id("audit")
                .queue("billing")
                .handler("audit")
                .concurrencyKey("bank")
                .holdKey(true));
  }

  /// Returns a one-time job that calls the path with its ID.
  NewJob call(String id) {
    return NewJob.now()
        .id(id)
        .queue("web")
        .webhookUrl("http://127.0.0.1:" + receiver.getAddress().getPort() + "/" + id);
  }

  void create(NewJob job) {
    client.jobs().create(job);
  }

  JobStatus status(String id) {
    return client.jobs().get(id).status();
  }

  /// Runs a command of the CLI, and returns its output.
  String cli(String... arguments) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status =
        new CommandLineClient()
            .run(
                List.of(arguments),
                Map.of("SCHEDULED_DB_URL", node.url()),
                InputStream.nullInputStream(),
                output,
                output);
    assertEquals(0, status, () -> output.toString(UTF_8));
    return output.toString(UTF_8);
  }

  void apply() {
    cli("apply", "-f", file.toString());
  }

  void advance(Duration duration) {
    workers.values().forEach(worker -> assertTrue(worker.pollNow(Duration.ofMinutes(1))));
    node.move(new TestClock.Move(null, duration, false, 100_000));
  }

  /// Returns the notifications that have arrived since the last call.
  List<String> takeAlarms() {
    List<String> taken = List.copyOf(alarms);
    alarms.clear();
    return taken;
  }

  @Override
  public void close() {
    workers.values().forEach(Worker::close);
    node.close();
    receiver.stop(0);
  }
}
