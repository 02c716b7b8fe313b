package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.TextFile;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `secrets list`, `set` and `delete`.
final class SecretCommands {
  private static final Listing SECRETS =
      new Listing(
          "secrets",
          "name",
          List.of(
              TableColumn.field("NAME", "name"), TableColumn.field("UPDATED-AT", "updated_at")));

  private SecretCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List secrets, without their values.")
            .ofAllNamespaces()
            .printing()
            .runsAgainstServer(SecretCommands::list),
        CommandBuilder.named("set", "Create or update a secret.")
            .arguments("NAME", "secret name", 1, 1)
            .option("-f, --file", "FILE", "file that contains the value (default: standard input)")
            .examples("printf 'Bearer 4f9a' | scheduled-db secrets set crm")
            .runsAgainstServer(SecretCommands::set),
        CommandBuilder.named("delete", "Delete a secret. Calls that use it will fail.")
            .arguments("NAME", "secret name", 1, 1)
            .runsAgainstServer(DeleteAction.of("secrets", "secret")));
  }

  private static int list(Invocation invocation) {
    return invocation.list(SECRETS, RequestUrl.of("secrets"), Long.MAX_VALUE, "No secrets found.");
  }

  /// Reads the value from a file or standard input. As an argument, it would be visible to other
  /// users and saved in the shell history.
  private static int set(Invocation invocation) {
    String name = invocation.arguments().getFirst();
    String value =
        TextFile.read(invocation.option("--file", "-"), invocation.terminal())
            .replaceFirst("\\R$", "");
    invocation
        .server()
        .send(
            "PUT",
            RequestUrl.of("secrets", name),
            JsonDocuments.JSON.createObjectBuilder().add("value", value).build());
    invocation.terminal().out().println("secret/" + name + " set");
    return 0;
  }
}
