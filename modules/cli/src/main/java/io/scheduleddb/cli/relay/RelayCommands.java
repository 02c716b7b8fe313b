package io.scheduleddb.cli.relay;

import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.outbox.RejectedOperation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/// `relay`, and its subcommands that inspect and repair the table.
public final class RelayCommands {
  private static final int MAX_LISTED_ROWS = 10_000;
  private static final Listing REJECTED =
      new Listing(
          "rows",
          "row",
          List.of(
              TableColumn.field("ROW", "row"),
              TableColumn.field("JOB", "job_id"),
              TableColumn.field("OPERATION", "operation"),
              TableColumn.field("PROBLEM", "problem").as(TableColumn.Role.PROSE)));

  @FunctionalInterface
  private interface RowChange {
    boolean apply(Outbox outbox, long row) throws SQLException;
  }

  private RelayCommands() {}

  public static CommandSpec command() {
    return CommandBuilder.below(
        CommandBuilder.named("relay", "Send the jobs in a PostgreSQL outbox table to the cluster.")
            .flag("--once", "send the committed rows and exit")
            .option("--listen", "[HOST]:PORT", "address for health and metrics (default: none)")
            .options("--failover", "URL", "another node of the same cluster; repeatable")
            .examples(
                "export SCHEDULED_DB_OUTBOX_URL=postgresql://user:password@host/database",
                "scheduled-db relay schema | psql \"$SCHEDULED_DB_OUTBOX_URL\"",
                "scheduled-db relay --listen :9464")
            .runsAgainstServer(RelaySession.actionOnPrimary(RelayRun::run)),
        List.of(
            CommandBuilder.named("schema", "Print the SQL that creates the table and functions.")
                .runs(RelayCommands::schema),
            CommandBuilder.named("status", "Count the pending and rejected rows.")
                .printing()
                .runs(RelaySession.action(RelayCommands::status)),
            CommandBuilder.named("rejected", "List the rows that the cluster has rejected.")
                .printing()
                .runs(RelaySession.action(RelayCommands::rejected)),
            change("retry", "Have the relay send rejected rows again.", "pending", Outbox::retry),
            change("discard", "Delete rejected rows.", "discarded", Outbox::discard)));
  }

  private static int schema(Invocation invocation) {
    try (InputStream sql = RelayCommands.class.getResourceAsStream("schema.sql")) {
      Objects.requireNonNull(sql).transferTo(invocation.terminal().out());
      return 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int status(Invocation invocation, RelaySession session) throws SQLException {
    OutboxStatus status = session.outbox().status();
    Terminal terminal = invocation.terminal();
    if (invocation.format().isTable()) {
      String age = " (oldest: " + TimeText.span(status.oldestPending()) + ")";
      terminal.show("Pending:   " + status.pending() + (status.pending() > 0 ? age : ""));
      terminal.show("Rejected:  " + status.rejected());
    } else {
      ResultPrinter.document(
          invocation.format(),
          JsonDocuments.JSON
              .createObjectBuilder()
              .add("pending", status.pending())
              .add("rejected", status.rejected())
              .add("oldest_pending_seconds", status.oldestPending().toSeconds())
              .build(),
          terminal.out());
    }
    return 0;
  }

  private static int rejected(Invocation invocation, RelaySession session) throws SQLException {
    List<RejectedOperation> rows = session.outbox().rejected(MAX_LISTED_ROWS + 1);
    try (ResultPrinter printer = invocation.printer(REJECTED)) {
      for (RejectedOperation row : rows.subList(0, Math.min(rows.size(), MAX_LISTED_ROWS))) {
        printer.add(
            JsonDocuments.JSON
                .createObjectBuilder()
                .add("row", row.id())
                .add("job_id", row.jobId())
                .add("operation", row.operation())
                .add("problem", row.problem())
                .build());
      }
    }
    if (rows.isEmpty()) {
      invocation.terminal().say("No rejected rows.");
    } else if (rows.size() > MAX_LISTED_ROWS) {
      invocation.terminal().say("Only the first " + MAX_LISTED_ROWS + " rows are listed.");
    }
    return 0;
  }

  private static CommandSpec change(String name, String help, String result, RowChange change) {
    RelaySession.Work work =
        (invocation, session) -> {
          int exitCode = 0;
          for (long row : invocation.arguments().stream().map(RelayCommands::row).toList()) {
            if (change.apply(session.outbox(), row)) {
              invocation.terminal().show("row/" + row + " " + result);
            } else {
              invocation.terminal().say("scheduled-db: there is no rejected row " + row);
              exitCode = CliException.REFUSED;
            }
          }
          return exitCode;
        };
    return CommandBuilder.named(name, help)
        .arguments("ROW...", "row numbers, as listed by relay rejected", 1, MAX_LISTED_ROWS)
        .runs(RelaySession.action(work));
  }

  private static long row(String text) {
    if (!text.matches("\\d{1,18}")) {
      throw CliException.usage(
          "invalid row \"" + text + "\": expected a number from scheduled-db relay rejected");
    }
    return Long.parseLong(text);
  }
}
