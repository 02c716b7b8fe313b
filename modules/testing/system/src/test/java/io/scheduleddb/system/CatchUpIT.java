package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node that was down and a new node catch up although the log has been truncated. Only
/// `scripts/soak` runs this test. In a regular run, [FullDiskIT] and [BackupIT] install snapshots.
@Timeout(7200)
class CatchUpIT {
  /// Enough to force a truncation, which happens every 64 MB and keeps 1,000 entries. The jobs are
  /// small enough for 1,000 of them to take less than that, and with few clients most entries hold
  /// one job.
  private static final long LOG_BYTES = 100_000_000;

  /// How many large jobs are created between two checks for a truncation.
  private static final int ROUND = 100;

  private static final int CLIENTS = 2;
  private static final int BATCH = 1_000;

  private static final int PAYLOAD = 40_000;

  @TempDir private Path folder;

  @Test
  void aLaggingNodeAndANewNodeCatchUpFromASnapshot() throws Exception {
    Duration timeout = WAIT_TIMEOUT.multipliedBy(5);
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      ServerProcess leader = cluster.form(WAIT_TIMEOUT);
      createSmallJobs(leader, Clusters.soak("jobs", BATCH));
      ServerProcess away = cluster.others(leader).getFirst();
      long knows = Objects.requireNonNull(NodeStatus.of(away.api())).appliedIndex();
      away.kill();
      String payload = ",\"payload\":\"" + "x".repeat(PAYLOAD) + '"';
      for (long jobs = 0; firstInLogs(cluster) <= knows + 1; jobs += ROUND) {
        assertTrue(jobs * PAYLOAD < LOG_BYTES, "the log wasn't cut: " + firstInLogs(cluster));
        fill(cluster, "large" + jobs + "-", payload);
      }

      away.start();
      cluster.awaitMembers(timeout, cluster.nodes());
      cluster.add(Map.of()).start();
      cluster.awaitMembers(timeout, cluster.nodes());
      Operator operator = new Operator(away.api());
      assertEquals(1, operator.contentHashes(cluster.nodes(), timeout).size());
      Clusters.create(cluster.node(4), "after");
    }
  }

  private static void createSmallJobs(ServerProcess node, int count) throws Exception {
    String jobs = "[" + String.join(",", nCopies(BATCH, "{" + Clusters.LATER + "}")) + "]";
    for (int created = 0; created < count; created += BATCH) {
      Map<String, String> key = Map.of("Idempotency-Key", "batch-" + created);
      Response response = node.api().send("POST", "/jobs/batch", jobs, key);
      while (response.status() == 429 || response.status() == 503) {
        response = node.api().send("POST", "/jobs/batch", jobs, key);
      }
      assertTrue(response.isOk() && response.body().endsWith("\"refused\":0}"), response::body);
    }
  }

  /// Creates one round of jobs through all running nodes.
  private static void fill(ServerCluster cluster, String name, String more) throws Exception {
    AtomicInteger next = new AtomicInteger();
    List<ServerProcess> nodes = cluster.running();
    try (ExecutorService writers = Executors.newFixedThreadPool(CLIENTS)) {
      List<Callable<Integer>> work = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        ServerProcess node = nodes.get(i % nodes.size());
        work.add(() -> {
          for (int n = next.getAndIncrement(); n < ROUND; n = next.getAndIncrement()) {
            create(node, name + n, more);
          }
          return ROUND;
        });
      }
      for (Future<Integer> writer : writers.invokeAll(work)) {
        assertEquals(ROUND, writer.get());
      }
    }
  }

  private static void create(ServerProcess node, String id, String more) throws Exception {
    String job = "{\"id\":\"" + id + "\"," + Clusters.LATER + more + "}";
    Response response = node.api().post("/jobs", job);
    boolean mayExist = false;
    while (response.status() == 429 || response.status() == 503) {
      mayExist |= response.status() == 503;
      response = node.api().post("/jobs", job);
    }
    assertTrue(response.isOk() || mayExist && response.status() == 409, response.body());
  }

  /// Returns the first index that any running node has in its log.
  private static long firstInLogs(ServerCluster cluster) throws IOException {
    long first = Long.MAX_VALUE;
    for (ServerProcess node : cluster.running()) {
      first = Math.min(first, firstInLog(node));
    }
    return first;
  }

  /// Returns the first index in a node's log, from the segment names `log_<first>-<last>` and
  /// `log_inprogress_<first>`.
  private static long firstInLog(ServerProcess node) throws IOException {
    // Only names are read, because the node may delete or rename a segment meanwhile.
    try (Stream<Path> files = Files.list(segments(node))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("log_(inprogress_)?\\d+(-\\d+)?"))
          .map(name -> name.replaceFirst("log_(inprogress_)?", "").replaceFirst("-.*", ""))
          .mapToLong(Long::parseLong)
          .min()
          .orElseThrow();
    }
  }

  /// Returns the directory of a node's log segments, `raft/<group>/current`.
  private static Path segments(ServerProcess node) throws IOException {
    try (Stream<Path> groups = Files.list(node.data().resolve("raft"))) {
      return groups
          .map(group -> group.resolve("current"))
          .filter(Files::isDirectory)
          .findFirst()
          .orElseThrow();
    }
  }
}
