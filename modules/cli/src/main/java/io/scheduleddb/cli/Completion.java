package io.scheduleddb.cli;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Shell completion. Each shell script is a few lines that ask this program for the candidates, so
/// they can include names from the server, such as job IDs.
final class Completion {
  /// The hidden command that the scripts call.
  static final String HIDDEN = "__complete";

  private static final int MAX_CANDIDATES = 100;

  /// For each top-level command, the list endpoint and the field that supply its candidates.
  private static final Map<String, List<String>> LISTS =
      Map.of(
          "jobs", List.of("jobs", "id"),
          "simulate", List.of("jobs", "id"),
          "queues", List.of("queues", "name"),
          "calendars", List.of("calendars", "name"),
          "secrets", List.of("secrets", "name"),
          "keys", List.of("keys", "id"),
          "namespaces", List.of("namespaces", "name"));

  private static final Map<String, String> SCRIPTS =
      Map.of(
          "bash",
          """
          _scheduled_db() {
            local IFS=$'\\n'
            COMPREPLY=($("${COMP_WORDS[0]}" __complete -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null))
          }
          complete -o default -F _scheduled_db scheduled-db
          """,
          "zsh",
          """
          #compdef scheduled-db
          _scheduled_db() {
            local -a found
            found=(${(f)"$($words[1] __complete -- "${(@)words[2,CURRENT]}" 2>/dev/null)"})
            if (( $#found )); then compadd -- $found; else _files; fi
          }
          compdef _scheduled_db scheduled-db
          """,
          "fish",
          """
          function __scheduled_db_complete
            set -l words (commandline -opc)
            $words[1] __complete -- $words[2..-1] (commandline -ct) 2>/dev/null
          end
          complete -c scheduled-db -f -a '(__scheduled_db_complete)'
          """);

  private Completion() {}

  /// Returns the `completion` command, which prints the script for a shell.
  static CommandSpec script() {
    return CommandBuilder.named("completion", "Print a shell completion script.")
        .arguments("SHELL", "bash, zsh or fish", 1, 1)
        .examples(
            "source <(scheduled-db completion bash)",
            "scheduled-db completion fish > ~/.config/fish/completions/scheduled-db.fish")
        .runs(invocation -> {
          String script = SCRIPTS.get(invocation.arguments().getFirst());
          if (script == null) {
            throw CliException.usage(
                "unsupported shell \""
                    + invocation.arguments().getFirst()
                    + "\"; expected bash, zsh or fish");
          }
          invocation.terminal().out().print(script);
          return 0;
        });
  }

  /// Returns the hidden command that prints the candidates for the last word.
  static CommandSpec candidates(CommandSpec root) {
    CommandSpec command =
        CommandBuilder.named(HIDDEN, "Print completion candidates.")
            .arguments("WORD...", "the command line so far", 0, Integer.MAX_VALUE)
            .runsAgainstServer(invocation -> {
              List<String> words = invocation.arguments();
              complete(root, words, invocation).forEach(invocation.terminal().out()::println);
              return 0;
            });
    command.usageMessage().hidden(true);
    return command;
  }

  private static Iterable<String> complete(
      CommandSpec root, List<String> words, Invocation invocation) {
    String last = words.isEmpty() ? "" : words.getLast();
    CommandSpec command = root;
    String group = "";
    for (String word :
        LeadingOptions.moveAfterCommand(words.subList(0, Math.max(0, words.size() - 1)))) {
      CommandLine next = command.subcommands().get(word);
      if (next != null) {
        group = group.isEmpty() ? word : group;
        command = next.getCommandSpec();
      }
    }
    List<String> found = new ArrayList<>();
    if (words.size() > 1 && isNamespace(words.get(words.size() - 2), command)) {
      names("namespaces", last, null, invocation, found::add);
    } else if (last.startsWith("-")) {
      for (OptionSpec option : command.options()) {
        found.add(option.longestName());
      }
    } else if (!command.subcommands().isEmpty()) {
      found.addAll(command.subcommands().keySet());
      found.remove(HIDDEN);
    } else if (!command.positionalParameters().isEmpty() && LISTS.containsKey(group)) {
      names(group, last, namespace(words, command), invocation, found::add);
    }
    TreeSet<String> sorted = new TreeSet<>(found);
    sorted.removeIf(each -> !each.startsWith(last));
    return sorted;
  }

  /// Returns whether a word is the namespace option of this command.
  private static boolean isNamespace(String word, CommandSpec command) {
    OptionSpec option = command.findOption(word);
    return option == null
        ? word.equals("-n") || word.equals(Invocation.NAMESPACE)
        : option.longestName().equals(Invocation.NAMESPACE);
  }

  /// Returns the namespace on the command line, or null if there is none.
  private static @Nullable String namespace(List<String> words, CommandSpec command) {
    for (int i = 1; i < words.size(); i++) {
      if (isNamespace(words.get(i - 1), command)) {
        return words.get(i);
      }
    }
    return null;
  }

  /// Fetches resource names from the server. Offers none if the request fails.
  private static void names(
      String group,
      String prefix,
      @Nullable String namespace,
      Invocation invocation,
      Consumer<String> found) {
    List<String> list = LISTS.getOrDefault(group, List.of());
    RequestUrl url = RequestUrl.of(list.getFirst());
    if (list.getFirst().equals("jobs") && !prefix.isEmpty()) {
      url.with("q", prefix);
    }
    Consumer<JsonObject> each = item -> found.accept(JsonFields.text(item, list.getLast()));
    try {
      if (namespace != null) {
        url.in(namespace);
      }
      invocation.server().forEach(url, list.getFirst(), MAX_CANDIDATES, each);
    } catch (CliException | RefusedException e) {
      found.accept("");
    }
  }
}
