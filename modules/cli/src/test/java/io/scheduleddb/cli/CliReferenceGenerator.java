package io.scheduleddb.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates `docs/reference/cli.md` from the command tree.
final class CliReferenceGenerator {
  static final Path PAGE = Path.of("../../docs/reference/cli.md");

  private static final String INTRODUCTION =
      """
      # CLI reference

      <!-- Generated from the command tree by scripts/generate. Do not edit. -->

      This page lists the client commands of `scheduled-db`. For an introduction, see the [CLI guide](../guides/cli.md). The
      operator commands `backup`, `restore`, `recover` and `health` are described in [operations](../operations/cluster.md),
      `audit verify` in [audit log](../security/audit.md), and `dev` in [testing](../sdks/testing.md).

      """;

  private static final String TABLE = "\n| Argument | Description |\n|---|---|\n";

  private CliReferenceGenerator() {}

  static void main() throws IOException {
    Files.writeString(PAGE, render());
  }

  static String render() {
    CommandSpec root = new CommandLineClient().root("");
    StringBuilder page = new StringBuilder(INTRODUCTION + "| Command | Description |\n|---|---|\n");
    for (CommandSpec command : children(root)) {
      page.append("| [`%1$s`](#%1$s) | %2$s |\n".formatted(command.name(), description(command)));
    }
    page.append("\n## Common options\n\nEvery command that contacts a server accepts these.\n");
    page.append(TABLE);
    // They are hidden in the help of each command, so that its own options stand out.
    CommandSpec any = children(children(root).getFirst()).getFirst();
    any.options().stream()
        .filter(OptionSpec::hidden)
        .map(CliReferenceGenerator::row)
        .forEach(page::append);
    children(root).forEach(command -> section(command, "##", page));
    return page.toString();
  }

  private static void section(CommandSpec command, String level, StringBuilder page) {
    String name = command.qualifiedName().substring("scheduled-db ".length());
    page.append("\n%s %s\n\n%s\n".formatted(level, name, description(command)));
    List<String> rows = rows(command);
    if (!rows.isEmpty()) {
      page.append(TABLE).append(String.join("", rows));
    }
    String footer = text(command.usageMessage().footer(), "\n").strip();
    if (!footer.isEmpty()) {
      page.append("\n```text\n").append(footer).append("\n```\n");
    }
    children(command).forEach(child -> section(child, level + "#", page));
  }

  private static List<String> rows(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(),
            command.options().stream().filter(option -> !option.usageHelp() && !option.hidden()))
        .map(CliReferenceGenerator::row)
        .toList();
  }

  private static String row(ArgSpec argument) {
    String description = text(argument.description(), " ");
    return "| `%s` | %s |\n"
        .formatted(syntax(argument).replace("|", "\\|"), description.replace("|", "\\|"));
  }

  private static String syntax(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String names = String.join(", ", option.names());
      return option.arity().max() == 0 ? names : names + " " + option.paramLabel();
    }
    return argument.paramLabel();
  }

  private static String description(CommandSpec command) {
    return text(command.usageMessage().description(), " ");
  }

  /// Joins lines of help text, which picocli stores as format strings.
  private static String text(String[] lines, String separator) {
    return Stream.of(lines)
        .map(line -> line.replace("%%", "%"))
        .collect(Collectors.joining(separator));
  }

  private static List<CommandSpec> children(CommandSpec command) {
    return command.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .distinct()
        .toList();
  }
}
