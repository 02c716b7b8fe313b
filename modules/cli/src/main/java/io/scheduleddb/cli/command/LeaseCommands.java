package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.job.LeaseText;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `leases list`.
final class LeaseCommands {
  private LeaseCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List the attempts that hold a lease, with their progress.")
            .option("--queue", "NAME", "filter by queue")
            .option("--job", "ID", "filter by job ID")
            .ofAllNamespaces()
            .printing()
            .runsAgainstServer(LeaseCommands::list));
  }

  private static int list(Invocation invocation) {
    RequestUrl url =
        RequestUrl.of("leases")
            .with("queue", invocation.option("--queue"))
            .with("job", invocation.option("--job"));
    return invocation.list(listing(invocation.terminal()), url, Long.MAX_VALUE, "No open leases.");
  }

  private static Listing listing(Terminal terminal) {
    Instant now = terminal.now();
    return new Listing(
        "leases",
        "job_id",
        List.of(
            TableColumn.field("JOB", "job_id"),
            TableColumn.field("ATTEMPT", "attempt"),
            TableColumn.field("QUEUE", "queue"),
            TableColumn.of("WORKER", LeaseText::holder),
            TableColumn.of("AGE", row -> TimeText.since(now, JsonFields.instant(row, "leased_at"))),
            TableColumn.of("PROGRESS", LeaseText::progress),
            TableColumn.wide("HANDLER", row -> JsonFields.text(row, "handler")),
            TableColumn.wide(
                "SCHEDULED",
                row -> TimeText.local(JsonFields.instant(row, "scheduled_at"), terminal.zone())),
            TableColumn.wide(
                "HEARTBEAT", row -> TimeText.since(now, JsonFields.instant(row, "heartbeat_at"))),
            TableColumn.wide(
                "EXPIRES", row -> TimeText.until(now, JsonFields.instant(row, "expires_at"))),
            TableColumn.of("MESSAGE", LeaseText::message)));
  }
}
