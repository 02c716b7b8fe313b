package io.scheduleddb.testkit.fuzzing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A deliberately introduced bug, defined by a fragment of one source file and its replacement.
///
/// A mutation is stored as a text file. The first line describes the fault and the second names the
/// source file. The fragment and its replacement follow, each after a `---` line. The fragment must
/// occur exactly once in the source.
///
/// @param name the file name without its extension
/// @param source the path relative to the project root
public record Mutation(String name, String what, Path source, String piece, String replacement) {
  /// The directory of the mutation files, relative to the project root.
  public static final Path FOLDER = Path.of("modules/testing/testkit/src/mutations");

  private static final String ENDING = ".mutation";

  /// Returns all mutations, sorted by name.
  public static List<Mutation> all(Path project) {
    try (Stream<Path> files = Files.list(project.resolve(FOLDER))) {
      return files
          .filter(file -> file.toString().endsWith(ENDING))
          .sorted()
          .map(Mutation::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Mutation read(Path file) {
    String[] parts = text(file).split("\n---\n", -1);
    String[] head = parts[0].split("\n");
    if (parts.length != 3 || head.length != 2) {
      throw new IllegalArgumentException(file + " isn't a mutation");
    }
    String name = file.getFileName().toString().replace(ENDING, "");
    return new Mutation(name, head[0], Path.of(head[1]), parts[1], parts[2].stripTrailing());
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the mutated source text.
  ///
  /// @throws IllegalStateException if the fragment doesn't occur exactly once in the source
  public String apply(Path project) {
    String original = text(project.resolve(source));
    int at = original.indexOf(piece);
    if (at < 0 || original.indexOf(piece, at + 1) >= 0) {
      throw new IllegalStateException(
          "mutation " + name + ": the fragment doesn't occur exactly once in " + source);
    }
    return original.substring(0, at) + replacement + original.substring(at + piece.length());
  }
}
