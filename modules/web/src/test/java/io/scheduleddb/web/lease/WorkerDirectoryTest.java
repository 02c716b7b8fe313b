package io.scheduleddb.web.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.InProcessScheduler;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.StubCluster;
import io.scheduleddb.web.StubReplicator;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WorkerDirectoryTest {
  private static final Instant NOW = InProcessScheduler.NOW;

  private final RecentWorkers recent = new RecentWorkers();

  private static LeaseRequest poll(String queue, @Nullable String worker, String... handlers) {
    return new LeaseRequest(queue, List.of(handlers), worker, 1, null);
  }

  @Test
  void forgetsAWorkerAfterAMinute() {
    recent.seen(poll("q", "w", "h"), NOW);
    assertEquals(Set.of("q"), recent.of(Set.of("q"), NOW.plus(RecentWorkers.RETENTION)).keySet());
    assertEquals(Map.of(), recent.of(Set.of("q"), NOW.plusSeconds(61)));
  }

  @Test
  void aNamespaceWithEverChangingWorkersDisplacesOnlyItsOwn() {
    recent.seen(poll("quiet/q", "w", "h"), NOW);
    IntStream.range(0, 50_000).forEach(i -> recent.seen(poll("noisy/q", "w" + i, "h"), NOW));
    Map<String, List<WorkerStatus>> found = recent.of(Set.of("quiet/q", "noisy/q"), NOW);
    assertEquals(1, found.get("quiet/q").size());
    assertTrue(found.get("noisy/q").size() < RecentWorkers.MAX_BYTES / 256);
    assertEquals(WorkerStatus.MAX_PER_QUEUE, WorkerDirectory.merged(found.get("noisy/q")).size());
  }

  @Test
  void addsTheWorkersOfTheMembersThatRespond() {
    RecentWorkers remote = new RecentWorkers();
    remote.seen(poll("q", "wörker", "b", "c"), NOW);
    remote.seen(poll("q", null, "x"), NOW);
    remote.seen(poll("unasked", "w", "x"), NOW);
    recent.seen(poll("q", "wörker", "a"), NOW.minusSeconds(1));
    WorkerDirectory directory = new WorkerDirectory(recent, new WaitingWorkers());
    WorkerStatus local = new WorkerStatus("wörker", List.of("a"), 0, NOW.minusSeconds(1));
    try (InProcessScheduler scheduler = new InProcessScheduler()) {
      StubCluster cluster = new StubCluster();
      NodeServices node =
          new NodeServices(
              scheduler.services(),
              new StubReplicator(),
              () -> RunningServer.STORAGE,
              cluster::respond,
              cluster,
              scheduler::now,
              CallSettings.NONE);
      directory.connect(
          link(request ->
              CompletableFuture.completedFuture(
                  new WorkerDirectory(remote, new WaitingWorkers()).respond(request, NOW))));
      Map<String, List<WorkerStatus>> all = directory.pollers(Set.of("q"), node, true).byQueue();
      assertEquals(Set.of("q"), all.keySet());
      assertEquals(
          List.of(
              new WorkerStatus("", List.of("x"), 0, NOW),
              new WorkerStatus("wörker", List.of("a", "b", "c"), 0, NOW)),
          WorkerDirectory.merged(all.get("q")));
      assertEquals(List.of(local), directory.pollers(Set.of("q"), node, false).byQueue().get("q"));
      remote.seen(poll("other/q", "w", "x"), NOW);
      WorkerDirectory.Pollers own =
          directory.pollers(Set.of(RecentWorkers.everyQueue(NamespaceName.DEFAULT)), node, true);
      assertEquals(Set.of("q", "unasked"), own.byQueue().keySet());
      assertTrue(own.isComplete());

      directory.connect(link(_ -> CompletableFuture.failedFuture(new IOException("refused"))));
      assertFalse(directory.pollers(Set.of("q"), node, true).isComplete());
      assertEquals(List.of(local), directory.pollers(Set.of("q"), node, true).byQueue().get("q"));
    }
  }

  /// Returns a link whose `send` passes the message to `member`.
  private static PeerLink link(Function<byte[], CompletableFuture<byte[]>> member) {
    return (PeerLink)
        Proxy.newProxyInstance(
            PeerLink.class.getClassLoader(),
            new Class<?>[] {PeerLink.class},
            (_, _, arguments) -> member.apply((byte[]) arguments[2]));
  }
}
