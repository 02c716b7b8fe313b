package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the burst of [BenchScenarios#deliveries] with db-scheduler on PostgreSQL, using the same
/// sink, HTTP client and options.
///
/// For each node of the Scheduled-DB cluster, the benchmark simulates one machine with a CPU quota.
/// Each machine runs an instance of db-scheduler, and the first machine also runs the database.
final class PeerBenchmark implements AutoCloseable {
  private static final String INSTANCE = "io.scheduleddb.bench.peer.PeerInstance";

  private final PostgresServer database;
  private final List<Instance> instances = new ArrayList<>();
  private @Nullable CpuQuota quota;

  private record Instance(Process process, Writer input, BufferedReader output) {
    /// Sends a command and waits for it to finish.
    void send(String command) throws IOException {
      input.write(command + "\n");
      input.flush();
      awaitReady();
    }

    void awaitReady() throws IOException {
      String line = output.readLine();
      if (!"ready".equals(line)) {
        throw new IllegalStateException("unexpected output from db-scheduler: " + line);
      }
    }
  }

  private PeerBenchmark(Path programs) throws IOException, InterruptedException {
    database = PostgresServer.start(programs);
  }

  /// Returns the missing prerequisite, or null if there is none.
  static @Nullable String missing() throws IOException {
    if (PostgresServer.programs() == null) {
      return "PostgreSQL isn't installed";
    }
    return classPath().isEmpty() ? "db-scheduler isn't on the class path" : null;
  }

  /// Returns db-scheduler's class path, which `scripts/bench` gets from Maven.
  private static String classPath() {
    return System.getProperty("bench.peer", "");
  }

  static BurstResult deliveries(BenchOptions options) throws IOException, InterruptedException {
    Path programs = PostgresServer.programs();
    if (programs == null) {
      throw new IllegalStateException(missing());
    }
    int jobs = options.number("jobs", 20_000);
    try (PeerBenchmark peer = new PeerBenchmark(programs);
        SinkServer sink = new SinkServer(jobs)) {
      for (int i = 0; i < options.number("nodes", 1); i++) {
        peer.startInstance();
      }
      int ahead = options.number("ahead", 15);
      peer.warmUp(options.number("warmup", 0), ahead);
      Instant due = BenchScenarios.ahead(ahead);
      peer.create("b", jobs, due, sink);
      BenchScenarios.checkInTime(due);
      peer.limit(options.number("quota", 0));
      BenchScenarios.awaitInstant(due);
      CpuTime all = CpuTime.of(peer.machines().stream().flatMap(List::stream).toList());
      CpuTime first = CpuTime.of(peer.machines().getFirst());
      sink.await(jobs, due);
      double cpu = all.seconds();
      return new BurstResult(new Arrivals(sink, jobs, i -> due), jobs, cpu, first.seconds());
    }
  }

  private void startInstance() throws IOException {
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-Dslf4j.internal.verbosity=ERROR",
                "-cp",
                classPath(),
                INSTANCE,
                database.url())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    Instance instance =
        new Instance(
            process,
            process.outputWriter(StandardCharsets.UTF_8),
            process.inputReader(StandardCharsets.UTF_8));
    instances.add(instance);
    instance.awaitReady();
  }

  private void warmUp(int jobs, int ahead) throws IOException, InterruptedException {
    if (jobs > 0) {
      try (SinkServer sink = new SinkServer(jobs)) {
        Instant due = BenchScenarios.ahead(ahead);
        create("w", jobs, due, sink);
        sink.await(jobs, due);
      }
    }
  }

  private void create(String prefix, int jobs, Instant due, SinkServer sink) throws IOException {
    instances
        .getFirst()
        .send("%s %d %d %s".formatted(prefix, jobs, due.toEpochMilli(), sink.url()));
  }

  private void limit(int percent) throws IOException {
    quota = percent == 0 ? null : CpuQuota.of(machines(), percent);
  }

  private List<List<Long>> machines() throws IOException {
    List<List<Long>> machines = new ArrayList<>();
    for (Instance instance : instances) {
      machines.add(new ArrayList<>(List.of(instance.process.pid())));
    }
    machines.getFirst().addAll(database.processes());
    return machines;
  }

  @Override
  public void close() {
    instances.forEach(each -> each.process.destroyForcibly().onExit().join());
    database.close();
    if (quota != null) {
      quota.close();
    }
  }
}
