package io.scheduleddb.bench;

import io.scheduleddb.bench.EverydayWorkload.Language;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The processes that run the commands of [EverydayWorkload] against one system.
final class EverydayClient implements AutoCloseable {
  private static final int DEFAULT_CONCURRENCY = 10;
  private static final int CLEANUP_CONCURRENCY = 100;

  /// A turn begins with a few jobs that don't count, which reopen the connections that were idle.
  private static final int LEAD_IN_JOBS = 50;

  private static final int LEAD_IN_RATE = 200;

  /// Behind one address, the request that ends a stopping worker's poll can reach another node, and
  /// the poll then stays open for seconds. Turns rotate through queues, so that it gets no jobs.
  private static final int QUEUES = 32;

  private final PeerProcess node;

  /// The workers that aren't in `node`.
  private final Map<Language, PeerProcess> workers = new EnumMap<>(Language.class);

  private int turns;

  private EverydayClient(PeerProcess node) {
    this.node = node;
  }

  static EverydayClient ofPeer(String peer, List<String> urls) throws IOException {
    return new EverydayClient(PeerProcess.everyday(peer, urls));
  }

  /// Starts the clients that the workloads need, with one address for all nodes.
  ///
  /// @param sdk the directory of the built TypeScript SDK
  static EverydayClient of(BenchCluster nodes, String sdk, List<EverydayWorkload> workloads)
      throws IOException, InterruptedException {
    String url = ServiceAddress.create(nodes.ports());
    EverydayClient client =
        new EverydayClient(PeerProcess.everyday("scheduled-db", List.of(url), sdk, nodes.key()));
    List<Language> languages = workloads.stream().map(EverydayWorkload::language).toList();
    if (languages.contains(Language.PYTHON)) {
      client.workers.put(Language.PYTHON, PeerProcess.python("backlog_worker", url, nodes.key()));
    }
    if (languages.contains(Language.JAVA)) {
      client.workers.put(Language.JAVA, PeerProcess.java("BacklogWorker", url, nodes.key()));
    }
    return client;
  }

  /// Does what precedes the measured time.
  void prepare(EverydayWorkload workload, int jobs) throws IOException {
    int queues = turns++ % QUEUES;
    node.ask("queues", queues);
    worker(workload).ask("queues", queues);
    if (workload.isDrain()) {
      node.ask("fill", jobs);
    }
    node.ask("analyze");
    if (workload.slots == 0) {
      node.ask("start", DEFAULT_CONCURRENCY);
      if (jobs > 0) {
        node.ask("plain", LEAD_IN_JOBS, LEAD_IN_RATE, 0);
      }
    }
  }

  /// Runs a prepared workload, and returns the command's response.
  ///
  /// @param rate the jobs per second, if the workload is paced
  /// @param seed chooses the random arrivals; not 0
  String run(EverydayWorkload workload, int jobs, int rate, int seed) throws IOException {
    if (workload.slots > 0) {
      worker(workload).ask(workload.command, jobs, workload.slots, workload.handlerMillis());
      return node.ask("settle");
    }
    return workload.isSequential()
        ? node.ask(workload.command, jobs, workload.backgroundRate(), seed)
        : node.ask(workload.command, jobs, rate, workload.isRandom() ? seed : 0);
  }

  /// Leaves the queues empty and without a worker.
  void cleanUp(EverydayWorkload workload, int jobs) throws IOException {
    if (workload.leavesBacklog()) {
      node.ask("drain", jobs, CLEANUP_CONCURRENCY, 0);
      node.ask("settle");
    }
    worker(workload).ask("stop");
  }

  private PeerProcess worker(EverydayWorkload workload) {
    return workers.getOrDefault(workload.language(), node);
  }

  @Override
  public void close() {
    node.close();
    workers.values().forEach(PeerProcess::close);
  }
}
