package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import io.scheduleddb.cli.CommandLineClient;
import io.scheduleddb.server.command.AuditCommand;
import io.scheduleddb.server.command.BackupCommand;
import io.scheduleddb.server.command.CommandArguments;
import io.scheduleddb.server.command.HealthCommand;
import io.scheduleddb.server.command.RecoverCommand;
import io.scheduleddb.server.command.RestoreCommand;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.SecurityWarnings;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.dev.DevCommand;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.lang.module.ModuleDescriptor;
import java.security.Security;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

/// The process: reads the settings, starts a node, and stops it on SIGTERM.
///
/// Exit codes: 0 after a requested end that went well; 64 (EX_USAGE) for a wrong setting; 70
/// (EX_SOFTWARE) when the node could not start, or could no longer do its work. Those of operators'
/// commands besides: [CommandFailedException].
public final class Main {
  static final int WRONG_SETTING = 64;

  private static final String DEV = "dev";
  private static final String DISCARD_DAMAGED = "--discard-damaged";

  private static final String COMMANDS =
      """
        scheduled-db [settings]
            Run a node.
        scheduled-db backup [--server URL] [--key-file FILE] [--ca-file FILE] [--output FILE]
                            [settings]
            Save a backup of a running cluster to FILE, or to a new file in this directory; - is
            standard output. Without a server, it comes from the node with these settings.
        scheduled-db restore [--paused] FILE [settings]
            Make this node, which must have no data yet, a new cluster with the data of a backup;
            - is standard input. With --paused, no call is made until "deliveries resume".
        scheduled-db restore --check FILE
            Check a backup; show what it contains and what a restore would deliver again.
        scheduled-db audit verify [--server URL] [--key-file FILE] [--ca-file FILE] [--known LINE]
                                  [settings]
            Check that nobody changed the audit log. LINE is the last line of an earlier check.
        scheduled-db health [--server URL] [--ca-file FILE] [settings]
            Show the health of a node. Exit code 0: ready; 1: not ready; 69: not reachable.
        scheduled-db dev [--port PORT] [--now INSTANT] [settings]
            Run a node for tests, whose clock they move. dev --help says more.
        scheduled-db recover [--discard-damaged] [settings]
            Make this stopped node a new cluster of its own. This is the last resort, when a
            majority of the nodes is lost for good. With --discard-damaged, rows that fail their
            checksums are deleted and listed, and a damaged log is replaced.

      """;

  /// Those above, which work on a node or its files. Others ask a server, and are the client's.
  private static final Set<String> OPERATORS =
      Set.of("backup", "restore", "audit", "health", "recover");

  /// As wide as the longest flag.
  private static final String LINE = "  %-36s  %s%n";

  private Main() {}

  /// Starts a node and returns; the process lives until it is told to stop.
  public static void main(String[] arguments) {
    List<String> words = List.of(arguments);
    String first = words.isEmpty() ? "" : words.getFirst();
    if (first.equals(DEV)) {
      dev(words.subList(1, words.size()));
    } else if (isForUsers(first)) {
      ask(words);
    } else if (words.contains("--help") || first.equals("-h")) {
      System.out.print(help());
    } else if (words.contains("--version")) {
      System.out.println("scheduled-db " + version());
    } else if (first.isEmpty() || first.startsWith("--")) {
      run(words);
    } else {
      command(first, words.subList(1, words.size()));
    }
  }

  private static boolean isForUsers(String first) {
    return first.startsWith("-")
        ? CommandLineClient.takes(first)
        : !first.isEmpty() && !OPERATORS.contains(first);
  }

  /// What a user has a server do.
  private static void ask(List<String> words) {
    int exitCode =
        new CommandLineClient()
            .run(
                words,
                System.getenv(),
                System.in,
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err));
    Runtime.getRuntime().halt(exitCode);
  }

  /// Runs a node for tests. What it wrote is deleted when the process exits, not when it halts.
  private static void dev(List<String> arguments) {
    try {
      DevCommand.run(arguments, version(), new ProcessHalt());
    } catch (InvalidSettingException e) {
      ProcessHalt.say(String.valueOf(e.getMessage()));
      System.exit(WRONG_SETTING);
    } catch (RuntimeException e) {
      ProcessHalt.say("could not start: " + e.getMessage());
      System.exit(ProcessHalt.EXIT_CODE);
    }
  }

  /// What an operator has done, beside running nodes.
  private static void command(String name, List<String> arguments) {
    ProcessHalt failStop = new ProcessHalt();
    int exitCode = 0;
    try {
      switch (name) {
        case "backup" -> BackupCommand.run(arguments);
        case "restore" -> System.out.print(RestoreCommand.run(arguments, version(), failStop));
        case "audit" -> System.out.print(AuditCommand.run(arguments));
        case "health" -> exitCode = HealthCommand.run(arguments);
        case "recover" -> System.out.print(recover(arguments, failStop));
        default ->
            throw new InvalidSettingException(
                "\"" + name + "\" is not a command; --help lists them");
      }
      System.out.flush();
      Runtime.getRuntime().halt(exitCode);
    } catch (InvalidSettingException e) {
      refuse(name, arguments, WRONG_SETTING, e);
    } catch (CommandFailedException e) {
      refuse(name, arguments, e.exitCode(), e);
    } catch (RuntimeException | Error e) {
      failStop.fail(name + " failed", e);
    }
  }

  private static void refuse(
      String name, List<String> arguments, int exitCode, RuntimeException why) {
    ProcessHalt.say(String.valueOf(why.getMessage()));
    if (name.equals("restore")) {
      RestoreCommand.readToTheEnd(arguments);
    }
    Runtime.getRuntime().halt(exitCode);
  }

  private static String recover(List<String> arguments, ProcessHalt failStop) {
    CommandArguments words = CommandArguments.of(arguments, Set.of(), Set.of(DISCARD_DAMAGED));
    words.requireNoObjects();
    Configuration configuration =
        Configuration.of(new SettingSource(words.settings(), System.getenv()));
    LoggingSetup.setUp(configuration.logging(), configuration.node());
    return RecoverCommand.run(
        new ModuleOptionsFactory(configuration, version()),
        words.options().containsKey(DISCARD_DAMAGED),
        failStop);
  }

  private static void run(List<String> arguments) {
    ProcessHalt failStop = new ProcessHalt();
    try {
      Configuration configuration = Configuration.of(new SettingSource(arguments, System.getenv()));
      LoggingSetup.setUp(configuration.logging(), configuration.node());
      rememberNamesBriefly();
      Logger log = Logger.getLogger("scheduled-db");
      configuration.warnings().forEach(log::warning);
      CompletableFuture<Node> started = new CompletableFuture<>();
      // Before the start, so that a stop that is asked for amid it is one in order, too.
      ShutdownHook.set(started, log);
      Node node = Node.start(configuration, version(), failStop);
      started.complete(node);
      // After the start, because Ratis sets one that only logs.
      Thread.setDefaultUncaughtExceptionHandler(
          (thread, failure) -> uncaught(thread, failure, failStop, log));
      String scheme = configuration.tls() == null ? "http" : "https";
      Event.of("started")
          .with("version", version())
          .with("cluster_name", configuration.cluster().name())
          .with("url", scheme + "://" + configuration.http().host() + ":" + node.httpPort())
          .with("raft_port", node.raftPort())
          .with("data_dir", configuration.dataDirectory().toString())
          .info("scheduled-db runs");
      SecurityWarnings.of(configuration).forEach(log::warning);
    } catch (InvalidSettingException e) {
      // Halts, because parts of a node that started may keep the process alive.
      ProcessHalt.halt(WRONG_SETTING, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      failStop.fail("could not start", e);
    }
  }

  /// A node that is started anew somewhere else keeps its name and gets another address.
  private static void rememberNamesBriefly() {
    Security.setProperty("networkaddress.cache.ttl", "5");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /// A thread that died of an exception is told; after an error of the machine nothing can be
  /// relied on.
  private static void uncaught(Thread thread, Throwable failure, ProcessHalt failStop, Logger log) {
    if (failure instanceof VirtualMachineError) {
      failStop.fail("thread " + thread.getName() + " failed", failure);
    }
    log.log(Level.SEVERE, "thread " + thread.getName() + " ended by an exception", failure);
  }

  private static String version() {
    ModuleDescriptor module = Main.class.getModule().getDescriptor();
    return module == null ? "unversioned" : module.rawVersion().orElse("unversioned");
  }

  private static String help() {
    StringBuilder help =
        new StringBuilder("scheduled-db: a job scheduler that makes HTTP calls on time.\n\n");
    help.append("Commands for users, who ask a server (COMMAND --help says more):\n");
    help.append(new CommandLineClient().summary());
    help.append("\nCommands for operators:\n").append(COMMANDS);
    help.append(
        "Settings, as flags or environment variables (--http-port 9090, HTTP_PORT=9090):\n");
    for (Setting setting : Setting.values()) {
      help.append(LINE.formatted(setting.flag(), setting.meaning()));
    }
    help.append(LINE.formatted("--help", "show this help"));
    return help.append(LINE.formatted("--version", "show the version")).toString();
  }
}
