package io.scheduleddb.junit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Locates the {@code scheduled-db} executable. */
final class ProgramFinder {
  static final String PROPERTY = "scheduled-db.program";

  /** Deliberately outside the server's settings prefix, under which it rejects unknown names. */
  static final String VARIABLE = "SCHEDULED_DB";

  private static final String NAME = "scheduled-db";
  private static final Path USUAL = Path.of("/usr/bin", NAME);

  private ProgramFinder() {}

  static Path find() {
    return find(System.getProperty(PROPERTY), System::getenv);
  }

  /** Uses the configured location if there is one, and only otherwise searches the path. */
  static Path find(@Nullable String property, Function<String, @Nullable String> environment) {
    String variable = environment.apply(VARIABLE);
    if (property != null && !property.isBlank()) {
      return named(property, "the system property " + PROPERTY);
    }
    if (variable != null && !variable.isBlank()) {
      return named(variable, "the environment variable " + VARIABLE);
    }
    List<Path> places = new ArrayList<>();
    String path = environment.apply("PATH");
    for (String folder : (path == null ? "" : path).split(File.pathSeparator)) {
      if (!folder.isEmpty()) {
        places.add(Path.of(folder, NAME));
      }
    }
    places.add(USUAL);
    return places.stream()
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(missing()));
  }

  private static Path named(String place, String by) {
    Path program = Path.of(place);
    if (Files.isDirectory(program)) {
      program = program.resolve("bin").resolve(NAME);
    }
    if (!Files.isExecutable(program)) {
      throw new IllegalStateException(by + " names \"" + place + "\", which is not an executable");
    }
    return program;
  }

  private static String missing() {
    return "These tests need the program scheduled-db, which is neither on the path nor in /usr/bin."
        + " Install it, or name the file in the system property "
        + PROPERTY
        + " or in the environment variable "
        + VARIABLE
        + ", such as /opt/scheduled-db/bin/scheduled-db";
  }
}
