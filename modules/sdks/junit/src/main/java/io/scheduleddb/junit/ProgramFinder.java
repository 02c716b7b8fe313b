package io.scheduleddb.junit;

import io.scheduleddb.client.launch.BundledJar;
import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Locates the {@code scheduled-db} executable or the portable jar. */
final class ProgramFinder {
  static final String PROPERTY = "scheduled-db.program";

  /**
   * This name must not start with {@code SCHEDULED_DB_}, because the server refuses to start if it
   * finds an unknown variable with that prefix.
   */
  static final String VARIABLE = "SCHEDULED_DB";

  /** The portable jar in the artifact {@code scheduled-db-test}. */
  private static final String BUNDLED = "META-INF/scheduled-db/scheduled-db.jar";

  private static final String EXAMPLE =
      ", as in: export SCHEDULED_DB=/path/to/release/scheduled-db-VERSION.jar";
  private static final String NAME = "scheduled-db";
  private static final Path PACKAGE_LOCATION = Path.of("/usr/bin", NAME);

  private ProgramFinder() {}

  static Path find() {
    return find(System.getProperty(PROPERTY), System::getenv);
  }

  /** Returns the configured location if it is the URL of a running test node, or else null. */
  static @Nullable String configuredUrl() {
    String property = System.getProperty(PROPERTY, "");
    String location = property.isBlank() ? System.getenv().getOrDefault(VARIABLE, "") : property;
    return location.matches("https?://.*") ? location : null;
  }

  static boolean isJar(Path program) {
    return program.toString().endsWith(".jar");
  }

  /** Returns the configured location, or else the bundled jar, or else an installed executable. */
  static Path find(@Nullable String property, Function<String, @Nullable String> environment) {
    String variable = environment.apply(VARIABLE);
    if (property != null && !property.isBlank()) {
      return configuredProgram(property, "the system property " + PROPERTY);
    }
    if (variable != null && !variable.isBlank()) {
      return configuredProgram(variable, "the environment variable " + VARIABLE);
    }
    URL bundled = ProgramFinder.class.getClassLoader().getResource(BUNDLED);
    if (bundled != null) {
      return BundledJar.unpack(bundled);
    }
    List<Path> candidates = new ArrayList<>();
    String path = environment.apply("PATH");
    for (String folder : (path == null ? "" : path).split(File.pathSeparator)) {
      if (!folder.isEmpty()) {
        candidates.add(Path.of(folder, NAME));
      }
    }
    candidates.add(PACKAGE_LOCATION);
    return candidates.stream()
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(notFoundMessage()));
  }

  private static Path configuredProgram(String location, String source) {
    Path program = Path.of(location);
    if (Files.isDirectory(program)) {
      program = program.resolve("bin").resolve(NAME);
    }
    if (!(isJar(program) ? Files.isRegularFile(program) : Files.isExecutable(program))) {
      throw new IllegalStateException(
          source
              + " names \""
              + location
              + "\", which is not an executable or a jar; remove that setting to use the dependency io.scheduleddb:scheduled-db-test, or replace it"
              + EXAMPLE);
    }
    return program;
  }

  private static String notFoundMessage() {
    return "These tests need the program scheduled-db, which is neither on the path nor in /usr/bin."
        + " Add the test dependency io.scheduleddb:scheduled-db-test, which contains it, or name"
        + " the executable, the portable jar or a test node's URL in the system property "
        + PROPERTY
        + " or in the environment variable "
        + VARIABLE
        + EXAMPLE;
  }
}
