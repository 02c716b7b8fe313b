package io.scheduleddb.storage;

import java.io.File;
import java.nio.file.Path;

/// Runs a test program in a separate process, which can be killed.
public final class ChildJvm {
  private ChildJvm() {}

  /// @param program the class with the `main` method
  /// @param argument its only argument
  public static ProcessBuilder of(Class<?> program, Path argument) {
    String classes =
        String.join(
            File.pathSeparator,
            System.getProperty("jdk.module.path", ""),
            System.getProperty("java.class.path", ""),
            Path.of("target/test-classes").toAbsolutePath().toString());
    return new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--enable-native-access=ALL-UNNAMED",
        "-cp",
        classes,
        program.getName(),
        argument.toString());
  }
}
