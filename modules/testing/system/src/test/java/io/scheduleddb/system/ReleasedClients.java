package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Programs that were written for release 1.0, and that use a cluster while it is upgraded. The
/// Java program runs twice: with the client of that release, and with the current client, because
/// applications may be upgraded before the cluster.
///
/// Each program works in rounds until the file `stop` exists, and exits with an error if a request
/// fails. It prints `expect ID` for each job that must be called, and `round` after each round.
final class ReleasedClients implements AutoCloseable {
  private static final Path SOURCES = Path.of("src/test/resources/upgrade").toAbsolutePath();

  private final Receiver receiver = new Receiver().on("/broken", Behavior.status(500));
  private final List<Program> programs = new ArrayList<>();
  private final List<ServerProcess> nodes;
  private final Path folder;

  private record Program(Process process, Path log) {
    String output() {
      return log.getFileName() + ":\n" + MonitoringFiles.text(log);
    }

    long rounds() {
      return output().lines().filter("round"::equals).count();
    }
  }

  /// Starts the programs, unless the release has no clients.
  ReleasedClients(Release release, List<ServerProcess> nodes, Path folder) throws Exception {
    this.nodes = nodes;
    this.folder = Files.createDirectories(folder);
    if (release.hasClients()) {
      startJava("old-java", release.javaClient());
      startJava(
          "new-java",
          Path.of(
              ScheduledDbClient.class.getProtectionDomain().getCodeSource().getLocation().toURI()));
      String program = release.image().resolve("bin/scheduled-db").toString();
      start("old-cli", "sh", SOURCES.resolve("cli-load.sh").toString(), program);
    }
  }

  private void startJava(String name, Path client) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
    String source = SOURCES.resolve("ClientLoad.java").toString();
    start(
        name,
        java,
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        client.toString(),
        source);
  }

  private void start(String name, String... program) throws IOException {
    List<String> command = new ArrayList<>(List.of(program));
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
      Await.LONG.until(
          "the client finishes another round",
          () -> program.rounds() > rounds || !program.process().isAlive());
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
  }
}
