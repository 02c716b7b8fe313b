package io.scheduleddb.bench;

import static io.scheduleddb.bench.EverydayWorkload.EVEN_100;
import static io.scheduleddb.bench.EverydayWorkload.EVEN_20;
import static io.scheduleddb.bench.EverydayWorkload.IDLE;
import static io.scheduleddb.bench.EverydayWorkload.RESULT;
import static io.scheduleddb.bench.EverydayWorkload.STEPS;
import static io.scheduleddb.bench.EverydayWorkload.WEBHOOKS;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.PostgresServer;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The servers and the client of one column of [EverydayScenario].
///
/// @param nodes the cluster, or null for a peer
record EverydaySystem(
    String name,
    PeerProcess client,
    List<Long> servers,
    Set<EverydayWorkload> workloads,
    @Nullable BenchCluster nodes)
    implements AutoCloseable {
  private static final int DEFAULT_CONCURRENCY = 10;
  private static final int CLEANUP_CONCURRENCY = 100;

  /// The time for workers to open their polls, and for the last outcomes to reach every node.
  private static final Duration SETTLING_TIME = Duration.ofMillis(250);

  static EverydaySystem of(
      String name, BenchCluster nodes, String sdk, EverydayWorkload... workloads)
      throws IOException {
    // A single worker polls the first node. Behind a Service, most workers reach a follower.
    List<ServerProcess> all = new ArrayList<>(nodes.cluster().nodes());
    all.sort(Comparator.comparing(nodes.leader()::equals));
    List<String> urls = all.stream().map(ServerProcess::url).toList();
    PeerProcess client = PeerProcess.everyday("scheduled-db", urls, sdk, nodes.key());
    List<Long> servers = all.stream().map(ServerProcess::pid).toList();
    return new EverydaySystem(name, client, servers, Set.of(workloads), nodes);
  }

  static EverydaySystem of(List<RedisServer> redis) throws IOException {
    return new EverydaySystem(
        "BullMQ",
        PeerProcess.everyday("bullmq", redis.stream().map(RedisServer::url).toList()),
        redis.stream().map(RedisServer::pid).toList(),
        EnumSet.complementOf(EnumSet.of(WEBHOOKS, STEPS)),
        null);
  }

  static EverydaySystem of(String name, String peer, List<PostgresServer> postgres)
      throws IOException {
    List<Long> servers = new ArrayList<>();
    for (PostgresServer server : postgres) {
      servers.add(server.pid());
    }
    return new EverydaySystem(
        name,
        PeerProcess.everyday(peer, postgres.stream().map(PostgresServer::connectionUri).toList()),
        servers,
        EnumSet.complementOf(EnumSet.of(WEBHOOKS, STEPS, RESULT)),
        null);
  }

  static EverydaySystem of(EtcdCluster etcd) throws IOException {
    PeerProcess client = PeerProcess.everyday("etcd", etcd.urls());
    return new EverydaySystem("etcd", client, etcd.pids(), Set.of(EVEN_20, EVEN_100, IDLE), null);
  }

  /// Enqueues `jobs` jobs of a workload's kind at `rate` per second, without measuring them.
  void warmUp(EverydayWorkload workload, int jobs, int rate) throws IOException {
    prepare(workload, jobs);
    run(workload, jobs, rate, 0);
    cleanUp(workload, jobs);
  }

  /// Runs a workload, and returns its figures by name.
  ///
  /// @param seed chooses the random arrivals; not 0
  /// @param profile whether to print the CPU time of each group of threads
  Map<String, Double> measure(EverydayWorkload workload, int seconds, int seed, boolean profile)
      throws IOException, InterruptedException {
    int jobs = workload.rate * seconds;
    prepare(workload, jobs);
    long firstIndex = commitIndex();
    Await.pause(SETTLING_TIME);
    ThreadProfile threads = profile && nodes != null ? new ThreadProfile(nodes) : null;
    CpuTime cpu = CpuTime.withChildren(servers);
    long start = System.nanoTime();
    if (workload == IDLE) {
      Await.pause(Duration.ofSeconds(seconds));
    }
    String delays = run(workload, jobs, workload.rate, seed);
    double elapsed = (System.nanoTime() - start) / 1e9;
    Await.pause(SETTLING_TIME);
    double cpuSeconds = cpu.seconds();
    double cores = cpuSeconds / (elapsed + SETTLING_TIME.toMillis() / 1e3);
    if (threads != null) {
      System.out.printf("%s, %s%n%s", name, workload, threads.per(jobs == 0 ? seconds : jobs));
    }
    Map<String, Double> figures = new LinkedHashMap<>();
    if (workload == IDLE || workload == EVEN_100) {
      figures.put("millicores per node", cores * 1000 / servers.size());
    }
    if (jobs > 0 && workload.backgroundRate() == 0) {
      figures.put("CPU per job, ms", cpuSeconds * 1000 / jobs);
      if (nodes != null) {
        figures.put("log entries per job", (commitIndex() - firstIndex) / (double) jobs);
      }
    }
    if (workload.slots > 0) {
      figures.put("jobs per second", jobs / elapsed);
    }
    if (!delays.isEmpty()) {
      long[] micros = Arrays.stream(delays.split(" ")).mapToLong(Long::parseLong).toArray();
      if (workload.isSequential()) {
        // The elapsed time also includes the wait for the last of the other jobs.
        figures.put("jobs per second", jobs * 1e6 / Arrays.stream(micros).sum());
      }
      Percentiles percentiles = new Percentiles(micros, micros.length);
      figures.put("p50, ms", percentiles.at(50) / 1e3);
      figures.put("p99, ms", percentiles.at(99) / 1e3);
    }
    cleanUp(workload, jobs);
    return figures;
  }

  private void prepare(EverydayWorkload workload, int jobs) throws IOException {
    client.ask("connect", workload.hasAllUrls() ? 1 : 0);
    if (workload.isDrain()) {
      client.ask("fill", jobs);
    }
    client.ask("analyze");
    if (workload.slots == 0) {
      client.ask("start", DEFAULT_CONCURRENCY);
    }
  }

  private String run(EverydayWorkload workload, int jobs, int rate, int seed) throws IOException {
    if (jobs == 0) {
      return "";
    }
    if (workload.slots > 0) {
      return client.ask(workload.command, jobs, workload.slots, workload.prefetch());
    }
    return workload.isSequential()
        ? client.ask(workload.command, jobs, workload.backgroundRate(), seed)
        : client.ask(workload.command, jobs, rate, workload.isRandom() ? seed : 0);
  }

  private void cleanUp(EverydayWorkload workload, int jobs) throws IOException {
    if (workload.leavesBacklog()) {
      client.ask("drain", jobs, CLEANUP_CONCURRENCY, 0);
    }
    if (workload.slots == 0) {
      client.ask("stop");
    }
  }

  private long commitIndex() throws IOException, InterruptedException {
    if (nodes == null) {
      return 0;
    }
    Object index = nodes.send("GET", "/debug/cluster", "").json().get("commit_index");
    return ((Number) Objects.requireNonNull(index)).longValue();
  }

  @Override
  public void close() {
    client.close();
  }
}
