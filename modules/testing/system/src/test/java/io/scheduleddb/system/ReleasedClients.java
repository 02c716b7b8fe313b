package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.PostgresServer;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Programs that were written for an earlier release, and that use a cluster while it is upgraded.
/// The Java programs run twice: with the libraries of that release, and with the current ones,
/// because applications may be upgraded before the cluster.
///
/// Each program works in rounds until the file `stop` exists, and exits with an error if a request
/// fails. It prints `expect ID` for each job that must be called, and `round` after each round.
final class ReleasedClients implements AutoCloseable {
  private static final Path SOURCES = Path.of("src/test/resources/upgrade").toAbsolutePath();

  /// The first round of a Java program includes its compilation.
  private static final Await ROUND = Await.within(Duration.ofMinutes(3));

  private final Receiver receiver = new Receiver().on("/broken", Behavior.status(500));
  private final List<Program> programs = new ArrayList<>();
  private final List<ServerProcess> nodes;
  private final Path folder;
  private @Nullable PostgresServer database;

  private record Program(Process process, Path log) {
    String output() {
      return log.getFileName() + ":\n" + MonitoringFiles.text(log);
    }

    long rounds() {
      return output().lines().filter("round"::equals).count();
    }
  }

  /// Starts the programs.
  ReleasedClients(Release release, List<ServerProcess> nodes, Path folder) throws Exception {
    this.nodes = nodes;
    this.folder = Files.createDirectories(folder);
    try {
      startWorkers(release);
      startClients(release);
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  private void startClients(Release release) throws Exception {
    start("old-java", java("ClientLoad", release.javaClient()));
    start("new-java", java("ClientLoad", ClientLibrary.CLIENT, ClientLibrary.JACKSON));
    String program = release.image().resolve("bin/scheduled-db").toString();
    start("old-cli", List.of("sh", SOURCES.resolve("cli-load.sh").toString()), program);
  }

  private void startWorkers(Release release) throws Exception {
    database =
        PostgresServer.start(
            Objects.requireNonNull(PostgresServer.programs(), "PostgreSQL is not installed"));
    String url = database.url();
    Path driver = location(Class.forName("org.postgresql.Driver"));
    Path outbox = location(Class.forName("io.scheduleddb.outbox.Outbox"));
    start("old-worker", java("WorkerLoad", release.javaClient(), release.outbox(), driver), url);
    start(
        "old-typescript",
        List.of("node", SOURCES.resolve("worker-load.mjs").toString()),
        release.typeScriptSdk().toString());
    String program = SOURCES.resolve("race_load.py").toString();
    start(
        "old-python",
        List.of("env", "PYTHONPATH=" + release.pythonSdk(), "python3", "-u", program));
    // The old outbox must be the one that creates the table.
    awaitRound();
    start(
        "new-worker",
        java("WorkerLoad", ClientLibrary.CLIENT, ClientLibrary.JACKSON, outbox, driver),
        url);
  }

  private static List<String> java(String program, Path... libraries) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin/java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        Stream.of(libraries).map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
        SOURCES.resolve(program + ".java").toString());
  }

  private static Path location(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private void start(String name, List<String> program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(arguments));
    command.addAll(List.of(name, receiver.url("")));
    nodes.forEach(node -> command.add(node.url()));
    Path log = folder.resolve(name + ".log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    programs.add(new Program(builder.start(), log));
  }

  /// Waits until each program has finished another round.
  void awaitRound() throws Exception {
    List<Long> before = programs.stream().map(Program::rounds).toList();
    for (int i = 0; i < programs.size(); i++) {
      Program program = programs.get(i);
      long rounds = before.get(i);
      ROUND.until(
          "the client finishes another round",
          () -> program.rounds() > rounds || !program.process().isAlive(),
          program::output);
      assertTrue(program.process().isAlive(), program::output);
    }
  }

  /// Stops the programs, and asserts that no request failed and that their jobs were called.
  void finish() throws Exception {
    Files.createFile(folder.resolve("stop"));
    for (Program program : programs) {
      assertTrue(
          program.process().waitFor(2, TimeUnit.MINUTES),
          () -> "timed out waiting until the client exits: " + program.output());
      assertEquals(0, program.process().exitValue(), program::output);
      Set<String> uncalled = new HashSet<>();
      program
          .output()
          .lines()
          .filter(line -> line.startsWith("expect "))
          .forEach(line -> uncalled.add(line.substring("expect ".length())));
      int expected = uncalled.size();
      receiver.received().stream().map(Received::job).forEach(uncalled::remove);
      assertEquals(Set.of(), uncalled, program::output);
      System.out.printf(
          "%d jobs completed in %d rounds of %s%n",
          expected, program.rounds(), program.log().getFileName());
    }
  }

  @Override
  public void close() {
    for (Program program : programs) {
      program.process().descendants().forEach(ProcessHandle::destroyForcibly);
      program.process().destroyForcibly().onExit().join();
    }
    receiver.close();
    if (database != null) {
      database.close();
    }
  }
}
