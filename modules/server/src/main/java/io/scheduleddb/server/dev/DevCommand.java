package io.scheduleddb.server.dev;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.process.ProcessHalt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/// `scheduled-db dev`: runs a test node until it is stopped or its parent process exits.
public final class DevCommand {
  private static final int KEY_BYTES = 32;
  private static final String WATCH_STDIN = "--watch-stdin";

  private DevCommand() {}

  /// Starts the node and returns. The node keeps the process alive.
  ///
  /// @param arguments the arguments after `dev`
  /// @throws io.scheduleddb.server.config.InvalidSettingException if a flag is invalid
  public static void run(List<String> arguments, String version, ProcessHalt failStop) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      System.out.print(DevSettings.help());
      return;
    }
    Path folder = folder();
    Thread clean = new Thread(() -> delete(folder), "stop");
    Runtime.getRuntime().addShutdownHook(clean);
    List<String> flags = arguments.stream().filter(each -> !each.equals(WATCH_STDIN)).toList();
    DevSettings settings = DevSettings.read(flags, folder, key(folder));
    Configuration configuration = settings.configuration();
    LoggingSetup.setUp(configuration.logging(), configuration.node(), System.err);
    DevNode node = new DevNode(settings, folder, version, failStop);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, folder), "stop"));
    Runtime.getRuntime().removeShutdownHook(clean);
    ParentWatch.start(arguments.contains(WATCH_STDIN), () -> System.exit(0));
    System.out.println(
        new JsonText()
            .with("url", node.url())
            .with("port", node.port())
            .with("pid", ProcessHandle.current().pid())
            .with("now", node.now().toString()));
  }

  private static Path folder() {
    try {
      return Files.createTempDirectory("scheduled-db-dev-");
    } catch (IOException e) {
      throw new UncheckedIOException("can't create a temporary directory", e);
    }
  }

  /// Generates an encryption key, so that tests can use secrets without any setup.
  private static Path key(Path folder) {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    try {
      return Files.writeString(folder.resolve("secrets.key"), HexFormat.of().formatHex(key) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " can't be written", e);
    }
  }

  private static void stop(DevNode node, Path folder) {
    node.close();
    delete(folder);
    // After SIGTERM the JVM would exit with 143, which looks like a failure.
    Runtime.getRuntime().halt(0);
  }

  private static void delete(Path folder) {
    try {
      DataDirectory.delete(folder);
    } catch (IOException e) {
      ProcessHalt.say(folder + " can't be deleted: " + e);
    }
  }
}
