package io.scheduleddb.cli.relay;

import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.ListenAddress;
import io.scheduleddb.cli.invocation.StopRequest;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.outbox.OutboxStatus;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// Sends the table's rows, once or until the process is stopped.
final class RelayRun {
  private RelayRun() {}

  static int run(Invocation invocation, RelaySession session) throws SQLException {
    if (!invocation.has("--once")) {
      return untilStopped(invocation, session);
    }
    if (invocation.has("--listen")) {
      throw CliException.usage("--once and --listen cannot be used together");
    }
    return once(invocation, session);
  }

  private static int once(Invocation invocation, RelaySession session) throws SQLException {
    long start = System.nanoTime();
    try {
      session.outbox().flush();
    } catch (RuntimeException e) {
      boolean isRefused = e instanceof ApiException problem && problem.status() < 429;
      throw new CliException(
          isRefused ? CliException.REFUSED : CliException.UNAVAILABLE,
          "the unsent rows stay in the table: " + e.getMessage());
    }
    OutboxStatus status = session.outbox().status();
    if (status.oldestPending().compareTo(Duration.ofNanos(System.nanoTime() - start)) > 0) {
      throw new CliException(
          CliException.UNAVAILABLE,
          "the table has " + CountText.of(status.pending(), "unsent row"));
    }
    if (status.rejected() > 0) {
      throw new CliException(CliException.REFUSED, rejectedRows(status));
    }
    invocation.terminal().say("All committed rows were sent.");
    return 0;
  }

  private static String rejectedRows(OutboxStatus status) {
    return CountText.of(status.rejected(), "rejected row")
        + " in the table; run scheduled-db relay rejected";
  }

  private static int untilStopped(Invocation invocation, RelaySession session) throws SQLException {
    String address = invocation.option("--listen");
    try (StopRequest stop = new StopRequest();
        RelayMonitor monitor = new RelayMonitor(session.outbox())) {
      if (address != null) {
        monitor.listen(ListenAddress.parse(address));
      }
      checkTable(session);
      monitor.start();
      session.outbox().start();
      RelayMonitor.LOG.log(
          Level.INFO,
          "Relaying from %s to the namespace %s at %s"
              .formatted(
                  session.database(),
                  invocation.settings().namespace(),
                  invocation.settings().url()));
      Thread.startVirtualThread(() -> checkCluster(session));
      stop.await();
      return 0;
    } catch (IOException e) {
      throw CliException.usage("--listen " + address + ": " + e.getMessage());
    }
  }

  /// Fails if the settings are wrong, but not if the database is down.
  private static void checkTable(RelaySession session) throws SQLException {
    try {
      OutboxStatus status = session.outbox().status();
      if (status.rejected() > 0) {
        RelayMonitor.LOG.log(Level.WARNING, rejectedRows(status));
      }
    } catch (SQLException e) {
      if (RelaySession.isMisconfiguration(e)) {
        throw e;
      }
    }
  }

  /// Makes a request without an effect, so that a wrong URL or key shows before the first row.
  private static void checkCluster(RelaySession session) {
    try {
      session
          .client()
          .send(ApiRequest.post("/jobs/confirm").field("idempotency_keys", List.of()).repeatable());
    } catch (RuntimeException e) {
      RelayMonitor.LOG.log(Level.WARNING, "The relay can't send jobs yet: " + e.getMessage());
    }
  }
}
