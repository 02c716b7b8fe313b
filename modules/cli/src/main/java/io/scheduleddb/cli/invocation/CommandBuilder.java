package io.scheduleddb.cli.invocation;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.OutputFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Builds a command from its name, arguments, options and action.
public final class CommandBuilder {
  private final String name;
  private final String description;
  private final List<OptionSpec> options = new ArrayList<>();
  private final List<String> footer = new ArrayList<>();
  private @Nullable PositionalParamSpec arguments;
  private @Nullable String alias;
  private int minArguments;
  private int maxArguments;

  private CommandBuilder(String name, String description) {
    this.name = name;
    this.description = description;
  }

  /// Starts building a command.
  public static CommandBuilder named(String name, String description) {
    return new CommandBuilder(name, description);
  }

  /// Returns a command that only groups subcommands.
  public static CommandSpec group(String name, String description, List<CommandSpec> commands) {
    return below(new CommandBuilder(name, description).build(CommandSpec.create()), commands);
  }

  /// Adds subcommands to a command and returns it.
  public static CommandSpec below(CommandSpec group, List<CommandSpec> commands) {
    group.usageMessage().commandListHeading("%nCommands:%n").synopsisSubcommandLabel("COMMAND");
    commands.forEach(each -> group.addSubcommand(each.name(), each));
    return group;
  }

  /// Sets an alternative name for the command.
  public CommandBuilder alias(String other) {
    alias = other;
    return this;
  }

  /// Declares the positional arguments.
  public CommandBuilder arguments(String label, String help, int atLeast, int atMost) {
    minArguments = atLeast;
    maxArguments = atMost;
    arguments =
        PositionalParamSpec.builder()
            .index("0..*")
            .arity("0..*")
            .type(List.class)
            .auxiliaryTypes(String.class)
            .paramLabel(atLeast == 0 ? "[" + label + "]" : label)
            .hideParamSyntax(true)
            .description(literal(help))
            .build();
    return this;
  }

  /// Adds an option that takes a value.
  public CommandBuilder option(String names, String label, String help) {
    return add(option(names, help).type(String.class).paramLabel(label));
  }

  /// Adds a repeatable option that takes a value.
  public CommandBuilder options(String names, String label, String help) {
    return add(
        option(names, help)
            .type(List.class)
            .auxiliaryTypes(String.class)
            .arity("1")
            .paramLabel(label));
  }

  /// Adds an option that takes no value.
  public CommandBuilder flag(String names, String help) {
    return add(option(names, help).type(boolean.class).arity("0"));
  }

  private static OptionSpec.Builder option(String names, String help) {
    return OptionSpec.builder(names.split(", ")).description(literal(help));
  }

  private CommandBuilder add(OptionSpec.Builder option) {
    options.add(option.build());
    return this;
  }

  /// Escapes percent signs, which picocli treats as format specifiers.
  private static String literal(String text) {
    return text.replace("%", "%%");
  }

  /// Adds `--output`, with all formats.
  public CommandBuilder printing() {
    return option(
        "-o, --output", "FORMAT", "output format: " + OutputFormat.ALL + " (default: table)");
  }

  /// Adds `--all-namespaces`.
  public CommandBuilder ofAllNamespaces() {
    return flag("-A, " + Invocation.ALL_NAMESPACES, "include all namespaces");
  }

  /// Adds examples, which the help shows below the options.
  public CommandBuilder examples(String... lines) {
    footer.add("");
    footer.add(lines.length == 1 ? "Example:" : "Examples:");
    for (String line : lines) {
      footer.add("  " + literal(line).replace("\n", "\n      "));
    }
    return this;
  }

  /// Builds a command that contacts a server. The connection options are hidden, because the
  /// top-level help describes them once for all commands.
  public CommandSpec runsAgainstServer(Action action) {
    hiddenOption("-s, --server", "URL", "server URL (default: http://localhost:8080)");
    hiddenOption("--context", "NAME", "saved context to use (default: the current context)");
    hiddenOption("--key-file", "FILE", "file that contains the API key");
    hiddenOption(
        "--ca-file",
        "FILE",
        "PEM file with the CA certificates to trust (default: those of the system)");
    hiddenOption("--client-cert", "FILE", "PEM file with a client certificate");
    hiddenOption("--client-key", "FILE", "PEM file with its PKCS #8 key (default: the same file)");
    hiddenOption("--proxy", "URL", "forward proxy, as http://[USER:PASSWORD@]HOST[:PORT]");
    boolean taken = options.stream().anyMatch(each -> List.of(each.names()).contains("-n"));
    String names = (taken ? "" : "-n, ") + Invocation.NAMESPACE;
    hiddenOption(names, "NAME", "namespace to use (default: the context's namespace, or default)");
    return runs(action);
  }

  private void hiddenOption(String names, String label, String help) {
    add(option(names, help).type(String.class).paramLabel(label).hidden(true));
  }

  /// Builds a command without the connection options.
  public CommandSpec runs(Action action) {
    return build(
        CommandSpec.wrapWithoutInspection(
            (Action)
                invocation -> {
                  check(invocation.arguments());
                  return action.run(invocation);
                }));
  }

  private void check(List<String> given) {
    if (given.size() < minArguments && arguments != null) {
      throw CliException.usage(
          "missing argument: expected " + arguments.paramLabel() + "; see --help");
    }
    if (given.size() > maxArguments) {
      throw CliException.usage(
          "unexpected argument \"" + given.get(maxArguments) + "\"; see --help");
    }
  }

  private CommandSpec build(CommandSpec spec) {
    spec.name(name).usageMessage().description(literal(description)).sortOptions(false);
    if (alias != null) {
      spec.aliases(alias);
    }
    options.forEach(spec::addOption);
    if (arguments != null) {
      spec.addPositional(arguments);
    }
    spec.addOption(
        option("-h, --help", "show this help").usageHelp(true).type(boolean.class).build());
    spec.usageMessage().footer(footer.toArray(String[]::new));
    return spec;
  }
}
