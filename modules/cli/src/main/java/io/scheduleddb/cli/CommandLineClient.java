package io.scheduleddb.cli;

import io.scheduleddb.cli.apply.ApplyCommand;
import io.scheduleddb.cli.command.CommandTree;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.importer.ImportCommands;
import io.scheduleddb.cli.invocation.Action;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.receiver.RunCommandsCommand;
import io.scheduleddb.cli.relay.RelayCommands;
import io.scheduleddb.cli.terminal.BlockedOutputException;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Screen;
import io.scheduleddb.cli.terminal.ScreenText;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.work.WorkCommand;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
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

  /// The column at which the top-level help describes a command.
  public static final int COMMAND_INDENT = 17;

  private static final String PROGRAM = "scheduled-db";
  private static final int SUMMARY_WIDTH = 80;
  private static final int MIN_USAGE_WIDTH = 60;
  private static final int USAGE_WIDTH = 100;

  /// Help for the connection options, which every command that contacts a server accepts.
  private static final String CONNECTION =
      """

        They accept --server URL, --key-file FILE and --ca-file FILE, the variables
        SCHEDULED_DB_URL, SCHEDULED_DB_KEY_FILE and SCHEDULED_DB_CA_FILE, or a saved
        --context NAME. -n NAME or SCHEDULED_DB_NAMESPACE selects a namespace. See
        also --proxy URL, --client-cert FILE and --client-key FILE.
      """;

  private final Map<String, Supplier<CommandSpec>> commands = CommandTree.all();

  public CommandLineClient() {
    commands.put("apply", ApplyCommand::command);
    commands.put("import", ImportCommands::command);
    commands.put("work", WorkCommand::command);
    commands.put("relay", RelayCommands::command);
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
        text.append(
            helpEntry(name, command.get().usageMessage().description()[0], COMMAND_INDENT)));
    return text.append(CONNECTION).toString();
  }

  /// Formats a name and its description, which starts at column `indent` and wraps at column 80.
  public static String helpEntry(String name, String description, int indent) {
    String margin = "\n" + " ".repeat(indent);
    String start = "  " + name;
    return start
        + (start.length() < indent - 1 ? " ".repeat(indent - start.length()) : margin)
        + String.join(margin, ScreenText.wrap(description, SUMMARY_WIDTH - indent))
        + "\n";
  }

  /// Returns whether a command line that starts with this option belongs to [#run].
  public static boolean takes(String option) {
    return LeadingOptions.contain(option);
  }

  /// Runs a command on this process's standard streams, and returns its exit code.
  public int run(List<String> arguments) {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    OutputStream err = new FileOutputStream(FileDescriptor.err);
    Map<String, String> environment = System.getenv();
    return run(arguments, environment, System.in, out, err, Screen.ofProcess(environment, err));
  }

  /// Runs a command on streams that aren't terminals, and returns its exit code.
  ///
  /// @param out receives the results
  /// @param err receives errors and status messages
  public int run(
      List<String> arguments,
      Map<String, String> environment,
      InputStream in,
      OutputStream out,
      OutputStream err) {
    return run(arguments, environment, in, out, err, Screen.of(0, err));
  }

  int run(
      List<String> arguments,
      Map<String, String> environment,
      InputStream in,
      OutputStream out,
      OutputStream err,
      Screen screen) {
    Terminal terminal =
        new Terminal(
            environment,
            in,
            new PrintStream(
                new BufferedOutputStream(screen.out(out)), false, StandardCharsets.UTF_8),
            new PrintStream(screen.err(err), true, StandardCharsets.UTF_8),
            ZoneId.systemDefault(),
            InstantSource.system(),
            screen);
    int exitCode = run(arguments, terminal);
    screen.erase();
    return exitCode;
  }

  int run(List<String> words, Terminal terminal) {
    List<String> arguments = TimeArgument.joinOffsets(LeadingOptions.moveAfterCommand(words));
    CommandLine parser =
        new CommandLine(root(arguments.getFirst()))
            .setExpandAtFiles(false)
            .setUsageHelpWidth(USAGE_WIDTH)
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
      CommandSpec command = e.getCommandLine().getCommandSpec();
      String hint =
          e instanceof UnmatchedArgumentException unmatched
              ? CommandHints.of(command, unmatched.getUnmatched().getFirst())
              : null;
      terminal.say(hint != null ? hint : "Run " + command.qualifiedName() + " --help for usage.");
      if (command.parent() == null) {
        terminal.say("Without a command, " + PROGRAM + " runs a node.");
      }
      return CliException.USAGE;
    }
  }

  private static int run(ParseResult result, Terminal terminal) {
    CommandSpec command = result.commandSpec();
    if (result.isUsageHelpRequested()) {
      usage(command, terminal).usage(terminal.out());
      return 0;
    }
    if (!(command.userObject() instanceof Action action)) {
      usage(command, terminal).usage(terminal.err());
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

  /// Narrows a command's help to the terminal.
  private static CommandLine usage(CommandSpec command, Terminal terminal) {
    int columns = terminal.screen().columns();
    if (columns > 0 && columns < USAGE_WIDTH) {
      command.usageMessage().longOptionsMaxWidth(24).width(Math.max(columns, MIN_USAGE_WIDTH));
    }
    return command.commandLine();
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
