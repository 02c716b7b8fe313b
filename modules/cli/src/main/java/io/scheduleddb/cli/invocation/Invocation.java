package io.scheduleddb.cli.invocation;

import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.NetworkOptions;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.connection.ServerSettings;
import io.scheduleddb.cli.oidc.RefreshingCredentials;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/// One invocation of a command: its parsed arguments, terminal and server connection.
public final class Invocation implements AutoCloseable {
  /// The option that selects a namespace.
  public static final String NAMESPACE = "--namespace";

  /// The option that selects all namespaces.
  public static final String ALL_NAMESPACES = "--all-namespaces";

  private final ParseResult parsed;
  private final Terminal terminal;
  private @Nullable ServerSettings settings;
  private @Nullable ServerConnection server;

  public Invocation(ParseResult parsed, Terminal terminal) {
    this.parsed = parsed;
    this.terminal = terminal;
  }

  public Terminal terminal() {
    return terminal;
  }

  /// Returns the positional arguments.
  public List<String> arguments() {
    return parsed.matchedPositionals().isEmpty()
        ? List.of()
        : parsed.matchedPositionalValue(0, List.of());
  }

  /// Returns an option's value, or null if the option is absent.
  public @Nullable String option(String name) {
    return parsed.matchedOptionValue(name, null);
  }

  public String option(String name, String otherwise) {
    String value = option(name);
    return value == null ? otherwise : value;
  }

  /// Returns the value of an option that must be present.
  public String required(String name) {
    String value = option(name);
    if (value == null) {
      throw CliException.usage("missing " + name + "; see --help");
    }
    return value;
  }

  /// Returns the values of a repeatable option.
  public List<String> options(String name) {
    return parsed.matchedOptionValue(name, List.of());
  }

  public boolean has(String name) {
    return parsed.hasMatchedOption(name);
  }

  /// Returns an option's value as a positive integer, or `otherwise` if the option is absent.
  public long number(String name, long otherwise) {
    String value = option(name);
    if (value == null) {
      return otherwise;
    }
    if (!value.matches("[1-9]\\d{0,9}")) {
      throw CliException.usage(name + ": \"" + value + "\" must be a positive integer");
    }
    return Long.parseLong(value);
  }

  public OutputFormat format() {
    return OutputFormat.of(option("--output"));
  }

  /// Returns a printer for a list in the requested format.
  public ResultPrinter printer(Listing listing) {
    if (!isAllNamespaces()) {
      return new ResultPrinter(format(), terminal, listing);
    }
    if (format() == OutputFormat.NAME) {
      throw CliException.usage("-o name omits the namespace; use -o jsonl with -A");
    }
    TableColumn namespace = TableColumn.of("NAMESPACE", Namespaces::of);
    return new ResultPrinter(format(), terminal, listing.startingWith(namespace));
  }

  /// Fetches a list from the server and prints it.
  ///
  /// @param limit the maximum number of items
  /// @param emptyMessage the message for an empty list
  public int list(Listing listing, RequestUrl url, long limit, String emptyMessage) {
    try (ResultPrinter printer = printer(listing)) {
      if (server().forEach(url, listing.name(), limit, printer::add) == 0
          && !emptyMessage.isEmpty()) {
        terminal.say(emptyMessage);
      }
    }
    return 0;
  }

  /// Returns the server address, credentials and namespace for this command.
  public ServerSettings settings() {
    if (settings == null) {
      settings = readSettings();
    }
    return settings;
  }

  private ServerSettings readSettings() {
    if (isAllNamespaces() && has(NAMESPACE)) {
      throw CliException.usage("-n and -A cannot be used together");
    }
    ServerSettings chosen =
        ServerSettings.of(
            new ServerSettings.Flags(
                option("--server"),
                option("--key-file"),
                option("--ca-file"),
                option("--context"),
                option(NAMESPACE),
                new NetworkOptions(
                    option("--proxy"), option("--client-cert"), option("--client-key"))),
            terminal);
    return isAllNamespaces() ? chosen.ofAll() : chosen;
  }

  private boolean isAllNamespaces() {
    return has(ALL_NAMESPACES);
  }

  /// Returns the server connection. It authenticates with the API key if there is one, and
  /// otherwise as the signed-in user.
  public ServerConnection server() {
    if (server == null) {
      ServerSettings target = settings();
      server =
          target.key() == null
              ? new ServerConnection(target, new RefreshingCredentials(target, terminal))
              : new ServerConnection(target);
      server.onSearchProgress(pages -> terminal.progress("Searching, pages read", pages));
      server.onWarning(text -> terminal.say("Warning: " + text));
      server.onFieldError(this::withOptionNames);
    }
    return server;
  }

  /// Replaces the fields in a server's error with the options that set them.
  public String withOptionNames(String message) {
    return new OptionNames(parsed).rewrite(message);
  }

  /// Rejects a resource that names another namespace, unless `--namespace` sets its destination.
  public void checkNamespace(JsonObject resource, String title) {
    String own = JsonFields.text(resource, "namespace");
    if (!own.isEmpty() && !has(NAMESPACE) && !own.equals(settings().namespace())) {
      throw CliException.badData(
          "%s belongs to namespace \"%s\". Add -n %s, or use -n to choose another destination"
              .formatted(title, own, own));
    }
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
  }
}
