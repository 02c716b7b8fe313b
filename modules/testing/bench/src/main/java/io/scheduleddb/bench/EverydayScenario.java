package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Measures what a job costs when jobs arrive one at a time or a worker has few slots, so that few
/// of them share a log entry, and in a burst. All systems start once and take turns with each
/// [EverydayWorkload]. The nodes of a cluster use the compiler options of a pod with at most one
/// CPU, unless `--both-compilers` is set.
final class EverydayScenario {
  private static final String SDK = "modules/sdks/typescript/target/package";
  private static final int WARMUP_RATE = 100;

  /// Ratis checks each message for a timeout after five seconds, which isn't a cost of being idle.
  private static final Duration COOLING_TIME = Duration.ofSeconds(5);

  private final BenchOptions options;
  private final int nodes;
  private final List<EverydayWorkload> workloads;
  private final List<EverydaySystem> systems = new ArrayList<>();
  private final Deque<Runnable> cleanups = new ArrayDeque<>();

  /// The value of each round, by row and by the name of the system.
  private final Map<String, Map<String, List<Double>>> samples = new LinkedHashMap<>();

  private @Nullable BenchArchiver archiver;

  EverydayScenario(BenchOptions options) {
    this.options = options.or("nodes", 3).or("image", "target/scheduled-db");
    nodes = this.options.number("nodes", 0);
    workloads = EverydayWorkload.selected(options, nodes);
  }

  String measure() throws IOException, InterruptedException {
    try {
      startImages();
      startPeers();
      for (EverydaySystem system : systems) {
        warmUp(system);
      }
      for (int round = 1; round <= options.number("rounds", 5); round++) {
        long start = System.nanoTime();
        for (EverydayWorkload workload : workloads) {
          measure(workload, round);
        }
        System.err.printf("round %d took %.0f s%n", round, (System.nanoTime() - start) / 1e9);
      }
      return table() + (archiver == null ? "" : archiver.replay());
    } finally {
      cleanups.forEach(Runnable::run);
    }
  }

  private void startImages() throws IOException, InterruptedException {
    BenchCluster ours = start(options);
    add(EverydaySystem.of("this image", ours, SDK, EverydayWorkload.values()));
    if (options.has("archived")) {
      archiver = new BenchArchiver(ours);
      cleanups.push(archiver::close);
    }
    String otherSdk = options.text("sdk", SDK);
    if (options.has("with")) {
      String image = options.text("with", "");
      add(
          EverydaySystem.of(
              image, start(options.with("image", image)), otherSdk, EverydayWorkload.values()));
    }
    if (options.has("sdk")) {
      add(
          EverydaySystem.of(
              "this image with --sdk",
              ours,
              otherSdk,
              EverydayWorkload.EVEN_20,
              EverydayWorkload.FOUR_SLOTS,
              EverydayWorkload.ONE_SLOT));
    }
  }

  private BenchCluster start(BenchOptions settings) throws IOException, InterruptedException {
    String image = settings.text("image", "");
    String compiler = "@" + Path.of(image, "lib/small-cpu-limit.options").toAbsolutePath();
    String jvm = compiler + " " + System.getenv().getOrDefault("SCHEDULED_DB_JVM_OPTIONS", "");
    BenchCluster cluster =
        nodes == 1 || options.has("both-compilers")
            ? BenchCluster.start(settings)
            : BenchCluster.start(settings, Map.of("SCHEDULED_DB_JVM_OPTIONS", jvm));
    cleanups.push(cluster::close);
    cluster.limited();
    return cluster;
  }

  private void startPeers() throws IOException, InterruptedException {
    for (String peer : options.text("peers", "bullmq,etcd").split(",", -1)) {
      switch (peer) {
        case "none" -> {}
        case "unsecured" -> {
          BenchCluster cluster = start(options.without("secured"));
          add(EverydaySystem.of("this image, unsecured", cluster, SDK, EverydayWorkload.values()));
        }
        case "bullmq" -> {
          List<RedisServer> servers = new ArrayList<>();
          while (servers.size() < nodes) {
            servers.add(servers.isEmpty() ? new RedisServer() : servers.getFirst().addReplica());
            cleanups.push(servers.getLast()::close);
          }
          add(EverydaySystem.of(servers));
        }
        case "graphile" -> add(EverydaySystem.of("Graphile Worker", peer, startPostgres()));
        case "graphile-batched" ->
            add(EverydaySystem.of("Graphile Worker, batched", peer, startPostgres()));
        case "etcd" -> {
          EtcdCluster etcd = new EtcdCluster(nodes);
          cleanups.push(etcd::close);
          etcd.start();
          add(EverydaySystem.of(etcd));
        }
        default ->
            throw new IllegalArgumentException(
                "--peers has %s; expected bullmq, graphile, graphile-batched, etcd, unsecured or none"
                    .formatted(peer));
      }
    }
  }

  /// Starts a primary, and a standby for each further node.
  private List<PostgresServer> startPostgres() throws IOException, InterruptedException {
    Path programs = PostgresServer.programs();
    if (programs == null) {
      throw new IllegalStateException("Graphile Worker needs PostgreSQL, which isn't installed");
    }
    List<PostgresServer> servers = new ArrayList<>();
    while (servers.size() < nodes) {
      servers.add(
          servers.isEmpty() ? PostgresServer.start(programs) : servers.getFirst().addStandby());
      cleanups.push(servers.getLast()::close);
    }
    return servers;
  }

  private void add(EverydaySystem system) {
    cleanups.push(system::close);
    systems.add(system);
  }

  /// The first workload gets `--warmup` jobs on each new cluster. The others share most of its
  /// code, and peers have no compiler to wait for, so they get a tenth.
  private void warmUp(EverydaySystem system) throws IOException {
    int jobs = options.number("warmup", nodes == 1 ? 10_000 : 3000);
    boolean cold =
        system.nodes() != null && system.workloads().size() == EverydayWorkload.values().length;
    List<String> commands = new ArrayList<>();
    for (EverydayWorkload workload : workloads) {
      String command = workload.command + " " + workload.prefetch() + " " + workload.hasAllUrls();
      if (system.workloads().contains(workload) && !commands.contains(command)) {
        system.warmUp(workload, cold && commands.isEmpty() ? jobs : jobs / 10, WARMUP_RATE);
        commands.add(command);
      }
    }
  }

  private void measure(EverydayWorkload workload, int round)
      throws IOException, InterruptedException {
    if (workload == EverydayWorkload.IDLE) {
      Await.pause(COOLING_TIME);
    }
    for (EverydaySystem system : round % 2 == 0 ? systems.reversed() : systems) {
      if (system.workloads().contains(workload)) {
        Map<String, Double> figures =
            system.measure(workload, options.number("seconds", 8), round, options.has("threads"));
        figures.forEach((figure, value) ->
            samples
                .computeIfAbsent(workload + ": " + figure, _ -> new HashMap<>())
                .computeIfAbsent(system.name(), _ -> new ArrayList<>())
                .add(value));
      }
    }
  }

  /// Returns a Markdown table of the medians. Each further system also has the median and the range
  /// of this image's ratio to it.
  private String table() {
    StringBuilder table = new StringBuilder("| figure |");
    systems.forEach(system -> table.append(' ').append(system.name()).append(" |"));
    table.append("\n|---|").append("---|".repeat(systems.size())).append('\n');
    samples.forEach((row, values) -> {
      List<Double> ours = values.getOrDefault(systems.getFirst().name(), List.of());
      table.append(String.format(Locale.ROOT, "| %s | %.2f |", row, Median.of(ours)));
      for (EverydaySystem system : systems.subList(1, systems.size())) {
        table.append(cell(ours, values.getOrDefault(system.name(), List.of())));
      }
      table.append('\n');
    });
    return table.toString();
  }

  private static String cell(List<Double> ours, List<Double> theirs) {
    if (theirs.isEmpty()) {
      return " |";
    }
    List<Double> ratios =
        IntStream.range(0, ours.size())
            .mapToObj(i -> ours.get(i) / theirs.get(i))
            .sorted()
            .toList();
    return String.format(
        Locale.ROOT,
        " %.2f (ratio %.2f, %.2f to %.2f) |",
        Median.of(theirs),
        Median.of(ratios),
        ratios.getFirst(),
        ratios.getLast());
  }
}
