package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.job.JobFilters;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// `keys list`, `create`, `rotate` and `delete`.
final class KeyCommands {
  private KeyCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List API keys.")
            .printing()
            .runsAgainstServer(KeyCommands::list),
        CommandBuilder.named(
                "create", "Create an API key and print it. The key is shown only once.")
            .arguments("NAME", "name that describes the key's purpose", 1, 1)
            .option(
                "--scope",
                "SCOPES",
                "comma-separated scopes: read, write, trigger, work, admin (default: read)")
            .option("--role", "ROLE", "viewer, operator, editor or admin, instead of --scope")
            .options("--queue", "NAME", "restrict the key to jobs in this queue; repeatable")
            .options(
                "-l, --label", "KEY=VALUE", "restrict the key to jobs with this label; repeatable")
            .option(
                "--for-namespaces",
                "NAMES",
                "comma-separated namespaces, or '*' for all (default: the current namespace)")
            .option("--expires", "TIME", "expiry time, or a duration from now such as 90d")
            .examples("scheduled-db keys create billing --scope read,write -l team=billing > key")
            .runsAgainstServer(KeyCommands::create),
        CommandBuilder.named("rotate", "Replace an API key and print the new key.")
            .arguments("ID", "key ID, as shown by keys list", 1, 1)
            .option("--overlap", "DURATION", "how long the old key remains valid (default: 24h)")
            .runsAgainstServer(KeyCommands::rotate),
        CommandBuilder.named("delete", "Delete an API key, revoking its access.")
            .arguments("ID", "key ID, as shown by keys list", 1, 1)
            .runsAgainstServer(DeleteAction.of("keys", "key")));
  }

  private static Listing keys(Terminal terminal) {
    return new Listing(
        "keys",
        "id",
        List.of(
            TableColumn.field("ID", "id"),
            TableColumn.field("NAME", "name"),
            TableColumn.of("SCOPES", key -> JsonFields.list(key, "scopes")),
            TableColumn.of("NAMESPACES", KeyCommands::namespaces),
            TableColumn.of("ONLY", KeyCommands::binding),
            TableColumn.of(
                "EXPIRES",
                key -> TimeText.until(terminal.now(), JsonFields.instant(key, "expires_at"))),
            TableColumn.of(
                "LAST-USED",
                key -> {
                  String since =
                      TimeText.since(terminal.now(), JsonFields.instant(key, "last_used_at"));
                  return since.equals("-") ? since : since + " ago";
                })));
  }

  /// Returns the key's namespaces. A key without a list of namespaces applies to all namespaces if
  /// it has the admin scope, and otherwise to the default namespace.
  private static String namespaces(JsonObject key) {
    String named = JsonFields.list(key, "namespaces");
    boolean all = JsonFields.list(key, "scopes").contains("admin");
    return !named.isEmpty() ? named : all ? "*" : Namespaces.DEFAULT;
  }

  private static String binding(JsonObject key) {
    return Stream.of(JsonFields.list(key, "queues"), JsonFields.pairs(key, "labels"))
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static int list(Invocation invocation) {
    return invocation.list(
        keys(invocation.terminal()), RequestUrl.of("keys"), Long.MAX_VALUE, "No keys found.");
  }

  private static int create(Invocation invocation) {
    JsonObjectBuilder key =
        JsonDocuments.JSON.createObjectBuilder().add("name", invocation.arguments().getFirst());
    addScopes(key, invocation);
    addBinding(key, invocation);
    String expires = invocation.option("--expires");
    if (expires != null) {
      key.add("expires_at", TimeArgument.future(expires, invocation));
    }
    RequestUrl url = RequestUrl.of("keys");
    String namespaces = invocation.option("--for-namespaces");
    if (namespaces != null) {
      if (invocation.has(Invocation.NAMESPACE)) {
        throw CliException.usage("-n and --for-namespaces cannot be used together");
      }
      // A key with its own list of namespaces is created in the default namespace.
      url.in(Namespaces.DEFAULT);
      key.add("namespaces", JsonDocuments.JSON.createArrayBuilder(List.of(namespaces.split(","))));
    }
    show(invocation.server().postOnce(url, key.build()).body(), "created", invocation);
    return 0;
  }

  private static void addScopes(JsonObjectBuilder key, Invocation invocation) {
    String role = invocation.option("--role");
    if (role == null) {
      String[] scopes = invocation.option("--scope", "read").split(",");
      key.add("scopes", JsonDocuments.JSON.createArrayBuilder(List.of(scopes)));
    } else if (invocation.has("--scope")) {
      throw CliException.usage("--role and --scope cannot be used together");
    } else {
      key.add("role", role);
    }
  }

  private static void addBinding(JsonObjectBuilder key, Invocation invocation) {
    if (invocation.has("--queue")) {
      key.add("queues", JsonDocuments.JSON.createArrayBuilder(invocation.options("--queue")));
    }
    if (invocation.has("--label")) {
      JsonObjectBuilder labels = JsonDocuments.JSON.createObjectBuilder();
      JobFilters.labels(invocation.options("--label"))
          .forEach(label -> {
            int colon = label.indexOf(':');
            labels.add(label.substring(0, colon), label.substring(colon + 1));
          });
      key.add("labels", labels);
    }
  }

  private static int rotate(Invocation invocation) {
    JsonObjectBuilder body = JsonDocuments.JSON.createObjectBuilder();
    if (invocation.has("--overlap")) {
      body.add("overlap", invocation.option("--overlap", ""));
    }
    RequestUrl url = RequestUrl.of("keys", invocation.arguments().getFirst(), "rotate");
    show(invocation.server().postOnce(url, body.build()).body(), "rotated", invocation);
    return 0;
  }

  /// Prints only the key to standard output, so that it can be redirected to a file.
  private static void show(JsonObject key, String done, Invocation invocation) {
    invocation
        .terminal()
        .say("key/" + JsonFields.text(key, "id") + " " + done + "; the key is shown only once:");
    invocation.terminal().out().println(JsonFields.text(key, "key"));
  }
}
