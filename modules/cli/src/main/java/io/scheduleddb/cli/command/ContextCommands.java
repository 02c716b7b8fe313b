package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.ContextFile;
import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.NetworkOptions;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/// `contexts list`, `set`, `use` and `delete`, which manage saved server connections.
final class ContextCommands {
  private ContextCommands() {}

  static List<CommandSpec> all() {
    return List.of(
        CommandBuilder.named("list", "List contexts. The current context is marked with *.")
            .runs(ContextCommands::list),
        CommandBuilder.named("set", "Create or update a context.")
            .arguments("NAME", "context name", 1, 1)
            .option("-s, --server", "URL", "server URL; required for a new context")
            .option("--key-file", "FILE", "file that contains the API key")
            .option("--ca-file", "FILE", "PEM file with the CA certificates to trust")
            .option("--client-cert", "FILE", "PEM file with a client certificate")
            .option(
                "--client-key", "FILE", "PEM file with its PKCS #8 key (default: the same file)")
            .option("--proxy", "URL", "forward proxy, as http://[USER:PASSWORD@]HOST[:PORT]")
            .option("-n, --namespace", "NAME", "default namespace for commands")
            .examples(
                "scheduled-db contexts set production --server https://scheduler.example.com \\\n"
                    + "--key-file ~/scheduler.key")
            .runs(ContextCommands::set),
        CommandBuilder.named("use", "Switch to a context.")
            .arguments("NAME", "context name", 1, 1)
            .runs(ContextCommands::use),
        CommandBuilder.named("delete", "Delete a context.")
            .arguments("NAME", "context name", 1, 1)
            .runs(ContextCommands::delete));
  }

  private static int list(Invocation invocation) {
    ContextFile file = ContextFile.of(invocation.terminal());
    if (file.all().isEmpty()) {
      invocation.terminal().say("No contexts found.");
    }
    for (ContextFile.Context each : file.all()) {
      String mark = each.name().equals(file.current()) ? "*" : " ";
      String namespace = each.namespace() == null ? "" : "   " + each.namespace();
      invocation
          .terminal()
          .out()
          .println(mark + " " + each.name() + "   " + each.url() + namespace);
    }
    return 0;
  }

  private static int set(Invocation invocation) {
    String name = invocation.arguments().getFirst();
    ContextFile file = ContextFile.of(invocation.terminal());
    ContextFile.Context old =
        file.all().stream().filter(each -> each.name().equals(name)).findFirst().orElse(null);
    String url = invocation.option("--server", old == null ? "" : old.url());
    if (url.isEmpty()) {
      throw CliException.usage("missing --server: a new context requires a server URL");
    }
    String namespace = invocation.option("--namespace");
    if (namespace != null) {
      Namespaces.checked(namespace);
    }
    file.put(
        new ContextFile.Context(
            name,
            url,
            path(invocation.option("--key-file"), old == null ? null : old.keyFile()),
            old == null || invocation.has("--key-file") ? null : old.key(),
            path(invocation.option("--ca-file"), old == null ? null : old.caFile()),
            namespace == null && old != null ? old.namespace() : namespace,
            network(invocation).over(old == null ? NetworkOptions.NONE : old.network()).checked()));
    file.save();
    invocation.terminal().out().println("context/" + name + " set");
    return 0;
  }

  private static NetworkOptions network(Invocation invocation) {
    return new NetworkOptions(
        invocation.option("--proxy"),
        path(invocation.option("--client-cert"), null),
        path(invocation.option("--client-key"), null));
  }

  /// Makes a path absolute, because later commands may run in another directory.
  private static @Nullable String path(@Nullable String given, @Nullable String old) {
    if (given == null) {
      return old;
    }
    return given.isEmpty() ? given : Path.of(given).toAbsolutePath().normalize().toString();
  }

  private static int use(Invocation invocation) {
    ContextFile file = ContextFile.of(invocation.terminal());
    file.use(invocation.arguments().getFirst());
    file.save();
    invocation.terminal().out().println("context/" + invocation.arguments().getFirst() + " used");
    return 0;
  }

  private static int delete(Invocation invocation) {
    ContextFile file = ContextFile.of(invocation.terminal());
    file.remove(invocation.arguments().getFirst());
    file.save();
    invocation
        .terminal()
        .out()
        .println("context/" + invocation.arguments().getFirst() + " deleted");
    return 0;
  }
}
