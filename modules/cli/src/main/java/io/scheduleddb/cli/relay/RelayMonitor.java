package io.scheduleddb.cli.relay;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.cli.terminal.TimeText;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reports the state of a running relay in its log, and optionally over HTTP. It counts the rows at
/// an interval, so that requests neither wait for the database nor add to its load.
final class RelayMonitor implements AutoCloseable {
  static final System.Logger LOG = System.getLogger("io.scheduleddb.outbox");

  private static final int COUNT_INTERVAL_SECONDS = 5;
  private static final Duration REMINDER_INTERVAL = Duration.ofMinutes(1);

  private final Outbox outbox;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private @Nullable HttpServer server;

  /// Null while the table can't be read.
  private volatile @Nullable OutboxStatus status;

  RelayMonitor(Outbox outbox) {
    this.outbox = outbox;
  }

  void start() {
    long seconds = REMINDER_INTERVAL.toSeconds();
    var _ = timer.scheduleWithFixedDelay(this::count, 0, COUNT_INTERVAL_SECONDS, TimeUnit.SECONDS);
    var _ = timer.scheduleWithFixedDelay(this::remind, seconds, seconds, TimeUnit.SECONDS);
  }

  void listen(InetSocketAddress address) throws IOException {
    server = HttpServer.create(address, 0, "/", this::handle);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  private void count() {
    try {
      status = outbox.status();
    } catch (SQLException | RuntimeException reportedByTheOutbox) {
      status = null;
    }
  }

  /// The outbox logs only the beginning of a failure, whose cause can change.
  private void remind() {
    OutboxStatus rows = status;
    String backlog =
        rows == null
            ? ""
            : " (pending rows: %d; oldest: %s)"
                .formatted(rows.pending(), TimeText.span(rows.oldestPending()));
    outbox
        .failure()
        .ifPresent(e -> LOG.log(Level.ERROR, "Sending the outbox fails" + backlog + ": " + e));
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      OutboxStatus rows = status;
      boolean isWorking = rows != null && outbox.failure().isEmpty();
      switch (exchange.getRequestURI().getPath()) {
        case "/health/live" -> respond(exchange, 200, "UP\n");
        case "/health", "/health/ready" ->
            respond(exchange, isWorking ? 200 : 503, isWorking ? "UP\n" : "DOWN; see the log\n");
        case "/metrics" -> respond(exchange, 200, metrics(isWorking, rows));
        default -> respond(exchange, 404, "expected /health/live, /health/ready or /metrics\n");
      }
    }
  }

  private static String metrics(boolean isWorking, @Nullable OutboxStatus rows) {
    String working =
        gauge("working", "1 if the latest attempt to send succeeded", isWorking ? 1 : 0);
    return rows == null
        ? working
        : working
            + gauge("pending_rows", "Rows that wait to be sent", rows.pending())
            + gauge("rejected_rows", "Rows that the cluster has rejected", rows.rejected())
            + gauge(
                "oldest_pending_seconds",
                "Age of the oldest pending row",
                rows.oldestPending().toSeconds());
  }

  private static String gauge(String name, String help, long value) {
    return "# HELP %1$s %2$s\n# TYPE %1$s gauge\n%1$s %3$d\n"
        .formatted("scheduled_db_relay_" + name, help, value);
  }

  private static void respond(HttpExchange exchange, int code, String text) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(code, -1);
    } else {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(code, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    if (server != null) {
      server.stop(0);
    }
  }
}
