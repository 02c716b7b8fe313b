package io.scheduleddb.web.lease;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.service.NodeServices;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds the workers that poll any node, by asking each member for its [RecentWorkers].
/// Thread-safe.
///
/// The request lists queue names, one on each line. The response has four values for each worker,
/// as [DataOutputStream] writes them: its queue, its name, its handlers separated by spaces, and
/// the time of its latest poll in milliseconds.
///
/// A request that consists of a queue, a space and a handler asks for [WaitingWorkers] instead.
/// Release 1.5 knows no such queue, and responds with none.
public final class WorkerDirectory {
  /// A member that doesn't respond in time only leaves its workers out.
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  /// The [#TIMEOUT] of a request that delays a poll.
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(50);

  private static final int MAX_RESPONSE_BYTES = 256 << 10;

  private final RecentWorkers local;
  private final WaitingWorkers waiting;
  private volatile @Nullable PeerLink link;

  /// @param isComplete false if a member didn't respond, or had to shorten its response
  public record Pollers(Map<String, List<WorkerStatus>> byQueue, boolean isComplete) {}

  public WorkerDirectory(RecentWorkers local, WaitingWorkers waiting) {
    this.local = local;
    this.waiting = waiting;
  }

  /// Sets the link to the other members. A test node has none.
  public void connect(PeerLink link) {
    this.link = link;
  }

  /// Returns the workers of those of `queues` that have any. A worker may be listed several times.
  ///
  /// @param askMembers false to return only the workers that poll this node
  public Pollers pollers(Set<String> queues, NodeServices node, boolean askMembers) {
    Map<String, List<WorkerStatus>> all = local.of(queues, node.clock().instant());
    boolean isComplete =
        !askMembers || queues.isEmpty() || ask(String.join("\n", queues), TIMEOUT, node, all);
    return new Pollers(all, isComplete);
  }

  /// Returns whether a worker other than that of `poll` waits for `handler`, and wakes it if it
  /// waits on this node.
  public boolean hasOtherWaiting(LeaseRequest poll, String handler, NodeServices node) {
    if (waiting.wakeOther(poll, handler)) {
      return true;
    }
    Map<String, List<WorkerStatus>> found = new HashMap<>();
    var _ = ask(poll.queue() + " " + handler, POLL_TIMEOUT, node, found);
    return found.getOrDefault(poll.queue(), List.of()).stream()
        .anyMatch(other -> !other.name().equals(poll.worker()));
  }

  /// Adds the other members' workers to `all`, and returns whether none is missing.
  private boolean ask(
      String text, Duration timeout, NodeServices node, Map<String, List<WorkerStatus>> all) {
    PeerLink peers = link;
    if (peers == null) {
      return true;
    }
    byte[] request = text.getBytes(StandardCharsets.UTF_8);
    ClusterView view = node.replicator().view();
    List<CompletableFuture<Optional<byte[]>>> responses = new ArrayList<>();
    for (ClusterView.Member member : view.members()) {
      String address = member.httpAddress();
      if (address != null && !member.id().equals(view.peer())) {
        responses.add(
            peers
                .send(address, PeerLink.Topic.WORKERS, request, timeout)
                .thenApply(Optional::of)
                .exceptionally(_ -> Optional.empty())
                .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS));
      }
    }
    List<byte[]> received = responses.stream().flatMap(each -> each.join().stream()).toList();
    received.forEach(response -> read(response, all));
    return received.size() == responses.size()
        && received.stream().allMatch(each -> each.length < MAX_RESPONSE_BYTES);
  }

  /// Responds to another member's request.
  public byte[] respond(byte[] request, Instant now) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (var queue : find(new String(request, StandardCharsets.UTF_8), now).entrySet()) {
        for (WorkerStatus worker : merged(queue.getValue())) {
          if (out.size() < MAX_RESPONSE_BYTES) {
            out.writeUTF(queue.getKey());
            out.writeUTF(worker.name());
            out.writeUTF(String.join(" ", worker.handlers()));
            out.writeLong(worker.lastSeen().toEpochMilli());
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private Map<String, List<WorkerStatus>> find(String request, Instant now) {
    String[] parts = request.split(" ", 2);
    if (parts.length == 1) {
      return local.of(Set.copyOf(request.lines().toList()), now);
    }
    // Of two workers, at least one isn't the one that asks.
    return Map.of(
        parts[0],
        waiting.workers(parts[0], parts[1], 2).stream()
            .map(name -> new WorkerStatus(name, List.of(parts[1]), 0, now))
            .toList());
  }

  private static void read(byte[] response, Map<String, List<WorkerStatus>> into) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(response))) {
      while (in.available() > 0) {
        List<WorkerStatus> workers = into.computeIfAbsent(in.readUTF(), _ -> new ArrayList<>());
        String name = in.readUTF();
        List<String> handlers = List.of(in.readUTF().split(" ", -1));
        workers.add(new WorkerStatus(name, handlers, 0, Instant.ofEpochMilli(in.readLong())));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("invalid list of workers from another node", e);
    }
  }

  /// Combines the entries that have the same name, and returns the most recently seen workers,
  /// ordered by name.
  public static List<WorkerStatus> merged(List<WorkerStatus> workers) {
    Map<String, WorkerStatus> byName = new HashMap<>();
    workers.forEach(worker -> byName.merge(worker.name(), worker, WorkerStatus::plus));
    return byName.values().stream()
        .sorted(Comparator.comparing(WorkerStatus::lastSeen).reversed())
        .limit(WorkerStatus.MAX_PER_QUEUE)
        .sorted(Comparator.comparing(WorkerStatus::name))
        .toList();
  }
}
