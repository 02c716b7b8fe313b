package io.scheduleddb.bench;

import static io.scheduleddb.bench.EverydayWorkload.EVEN_100;
import static io.scheduleddb.bench.EverydayWorkload.EVEN_20;
import static io.scheduleddb.bench.EverydayWorkload.IDLE;
import static io.scheduleddb.bench.EverydayWorkload.RESULT;
import static io.scheduleddb.bench.EverydayWorkload.STEPS;
import static io.scheduleddb.bench.EverydayWorkload.WEBHOOKS;

import io.scheduleddb.testkit.cluster.PostgresServer;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Starts the servers and clients of [EverydayScenario], and stops them when it is closed.
final class EverydayServers implements AutoCloseable {
  private static final String SDK = "modules/sdks/typescript/target/package";

  private final BenchOptions options;
  private final int nodes;
  private final List<EverydayWorkload> workloads;
  private final List<String> peers;
  private final List<EverydaySystem> systems = new ArrayList<>();
  private final Deque<Runnable> cleanups = new ArrayDeque<>();

  EverydayServers(BenchOptions options, List<EverydayWorkload> workloads) {
    this.options = options;
    this.workloads = workloads;
    nodes = options.number("nodes", 0);
    peers = List.of(options.text("peers", "bullmq,etcd").split(",", -1));
  }

  /// Returns the systems in the order in which they were started.
  List<EverydaySystem> systems() {
    return List.copyOf(systems);
  }

  /// Starts each cluster of Scheduled-DB, and returns that of this image.
  BenchCluster startImages() throws IOException, InterruptedException {
    BenchCluster ours = startImage("this image", options, SDK);
    if (options.has("with")) {
      String image = options.text("with", "");
      startImage(image, options.with("image", image), options.text("sdk", SDK));
    }
    if (peers.contains("unsecured")) {
      startImage("this image, unsecured", options.without("secured"), SDK);
    }
    return ours;
  }

  private BenchCluster startImage(String name, BenchOptions settings, String sdk)
      throws IOException, InterruptedException {
    BenchCluster cluster = BenchCluster.start(settings);
    cleanups.push(cluster::close);
    cluster.limited();
    EverydayClient client = EverydayClient.of(cluster, sdk, workloads);
    cleanups.push(client::close);
    List<Long> servers = cluster.cluster().nodes().stream().map(ServerProcess::pid).toList();
    systems.add(new EverydaySystem(name, workloads, client, servers, cluster));
    return cluster;
  }

  /// Starts the other products.
  void startPeers() throws IOException, InterruptedException {
    for (String peer : peers) {
      switch (peer) {
        case "none", "unsecured" -> {}
        case "bullmq" -> startBullMq();
        case "graphile" -> startGraphileWorker("Graphile Worker", peer);
        case "graphile-batched" -> startGraphileWorker("Graphile Worker, batched", peer);
        case "etcd" -> startEtcd();
        default ->
            throw new IllegalArgumentException(
                "--peers has %s; expected bullmq, graphile, graphile-batched, etcd, unsecured or none"
                    .formatted(peer));
      }
    }
  }

  private void startBullMq() throws IOException, InterruptedException {
    List<RedisServer> servers = new ArrayList<>();
    while (servers.size() < nodes) {
      servers.add(servers.isEmpty() ? new RedisServer() : servers.getFirst().addReplica());
      cleanups.push(servers.getLast()::close);
    }
    addPeer(
        "BullMQ",
        EverydayClient.ofPeer("bullmq", servers.stream().map(RedisServer::url).toList()),
        servers.stream().map(RedisServer::pid).toList(),
        EnumSet.complementOf(EnumSet.of(WEBHOOKS, STEPS)));
  }

  /// Starts a primary, and a standby for each further node.
  private void startGraphileWorker(String name, String peer)
      throws IOException, InterruptedException {
    Path programs = PostgresServer.programs();
    if (programs == null) {
      throw new IllegalStateException("Graphile Worker needs PostgreSQL, which isn't installed");
    }
    List<PostgresServer> servers = new ArrayList<>();
    List<Long> processes = new ArrayList<>();
    while (servers.size() < nodes) {
      servers.add(
          servers.isEmpty() ? PostgresServer.start(programs) : servers.getFirst().addStandby());
      cleanups.push(servers.getLast()::close);
      processes.add(servers.getLast().pid());
    }
    addPeer(
        name,
        EverydayClient.ofPeer(peer, servers.stream().map(PostgresServer::connectionUri).toList()),
        processes,
        EnumSet.complementOf(EnumSet.of(WEBHOOKS, STEPS, RESULT)));
  }

  private void startEtcd() throws IOException, InterruptedException {
    EtcdCluster etcd = new EtcdCluster(nodes);
    cleanups.push(etcd::close);
    etcd.start();
    addPeer(
        "etcd",
        EverydayClient.ofPeer("etcd", etcd.urls()),
        etcd.pids(),
        Set.of(EVEN_20, EVEN_100, IDLE));
  }

  private void addPeer(
      String name, EverydayClient client, List<Long> servers, Set<EverydayWorkload> supported) {
    cleanups.push(client::close);
    List<EverydayWorkload> selected = workloads.stream().filter(supported::contains).toList();
    systems.add(new EverydaySystem(name, selected, client, servers, null));
  }

  @Override
  public void close() {
    cleanups.forEach(Runnable::run);
  }
}
