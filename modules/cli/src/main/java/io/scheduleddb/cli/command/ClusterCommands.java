package io.scheduleddb.cli.command;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `cluster status`, `lead` and `remove`.
final class ClusterCommands {
  private ClusterCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named(
                "status", "Show the nodes with their roles, statuses and replication lag.")
            .printing()
            .runsAgainstServer(ClusterCommands::status),
        CommandBuilder.named("lead", "Transfer leadership to another node.")
            .arguments("NODE", "ID of the new leader (default: any healthy node)", 0, 1)
            .runsAgainstServer(ClusterCommands::lead),
        CommandBuilder.named(
                "remove", "Remove a node permanently. Its process keeps running, idle.")
            .arguments("NODE", "node ID", 1, 1)
            .runsAgainstServer(ClusterCommands::remove),
        RescheduleCommand.command());
  }

  private static int status(Invocation invocation) {
    JsonObject cluster = invocation.server().get(RequestUrl.of("debug", "cluster")).body();
    if (!invocation.format().isTable()) {
      ResultPrinter.document(invocation.format(), cluster, invocation.terminal().out());
      return 0;
    }
    long committed = JsonFields.number(cluster, "commit_index");
    Listing nodes =
        new Listing(
            "servers",
            "id",
            List.of(
                TableColumn.field("NODE", "id"),
                TableColumn.field("ROLE", "role"),
                TableColumn.field("STATUS", "status"),
                TableColumn.of("BEHIND", node -> lag(node, committed)),
                TableColumn.of("LAST-HEARD", ClusterCommands::lastContact),
                TableColumn.field("ADDRESS", "http_address")));
    try (ResultPrinter printer = invocation.printer(nodes)) {
      JsonFields.objects(cluster, "servers").forEach(printer::add);
    }
    String leader = JsonFields.text(cluster, "leader");
    invocation
        .terminal()
        .say(
            CountText.of(JsonFields.number(cluster, "job_count"), "job")
                + "; "
                + (leader.isEmpty() ? "no known leader" : "the leader is " + leader));
    MemberSummary.of(cluster).forEach(invocation.terminal()::say);
    if (!leader.isEmpty() && !JsonFields.isTrue(cluster, "is_leader")) {
      invocation.terminal().say("To see replication lag, run this command against " + leader + ".");
    }
    return 0;
  }

  /// Returns a node's lag in log entries. Only the leader knows the lag of other nodes.
  private static String lag(JsonObject node, long committed) {
    return node.containsKey("match_index")
        ? String.valueOf(Math.max(0, committed - JsonFields.number(node, "match_index")))
        : "";
  }

  private static String lastContact(JsonObject node) {
    Duration since = DurationParser.parse(JsonFields.text(node, "last_contact"));
    return since == null ? "" : TimeText.milliseconds(since.toMillis()) + " ago";
  }

  private static int remove(Invocation invocation) {
    String node = invocation.arguments().getFirst();
    invocation.server().send("DELETE", RequestUrl.of("cluster", "nodes", node), null);
    invocation.terminal().out().println("node/" + node + " removed");
    return 0;
  }

  private static int lead(Invocation invocation) {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    if (!invocation.arguments().isEmpty()) {
      body.add("node_id", invocation.arguments().getFirst());
    }
    JsonObject response =
        invocation.server().send("POST", RequestUrl.of("cluster", "leader"), body.build()).body();
    invocation.terminal().out().println(JsonFields.text(response, "leader") + " leads");
    return 0;
  }
}
