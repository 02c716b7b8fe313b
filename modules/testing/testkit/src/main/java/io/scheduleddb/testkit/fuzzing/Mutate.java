package io.scheduleddb.testkit.fuzzing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// Implements `scripts/mutate`: applies each [Mutation] to a copy of its module and reports the
/// first seed that breaks a promise. The exit code is 1 if a mutation goes undetected.
///
/// The arguments are the names of mutations (default: all) and `--seeds FROM-TO` (default:
/// 1-20000). `--only KIND` runs only one kind of history.
public final class Mutate {
  private static final Path PROJECT = Path.of("");

  /// The module whose tests contain the simulation's entry point.
  private static final String SCHEDULER = "io.scheduleddb.scheduler";

  private static final Path WORK = Path.of("target/mutations");
  private static final Pattern FOUND = Pattern.compile("(?m)^(\\d+) (\\w+)$");

  private final String modulePath;
  private final List<String> options;

  private Mutate(String modulePath, List<String> options) {
    this.modulePath = modulePath;
    this.options = options;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> names = new ArrayList<>(List.of(arguments));
    List<String> options = new ArrayList<>(List.of("--seeds", "1-20000"));
    for (String option : List.of("--seeds", "--only")) {
      int at = names.indexOf(option);
      if (at >= 0) {
        options.addAll(List.of(names.remove(at), names.remove(at)));
      }
    }
    Mutate mutate = new Mutate(System.getProperty("jdk.module.path"), options);
    boolean all = true;
    for (Mutation mutation : Mutation.all(PROJECT)) {
      if (names.isEmpty() || names.contains(mutation.name())) {
        all &= mutate.isFound(mutation);
      }
    }
    System.exit(all ? 0 : 1);
  }

  private boolean isFound(Mutation mutation) throws IOException, InterruptedException {
    Path classes = WORK.resolve(mutation.name()).resolve("classes");
    Matcher found = FOUND.matcher(compile(mutation, classes) ? play(mutation, classes) : "");
    boolean broken = found.find();
    System.out.printf(
        "%-28s %-32s %s%n",
        mutation.name(),
        broken ? found.group(2) + " at seed " + found.group(1) : "NOT FOUND",
        mutation.what());
    return broken;
  }

  /// Runs the simulation against the mutated classes and returns its output.
  private String play(Mutation mutation, Path classes) throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder simulation =
        new ProcessBuilder(
            java,
            "-XX:+UseParallelGC",
            // Most mutations are found in seconds, too soon for the optimizing JIT compiler
            // (C2) to pay off.
            "-XX:TieredStopAtLevel=1",
            "-p",
            classes + ":" + modulePath,
            "--add-modules",
            "io.scheduleddb.testkit",
            "--add-reads",
            SCHEDULER + "=io.scheduleddb.testkit",
            "--patch-module",
            SCHEDULER + "=modules/scheduler/target/test-classes",
            "-m",
            SCHEDULER + "/io.scheduleddb.scheduler.SimulateMain");
    simulation.command().addAll(options);
    Process process = simulation.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    Files.writeString(WORK.resolve(mutation.name()).resolve("output.txt"), output);
    return output;
  }

  /// Compiles the mutated module and returns whether compilation succeeded.
  private boolean compile(Mutation mutation, Path classes) throws IOException {
    Path sources = sources(mutation.source());
    Path copy = WORK.resolve(mutation.name()).resolve("src");
    List<String> words =
        new ArrayList<>(List.of("-nowarn", "-p", modulePath, "-d", classes.toString()));
    try (Stream<Path> files = Files.walk(PROJECT.resolve(sources))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        Path target = copy.resolve(sources.relativize(file));
        Files.createDirectories(target.getParent());
        boolean changed = file.equals(mutation.source());
        Files.writeString(target, changed ? mutation.apply(PROJECT) : Files.readString(file));
        words.add(target.toString());
      }
    }
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    return javac.run(System.out, System.err, words.toArray(String[]::new)) == 0;
  }

  /// Returns the source root of the module that contains `source`.
  private static Path sources(Path source) {
    int depth = 0;
    while (!source.subpath(0, depth + 1).endsWith("src/main/java")) {
      depth++;
    }
    return source.subpath(0, depth + 1);
  }
}
