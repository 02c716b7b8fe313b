package io.scheduleddb.consensus;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An in-process cluster of real nodes that can join and leave, connected by one [DirectLink].
public final class TestCluster implements AutoCloseable {
  public static final Duration WAIT_TIMEOUT = Duration.ofSeconds(20);

  final DirectLink link = new DirectLink();
  public final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Path directory;
  private final ConsensusOptions.Limits limits;
  UUID clusterId = UUID.fromString("0198c0de-0000-7000-8000-000000000001");

  public TestCluster(Path directory, ConsensusOptions.Limits limits) {
    this.directory = directory;
    this.limits = limits;
  }

  /// Returns limits under which the log is compacted every few entries.
  static ConsensusOptions.Limits tiny() {
    return new ConsensusOptions.Limits(10_000, 32L << 20, 1, 1 << 20, 2 << 20, 1, 10, 64L << 20, 1);
  }

  /// One node, running or not.
  public final class Node {
    public final Peer self;
    public final FileStateMachine machine = new FileStateMachine();
    final CompletableFuture<String> removed = new CompletableFuture<>();
    public final CompletableFuture<String> failed = new CompletableFuture<>();
    Consumer<Path> copyPreparation = _ -> {};
    final AtomicInteger leaderChanges = new AtomicInteger();
    private final int port;

    /// How far this node's system clock is ahead of the others'.
    volatile Duration ahead = Duration.ZERO;

    /// The cluster's limits, unless a test overrides them before the start.
    ConsensusOptions.Limits limits = TestCluster.this.limits;

    /// Whether its disk is full, and the size of its store.
    volatile boolean isFull;

    volatile long storeBytes = 1_000;

    ClusterClock clock = newClock();
    @Nullable RatisReplicator replicator;

    Node(String id, int port) {
      this.port = port;
      self = new Peer(id, "127.0.0.1:" + port, "http-" + id);
    }

    private ClusterClock newClock() {
      return new ClusterClock(() -> Instant.now().plus(ahead), System::nanoTime);
    }

    ConsensusOptions options(boolean founder) {
      clock = newClock();
      return TestNodes.withClock(
          TestNodes.options(self, clusterId, founder, port, raft(), limits), clock);
    }

    private Telemetry.Log countingLeaders() {
      return new Telemetry.Log() {
        @Override
        public void leaderChanged() {
          leaderChanges.incrementAndGet();
        }
      };
    }

    private Capacity disk() {
      return new Capacity() {
        @Override
        public @Nullable String shortage() {
          return isFull ? FULL : null;
        }

        @Override
        public long storeBytes() {
          return storeBytes;
        }
      };
    }

    Path raft() {
      return directory.resolve(self.id()).resolve("raft");
    }

    RatisReplicator start(boolean founder) {
      FailStop failStop = (what, cause) -> failed.complete(what + ": " + cause);
      RatisReplicator started =
          new RatisReplicatorBuilder(options(founder), machine, link, failStop)
              .telemetry(countingLeaders())
              .capacity(disk())
              .prepareCopiesWith(copyPreparation)
              .onRemoved(() -> removed.complete(self.id()))
              .start();
      link.connect(self.httpAddress(), started.linkHandler());
      link.serve(self.httpAddress(), machine);
      replicator = started;
      return started;
    }

    public RatisReplicator replicator() {
      if (replicator == null) {
        throw new IllegalStateException(self.id() + " doesn't run");
      }
      return replicator;
    }

    boolean leads() {
      return replicator != null && replicator.division().getInfo().isLeaderReady();
    }

    /// Stops the node without a leadership transfer.
    void crash() throws Exception {
      RatisReplicator crashed = replicator();
      crashed.division().getRaftServer().close();
      replicator = null;
      crashed.close();
    }

    void stop() {
      replicator().close();
      replicator = null;
    }
  }

  Node node(String id) {
    return nodes.computeIfAbsent(id, each -> new Node(each, TestNodes.freePort()));
  }

  /// Returns a new peer at the address of a stopped one.
  Node nodeAtAddressOf(Node old, String id) {
    return nodes.computeIfAbsent(id, each -> new Node(each, old.port));
  }

  /// Forms a cluster by adding these nodes one by one.
  public void form(String... ids) {
    node(ids[0]).start(true);
    for (int i = 1; i < ids.length; i++) {
      String id = ids[i];
      node(id).start(false);
      Await.LONG.until(id + " is added", () -> tryToAdd(id));
    }
  }

  /// Returns false if an election interrupts the change, after which a joining node also retries.
  private boolean tryToAdd(String id) {
    try {
      add(id, null);
      return true;
    } catch (ProblemException e) {
      if (e.problem().kind() != Problem.Kind.UNAVAILABLE) {
        throw e;
      }
      return false;
    }
  }

  /// Stops a node without a leadership transfer, and makes its HTTP address unreachable.
  public void kill(String id) throws Exception {
    link.cut(node(id).self.httpAddress());
    node(id).crash();
  }

  void add(String id, @Nullable String instead) {
    leader().replicator().membership().add(node(id).self, true, instead, WAIT_TIMEOUT);
  }

  public Node leader() {
    return Await.SHORT
        .untilValue(
            "a node leads",
            () -> nodes.values().stream().filter(Node::leads).findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  List<String> members() {
    return leader().replicator().view().members().stream().map(Member::id).sorted().toList();
  }

  /// Submits one `DeleteJob` at a time, and retries when that is safe.
  public void write(int from, int to) {
    for (int i = from; i < to; i++) {
      Command command = new JobCommand.DeleteJob(new JobId("j" + i));
      Await.SHORT.until(
          command + " is applied", () -> isDone(leader().replicator().submit(command)));
    }
  }

  /// Appends large entries, about a dozen of which fill a segment.
  void fill(int entries) {
    for (int i = 0; i < entries; i++) {
      Command heavy = new SlotCommand.GrantSlot(i, 1, List.of("n".repeat(900 << 10)));
      leader().replicator().submit(heavy).join();
    }
  }

  private static boolean isDone(CompletableFuture<Reply> response) {
    try {
      return response.join() instanceof Reply.Done;
    } catch (CompletionException e) {
      if (e.getCause() instanceof ProblemException) {
        return false;
      }
      throw e;
    }
  }

  /// Waits until the node has applied the deletions up to `to`, in order and each at least once.
  void awaitWritten(String id, int to) {
    List<String> all = IntStream.range(0, to).mapToObj(i -> "j" + i).toList();
    Await.SHORT.untilValue(
        id + " has applied " + to + " deletions",
        () -> node(id).machine.deleted().stream().distinct().toList(),
        it -> it.equals(all));
  }

  @Override
  public void close() {
    stop();
  }

  /// Stops all nodes, the leader last.
  void stop() {
    nodes.values().stream()
        .filter(each -> each.replicator != null)
        .sorted((a, b) -> Boolean.compare(a.leads(), b.leads()))
        .forEach(Node::stop);
  }
}
