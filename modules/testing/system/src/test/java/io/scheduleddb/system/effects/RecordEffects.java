package io.scheduleddb.system.effects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The entry point of `scripts/record-effects`. Its arguments are an image, the directory of the
/// programs, that of the release's recordings, and a temporary one.
final class RecordEffects {
  private static final int GENERATED_PROGRAMS = 24;

  /// A program is recorded only if it has the same effects after each of these disturbances.
  private static final List<Integer> DISTURBANCES = List.of(1, 2, 5);

  private RecordEffects() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path recordings = Path.of(arguments[2]);
    boolean isComplete = true;
    try (TestNodeProcess node = new TestNodeProcess(Path.of(arguments[0]))) {
      for (Program program : programs(Path.of(arguments[1]))) {
        if (!Files.exists(Recording.file(recordings, program))) {
          isComplete &= record(program, node, recordings, Path.of(arguments[3]));
        }
      }
    }
    System.exit(isComplete ? 0 : 1);
  }

  private static List<Program> programs(Path directory) throws IOException {
    List<Program> programs = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        programs.add(Program.read(file));
      }
    }
    for (int seed = 1; seed <= GENERATED_PROGRAMS; seed++) {
      programs.add(GeneratedProgram.of(seed));
    }
    return programs;
  }

  private static boolean record(Program program, TestNodeProcess node, Path recordings, Path work)
      throws IOException, InterruptedException {
    Recording first = ProgramRun.of(program, node, work, 0);
    for (int disturbance : DISTURBANCES) {
      Recording repeated = ProgramRun.of(program, node, work, disturbance);
      List<String> differences = new Differences(List.of(first, repeated)).between(first, repeated);
      if (!differences.isEmpty()) {
        System.err.println(program.name() + " isn't recorded, because its effects vary:");
        differences.stream().limit(20).forEach(line -> System.err.println("  " + line));
        return false;
      }
    }
    first.write(recordings);
    System.out.println("Recorded " + program.name());
    return true;
  }
}
