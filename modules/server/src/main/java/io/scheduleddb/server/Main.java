package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.cli.CommandLineClient;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.cluster.node.OutdatedMemberException;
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
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.dev.DevCommand;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.server.trust.SystemTrust;
import io.scheduleddb.server.zones.ZoneDataChoice;
import java.lang.module.ModuleDescriptor;
import java.security.Security;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/// The entry point: reads the settings, starts a node, and stops it on SIGTERM.
///
/// The exit code is 0 after a graceful shutdown, 64 (EX_USAGE) for an invalid setting, and 70
/// (EX_SOFTWARE) if the node could not start or continue. [CommandFailedException] lists the
/// additional exit codes of operator commands.
public final class Main {
  static final int WRONG_SETTING = 64;

  private static final String DEV = "dev";
  private static final String DISCARD_DAMAGED = "--discard-damaged";

  /// The commands that work on a node or its files. All others belong to the command-line client.
  private static final Set<String> OPERATOR_COMMANDS =
      Set.of("backup", "restore", "audit", "health", "recover");

  private Main() {}

  /// Runs a command, or starts a node and returns. A node keeps the process alive until it is
  /// stopped.
  public static void main(String[] arguments) {
    // The program's text is English, and programs read the numbers in it.
    Locale.setDefault(Locale.US);
    List<String> words = withHelpAsOption(List.of(arguments));
    String first = words.isEmpty() ? "" : words.getFirst();
    if (first.equals(DEV)) {
      dev(words.subList(1, words.size()));
    } else if (isClientCommand(first) || isAuditList(words)) {
      runClient(words);
    } else if (words.contains("--help") || first.equals("-h")) {
      System.out.print(ProgramHelp.of(first.startsWith("-") ? words.getLast() : first));
    } else if (words.contains("--version")) {
      System.out.println("scheduled-db " + version());
    } else if (first.isEmpty() || first.startsWith("--")) {
      run(words);
    } else {
      command(first, words.subList(1, words.size()));
    }
  }

  /// Turns `help COMMAND` into `COMMAND --help`, and `help settings` into `--help settings`.
  private static List<String> withHelpAsOption(List<String> words) {
    if (words.isEmpty() || !Set.of("help", "--help", "-h").contains(words.getFirst())) {
      return words;
    }
    List<String> topic = words.subList(1, words.size());
    return topic.contains(ProgramHelp.SETTINGS)
        ? List.of("--help", ProgramHelp.SETTINGS)
        : Stream.concat(topic.stream(), Stream.of("--help")).toList();
  }

  private static boolean isClientCommand(String first) {
    return first.startsWith("-")
        ? CommandLineClient.takes(first)
        : !first.isEmpty() && !OPERATOR_COMMANDS.contains(first);
  }

  /// `audit list` belongs to the command-line client, unlike `audit verify`.
  private static boolean isAuditList(List<String> words) {
    return words.size() > 1 && words.subList(0, 2).equals(List.of("audit", "list"));
  }

  /// Runs a command of the command-line client.
  private static void runClient(List<String> words) {
    try {
      prepareForCommand(List.of());
    } catch (InvalidSettingException e) {
      ProcessHalt.halt(WRONG_SETTING, String.valueOf(e.getMessage()));
    }
    Runtime.getRuntime().halt(new CommandLineClient().run(words));
  }

  /// Chooses the JVM's time zone data and CA certificates, before a command can use either.
  private static void prepareForCommand(List<String> arguments) {
    ZoneDataChoice.of(arguments, System.getenv()).install();
    SystemTrust.installLazily(System.getenv());
  }

  /// Runs a test node. Its data is deleted when the process exits, but not when it halts.
  private static void dev(List<String> arguments) {
    try {
      ZoneDataChoice zoneData = ZoneDataChoice.of(arguments, Map.of());
      zoneData.install();
      SystemTrust.installLazily(System.getenv());
      DevCommand.run(arguments, version(), new ProcessHalt());
      zoneData.warnIfIgnored();
    } catch (InvalidSettingException e) {
      ProcessHalt.say(String.valueOf(e.getMessage()));
      System.exit(WRONG_SETTING);
    } catch (RuntimeException e) {
      ProcessHalt.say("could not start: " + e.getMessage());
      System.exit(ProcessHalt.EXIT_CODE);
    }
  }

  /// Runs an operator command.
  private static void command(String name, List<String> arguments) {
    ProcessHalt failStop = new ProcessHalt();
    int exitCode = 0;
    try {
      prepareForCommand(arguments);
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
    try (ProgressLine progress = new ProgressLine("Verifying and recovering the node's data")) {
      LoggingSetup.setUp(
          configuration.logging(), configuration.node(), progress.erasing(System.out));
      return RecoverCommand.run(
          new ModuleOptionsFactory(configuration, version()),
          words.options().containsKey(DISCARD_DAMAGED),
          failStop);
    }
  }

  private static void run(List<String> arguments) {
    ProcessHalt failStop = new ProcessHalt();
    try {
      shortenDnsCaching();
      // These come early, because reading the other settings needs the time zone data and the CA
      // certificates.
      ZoneDataChoice zoneData = ZoneDataChoice.of(arguments, System.getenv());
      zoneData.install();
      SystemTrust trust = SystemTrust.install(System.getenv());
      Configuration configuration = Configuration.of(new SettingSource(arguments, System.getenv()));
      LoggingSetup.setUp(configuration.logging(), configuration.node());
      Logger log = Logger.getLogger("scheduled-db");
      configuration.warnings().forEach(log::warning);
      CompletableFuture<Node> started = new CompletableFuture<>();
      MigrationProgress migration = new MigrationProgress();
      // Installed first, so that a shutdown requested during startup is graceful too.
      ShutdownHook.set(started, migration, log);
      Node node = Node.start(configuration, version(), failStop, migration);
      started.complete(node);
      // Installed after startup, because Ratis installs a handler that only logs.
      Thread.setDefaultUncaughtExceptionHandler(
          (thread, failure) -> uncaught(thread, failure, failStop, log));
      zoneData.log();
      trust.log();
      String scheme = configuration.tls() == null ? "http" : "https";
      Event.of("started")
          .with("version", version())
          .with("cluster_name", configuration.cluster().name())
          .with("url", scheme + "://" + configuration.http().host() + ":" + node.httpPort())
          .with("raft_port", node.raftPort())
          .with("data_dir", configuration.dataDirectory().toString())
          .info("scheduled-db started");
      SecurityWarnings.of(configuration).forEach(log::warning);
    } catch (InvalidSettingException e) {
      // Halts, because components that have already started may keep the process alive.
      ProcessHalt.halt(WRONG_SETTING, String.valueOf(e.getMessage()));
    } catch (OutdatedMemberException e) {
      ProcessHalt.halt(ProcessHalt.EXIT_CODE, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      failStop.fail("could not start", e);
    }
  }

  /// Shortens DNS caching, because a rescheduled node keeps its name but gets a new address. The
  /// JVM reads these properties only once, so this must precede the first lookup.
  private static void shortenDnsCaching() {
    Security.setProperty("networkaddress.cache.ttl", "5");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  /// Logs an uncaught exception. A `VirtualMachineError` ends the process, because the JVM's state
  /// is no longer reliable.
  private static void uncaught(Thread thread, Throwable failure, ProcessHalt failStop, Logger log) {
    if (failure instanceof VirtualMachineError) {
      failStop.fail("thread " + thread.getName() + " failed", failure);
    }
    log.log(
        Level.SEVERE, "thread " + thread.getName() + " ended with an uncaught exception", failure);
  }

  private static String version() {
    ModuleDescriptor module = Main.class.getModule().getDescriptor();
    return module == null
        ? Objects.requireNonNullElse(
            Main.class.getPackage().getImplementationVersion(), "unversioned")
        : module.rawVersion().orElse("unversioned");
  }
}
