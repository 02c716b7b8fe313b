package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TimeText;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `audit list`. The server module implements `audit verify`.
final class AuditCommands {
  private static final List<String> FILTERS =
      List.of("actor", "address", "action", "subject", "result");

  private AuditCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List audit records, newest first.")
            .option("--actor", "NAME", "filter by the name or ID of a key or user")
            .option("--address", "ADDRESS", "filter by the client's IP address")
            .option("--action", "ACTION", "filter by action, such as 'DELETE /jobs/{id}'")
            .option("--subject", "NAME", "filter by the job, key, queue, calendar or secret")
            .option("--result", "RESULT", "filter by result: done, unauthorized or forbidden")
            .option("--since", "TIME", "start time, or a duration before now such as 24h")
            .option("--until", "TIME", "end time (exclusive), or a duration before now")
            .option("--limit", "N", "maximum number of results (default: 100)")
            .printing()
            .examples("scheduled-db audit list --subject nightly-report --since 7d")
            .runsAgainstServer(AuditCommands::list));
  }

  private static int list(Invocation invocation) {
    RequestUrl url = RequestUrl.of("audit");
    FILTERS.forEach(name -> url.with(name, invocation.option("--" + name)));
    String since = invocation.option("--since");
    String until = invocation.option("--until");
    url.with("from", since == null ? null : TimeArgument.past(since, invocation))
        .with("to", until == null ? null : TimeArgument.past(until, invocation));
    return invocation.list(
        records(invocation.terminal().zone()),
        url,
        invocation.number("--limit", 100),
        "No audit records found.");
  }

  private static Listing records(ZoneId zone) {
    return new Listing(
        "records",
        "number",
        List.of(
            TableColumn.wide("NUMBER", row -> JsonFields.text(row, "number")),
            TableColumn.of("TIME", row -> TimeText.local(JsonFields.instant(row, "at"), zone)),
            TableColumn.field("ACTOR", "actor"),
            TableColumn.field("ACTION", "action"),
            TableColumn.field("SUBJECT", "subject"),
            TableColumn.field("RESULT", "result"),
            TableColumn.field("COUNT", "count"),
            TableColumn.wide("ADDRESS", row -> JsonFields.text(row, "address")),
            TableColumn.wide("KEY", row -> JsonFields.text(row, "key"))));
  }
}
