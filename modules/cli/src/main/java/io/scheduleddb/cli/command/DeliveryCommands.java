package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `deliveries status`, `pause` and `resume`.
final class DeliveryCommands {
  private DeliveryCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("status", "Show whether deliveries are paused.")
            .printing()
            .runsAgainstServer(DeliveryCommands::status),
        CommandBuilder.named("pause", "Pause all deliveries, in all namespaces.")
            .option("--reason", "TEXT", "reason, shown to all users")
            .examples("scheduled-db deliveries pause --reason 'database maintenance'")
            .printing()
            .runsAgainstServer(DeliveryCommands::pause),
        CommandBuilder.named("resume", "Resume deliveries; misfire policies apply to the backlog.")
            .printing()
            .runsAgainstServer(
                invocation -> post("resume", JsonObject.EMPTY_JSON_OBJECT, invocation)));
  }

  private static int status(Invocation invocation) {
    return print(invocation.server().get(RequestUrl.of("deliveries")).body(), invocation);
  }

  private static int pause(Invocation invocation) {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    String reason = invocation.option("--reason");
    if (reason != null) {
      body.add("reason", reason);
    }
    return post("pause", body.build(), invocation);
  }

  private static int post(String action, JsonObject body, Invocation invocation) {
    RequestUrl url = RequestUrl.of("deliveries", action);
    return print(invocation.server().send("POST", url, body).body(), invocation);
  }

  private static int print(JsonObject state, Invocation invocation) {
    if (!invocation.format().isTable()) {
      ResultPrinter.document(invocation.format(), state, invocation.terminal().out());
    } else if (JsonFields.isTrue(state, "paused")) {
      String since =
          TimeText.local(JsonFields.instant(state, "paused_at"), invocation.terminal().zone());
      String reason = CellText.clean(JsonFields.text(state, "reason"));
      String suffix = reason.isEmpty() ? "" : ": " + reason;
      invocation.terminal().out().println("deliveries paused since " + since + suffix);
    } else {
      invocation.terminal().out().println("deliveries active");
    }
    return 0;
  }
}
