package io.scheduleddb.system.effects;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// A program with the effect of each of its steps. Its file has both on alternate lines, so a later
/// change to the program or its generator can't change what a release is compared with.
record Recording(Program program, List<JsonObject> effects) {
  private static final String SUFFIX = ".txt.gz";

  static Path file(Path directory, Program program) {
    return directory.resolve(program.name() + SUFFIX);
  }

  /// Reads the recordings of one release, in the order of their names.
  static List<Recording> readAll(Path directory) throws IOException {
    List<Recording> recordings = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        recordings.add(read(file));
      }
    }
    return recordings;
  }

  private static Recording read(Path file) throws IOException {
    List<String> steps = new ArrayList<>();
    List<JsonObject> effects = new ArrayList<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      List<String> lines = new String(in.readAllBytes(), UTF_8).lines().toList();
      for (int i = 0; i < lines.size(); i += 2) {
        steps.add(lines.get(i));
        effects.add(Jsons.parse(lines.get(i + 1).strip()).asJsonObject());
      }
    }
    String name = file.getFileName().toString().replace(SUFFIX, "");
    return new Recording(new Program(name, steps), effects);
  }

  /// Writes a new file, and fails if one exists.
  void write(Path directory) throws IOException {
    Files.createDirectories(directory);
    Path file = file(directory, program);
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      for (int i = 0; i < effects.size(); i++) {
        out.write((program.lines().get(i) + "\n  " + effects.get(i) + "\n").getBytes(UTF_8));
      }
    }
  }
}
