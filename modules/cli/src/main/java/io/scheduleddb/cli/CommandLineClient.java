package io.scheduleddb.cli;

import io.scheduleddb.cli.apply.ApplyCommand;
import io.scheduleddb.cli.command.CommandTree;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.importer.ImportCommands;
import io.scheduleddb.cli.invocation.Action;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.receiver.RunCommandsCommand;
import io.scheduleddb.cli.terminal.BlockedOutputException;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.work.WorkCommand;
import java.io.BufferedOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// The entry point of the commands that users run against a server.
public final class CommandLineClient {
  /// The environment variables that the CLI reads and a node ignores.
  public static final Set<String> VARIABLES = ClientVariables.ALL;

  private static final String PROGRAM = "scheduled-db";

  /// Help for the connection options, which every command that contacts a server accepts.
  private static final String CONNECTION =
      """

        These commands accept --server URL, --key-file FILE and --ca-file FILE, or SCHEDULED_DB_URL,
        SCHEDULED_DB_KEY_FILE and SCHEDULED_DB_CA_FILE, or a saved --context NAME.
        -n NAME or SCHEDULED_DB_NAMESPACE selects a namespace.
        --proxy URL, --client-cert FILE and --client-key FILE set a proxy and a client certificate.
      """;

  private final Map<String, Supplier<CommandSpec>> commands = CommandTree.all();

  public CommandLineClient() {
    commands.put("apply", ApplyCommand::command);
    commands.put("import", ImportCommands::command);
    commands.put("work", WorkCommand::command);
    commands.put("run-commands", RunCommandsCommand::command);
    commands.put("completion", Completion::script);
  }

  /// Returns a command tree that contains only the command named `word`. If there is no such
  /// command, the tree contains all commands.
  CommandSpec root(String word) {
    CommandSpec root = CommandSpec.create().name(PROGRAM);
    commands.forEach((name, command) -> {
      if (name.equals(word) || !commands.containsKey(word)) {
        root.addSubcommand(name, command.get());
      }
    });
    CommandLine jobs = root.subcommands().get("jobs");
    if (jobs != null) {
      jobs.addSubcommand("apply", ApplyCommand.command());
    }
    if (word.equals(Completion.HIDDEN)) {
      root.addSubcommand(Completion.HIDDEN, Completion.candidates(root));
    }
    return root;
  }

  /// Returns one line per command, for the program's top-level help.
  public String summary() {
    StringBuilder text = new StringBuilder();
    commands.forEach((name, command) ->
        text.append("  %-14s%s%n".formatted(name, command.get().usageMessage().description()[0])));
    return text.append(CONNECTION).toString();
  }

  /// Returns whether a command line that starts with this option belongs to [#run].
  public static boolean takes(String option) {
    return LeadingOptions.contain(option);
  }

  /// Runs a command and returns its exit code.
  ///
  /// @param out receives the results
  /// @param err receives errors and status messages
  public int run(
      List<String> arguments,
      Map<String, String> environment,
      InputStream in,
      OutputStream out,
      OutputStream err) {
    Terminal terminal =
        new Terminal(
            environment,
            in,
            new PrintStream(new BufferedOutputStream(out), false, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            ZoneId.systemDefault(),
            InstantSource.system());
    return run(arguments, terminal);
  }

  int run(List<String> words, Terminal terminal) {
    List<String> arguments = TimeArgument.joinOffsets(LeadingOptions.moveAfterCommand(words));
    CommandLine parser =
        new CommandLine(root(arguments.getFirst()))
            .setExpandAtFiles(false)
            .setUsageHelpWidth(100)
            .setUsageHelpLongOptionsMaxWidth(36);
    try {
      ParseResult result = parser.parseArgs(arguments.toArray(String[]::new));
      while (result.hasSubcommand()) {
        result = result.subcommand();
      }
      int exitCode = run(result, terminal);
      terminal.out().flush();
      return exitCode;
    } catch (BlockedOutputException e) {
      return e.exitCode();
    } catch (ParameterException e) {
      String message =
          e instanceof UnmatchedArgumentException unmatched
              ? "unexpected argument \"" + unmatched.getUnmatched().getFirst() + "\""
              : e.getMessage();
      terminal.say(PROGRAM + ": " + message);
      StringWriter hints = new StringWriter();
      String command = e.getCommandLine().getCommandSpec().qualifiedName();
      String hint =
          e instanceof UnmatchedArgumentException unmatched
              ? CommandHints.of(command, unmatched.getUnmatched().getFirst())
              : null;
      if (hint != null) {
        hints.append(hint).append('\n');
      } else if (!UnmatchedArgumentException.printSuggestions(e, new PrintWriter(hints, true))) {
        hints.append("Run ").append(command).append(" --help for usage.\n");
      }
      if (e.getCommandLine().getParent() == null) {
        hints.append("Without a command, ").append(PROGRAM).append(" runs a node.\n");
      }
      terminal.err().print(hints);
      return CliException.USAGE;
    }
  }

  private static int run(ParseResult result, Terminal terminal) {
    CommandSpec command = result.commandSpec();
    if (result.isUsageHelpRequested()) {
      command.commandLine().usage(terminal.out());
      return 0;
    }
    if (!(command.userObject() instanceof Action action)) {
      command.commandLine().usage(terminal.err());
      return CliException.USAGE;
    }
    try (Invocation invocation = new Invocation(result, terminal)) {
      return action.run(invocation);
    } catch (BlockedOutputException e) {
      throw e;
    } catch (CliException e) {
      if (!e.text().isEmpty()) {
        terminal.say(PROGRAM + ": " + e.text());
      }
      return e.exitCode();
    } catch (RefusedException e) {
      terminal.say(PROGRAM + ": " + e.detail());
      return CliException.REFUSED;
    } catch (InvalidPathException e) {
      terminal.say(PROGRAM + ": invalid file name: " + e.getMessage());
      return CliException.USAGE;
    } catch (OutOfMemoryError e) {
      terminal.say(PROGRAM + ": out of memory; split the input into smaller files");
      return CliException.BAD_DATA;
    } catch (RuntimeException | StackOverflowError e) {
      terminal.say(PROGRAM + ": internal error; please report it: " + summary(e));
      return CliException.INTERNAL;
    }
  }

  /// Describes an unexpected exception in one line, with the place in this program that caused it.
  private static String summary(Throwable thrown) {
    return Arrays.stream(thrown.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.scheduleddb."))
        .findFirst()
        .map(frame -> thrown + " at " + frame.getFileName() + ":" + frame.getLineNumber())
        .orElse(thrown.toString());
  }
}
