package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CellText;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.ResultPrinter;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/// `notifications test`.
final class NotificationCommands {
  /// The options that set the request field of the same name.
  private static final List<String> FIELDS =
      List.of("job", "queue", "event", "url", "format", "routing_key");

  private NotificationCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named(
                "test",
                "Send a test notification and show the response. Without options, test the rule that jobs inherit.")
            .option("--job", "ID", "test the rule that applies to this job")
            .option("--queue", "NAME", "test the rule that applies to this queue's jobs")
            .option("--event", "EVENT", "failed (default), recovered, or completed for on_success")
            .option("--url", "URL", "test this URL without storing a rule")
            .option(
                "--format",
                "FORMAT",
                "with --url: cloudevents (default), slack, teams, discord, google_chat, pagerduty or alertmanager")
            .options("--header", "NAME=VALUE", "with --url: request header; repeatable")
            .option("--routing-key", "KEY", "with --url: PagerDuty's integration key")
            .examples(
                "scheduled-db notifications test --job sales-report",
                "scheduled-db notifications test --format slack --url 'https://hooks.slack.com/services/{secret:slack}'")
            .printing()
            .runsAgainstServer(NotificationCommands::test));
  }

  /// Exits with 1 if the notification wasn't delivered.
  private static int test(Invocation invocation) {
    JsonObject result =
        invocation
            .server()
            .send("POST", RequestUrl.of("notifications", "test"), request(invocation))
            .body();
    if (invocation.format().isTable()) {
      print(result, invocation);
    } else {
      ResultPrinter.document(invocation.format(), result, invocation.terminal().out());
    }
    return JsonFields.isTrue(result, "delivered") ? 0 : 1;
  }

  private static JsonObject request(Invocation invocation) {
    JsonObjectBuilder request = JsonDocuments.JSON.createObjectBuilder();
    for (String field : FIELDS) {
      String value = invocation.option("--" + field.replace('_', '-'));
      if (value != null) {
        request.add(field, value);
      }
    }
    JsonObjectBuilder headers = JsonDocuments.JSON.createObjectBuilder();
    Set<String> names = new HashSet<>();
    for (String pair : invocation.options("--header")) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2 || !names.add(parts[0])) {
        throw CliException.usage(
            "each --header must have the form NAME=VALUE, with a different name");
      }
      headers.add(parts[0], parts[1]);
    }
    return (names.isEmpty() ? request : request.add("headers", headers)).build();
  }

  private static void print(JsonObject result, Invocation invocation) {
    printLine(
        "Result",
        JsonFields.isTrue(result, "delivered") ? "delivered" : "not delivered",
        invocation);
    printLine("Format", JsonFields.text(result, "format"), invocation);
    printLine("URL", JsonFields.text(result, "url"), invocation);
    printLine("Status", JsonFields.text(result, "http_status"), invocation);
    printLine("Response", JsonFields.text(result, "response_excerpt"), invocation);
    String error = result.containsKey("error_message") ? "error_message" : "error_type";
    printLine("Error", JsonFields.text(result, error), invocation);
  }

  private static void printLine(String label, String value, Invocation invocation) {
    if (!value.isEmpty()) {
      invocation.terminal().out().println("%-10s%s".formatted(label + ":", CellText.clean(value)));
    }
  }
}
