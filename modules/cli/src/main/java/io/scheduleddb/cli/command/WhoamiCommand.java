package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `whoami`, which shows the caller's identity and permissions.
final class WhoamiCommand {
  static final RequestUrl SESSION = RequestUrl.of("session");

  private static final Listing LISTING =
      new Listing(
          "sessions",
          "name",
          List.of(
              TableColumn.field("NAME", "name"),
              TableColumn.of("SCOPES", session -> JsonFields.list(session, "scopes")),
              TableColumn.of("NAMESPACES", session -> JsonFields.list(session, "namespaces")),
              TableColumn.of(
                  "ONLY", session -> JsonFields.isTrue(session, "bound") ? "some jobs" : "")));

  private WhoamiCommand() {}

  static CommandSpec command() {
    return CommandBuilder.named("whoami", "Show your identity and permissions.")
        .printing()
        .runsAgainstServer(WhoamiCommand::run);
  }

  private static int run(Invocation invocation) {
    JsonObject session = invocation.server().get(SESSION).body();
    if (!isAuthenticated(session)) {
      throw new CliException(
          CliException.REFUSED,
          "you are not authenticated with %s. %s"
              .formatted(invocation.settings().url(), invocation.server().advice()));
    }
    show(session, invocation);
    return 0;
  }

  /// Returns whether the server accepts the caller: as a user, by API key or anonymously.
  static boolean isAuthenticated(JsonObject session) {
    return session.containsKey("name");
  }

  static void show(JsonObject session, Invocation invocation) {
    OutputFormat format = invocation.format();
    if (!format.isTable() && format != OutputFormat.NAME) {
      ResultPrinter.document(format, session, invocation.terminal().out());
      return;
    }
    try (ResultPrinter printer = invocation.printer(LISTING)) {
      printer.add(session);
    }
  }
}
