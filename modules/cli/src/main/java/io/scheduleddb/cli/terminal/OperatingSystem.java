package io.scheduleddb.cli.terminal;

/// Identifies the operating system, for the commands that depend on its programs.
public final class OperatingSystem {
  private static final String NAME = System.getProperty("os.name");

  private OperatingSystem() {}

  public static boolean isWindows() {
    return NAME.startsWith("Windows");
  }

  /// Refuses to run a command that controls processes through Linux's tools on another system.
  public static void requireLinux(String command) {
    if (!NAME.equals("Linux")) {
      throw CliException.usage(
          "%s needs Linux, but this is %s; run it in a container".formatted(command, NAME));
    }
  }
}
