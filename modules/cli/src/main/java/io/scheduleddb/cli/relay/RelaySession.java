package io.scheduleddb.cli.relay;

import io.scheduleddb.cli.invocation.Action;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.UnaryOperator;

/// The outbox that one of the relay's commands works with.
record RelaySession(DatabaseUrl database, ScheduledDbClient client, Outbox outbox) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final String UNDEFINED_TABLE = "42P01";

  @FunctionalInterface
  interface Work {
    int run(Invocation invocation, RelaySession session) throws SQLException;
  }

  /// Returns an action that opens a session, and explains the database's errors.
  static Action action(Work work) {
    return action(work, UnaryOperator.identity());
  }

  /// Like [#action(Work)], but connects only to the primary.
  static Action actionOnPrimary(Work work) {
    return action(work, DatabaseUrl::toPrimary);
  }

  private static Action action(Work work, UnaryOperator<DatabaseUrl> choice) {
    return invocation -> {
      System.getProperties()
          .putIfAbsent(
              "java.util.logging.SimpleFormatter.format", "%1$tFT%1$tT%1$tz %4$s %5$s%6$s%n");
      DatabaseUrl database = choice.apply(DatabaseUrl.of(invocation.terminal()));
      ScheduledDbClient client = invocation.settings().client(invocation.options("--failover"));
      try (Outbox outbox =
          Outbox.builder(client, new SingleConnectionPool(database))
              .pollInterval(POLL_INTERVAL)
              .build()) {
        return work.run(invocation, new RelaySession(database, client, outbox));
      } catch (SQLException e) {
        String reason =
            UNDEFINED_TABLE.equals(e.getSQLState())
                ? "no table scheduled_db_outbox is on the search path; apply the output of"
                    + " scheduled-db relay schema, or add ?schema=NAME to the URL"
                : e.getMessage() + (e.getCause() == null ? "" : " (" + e.getCause() + ")");
        throw new CliException(
            isMisconfiguration(e) ? CliException.REFUSED : CliException.UNAVAILABLE,
            "database " + database + ": " + reason);
      }
    };
  }

  /// Returns whether the SQLSTATE blames a parameter, the credentials, a name or the privileges.
  static boolean isMisconfiguration(SQLException e) {
    return String.valueOf(e.getSQLState()).matches("08004|(22|28|3D|42)...");
  }
}
