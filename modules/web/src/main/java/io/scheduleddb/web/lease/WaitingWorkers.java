package io.scheduleddb.web.lease;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.lease.LeaseRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The polls that wait on this node for work. Thread-safe.
///
/// A signal wakes one poll for each set of handlers that waits for the queue, however many polls
/// there are. One signal may stand for many executions, so a poll that gets leases passes it on. A
/// poll listens for signals before it looks for work, and therefore misses none.
public final class WaitingWorkers {
  /// How often every queue is signaled anyway. This covers work that appears without a signal, as
  /// when the node installs a snapshot, and a signal whose poll failed.
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

  /// The polls by queue and handlers, longest waiting first.
  private final Map<String, Map<List<String>, Set<Poll>>> polls = new HashMap<>();

  /// The open polls that have a request ID, in order of arrival.
  private final Map<Identity, SequencedSet<Poll>> byIdentity = new HashMap<>();

  private boolean rechecking;

  /// What makes a poll the repetition of another.
  private record Identity(String queue, @Nullable String worker, @Nullable String requestId) {}

  /// Registers a poll, and ends the poll that it repeats if that one is still waiting.
  public synchronized Poll add(LeaseRequest request) {
    Poll poll = new Poll(request);
    polls
        .computeIfAbsent(request.queue(), _ -> new HashMap<>())
        .computeIfAbsent(request.handlers(), _ -> new LinkedHashSet<>())
        .add(poll);
    if (request.requestId() != null) {
      SequencedSet<Poll> same =
          byIdentity.computeIfAbsent(poll.identity, _ -> new LinkedHashSet<>());
      if (!same.isEmpty()) {
        same.getLast().superseded = true;
        same.getLast().signal.complete(null);
      }
      same.add(poll);
    }
    if (!rechecking) {
      rechecking = true;
      Thread.ofVirtual().name("lease-recheck").start(this::recheckUntilIdle);
    }
    return poll;
  }

  /// Signals that a queue may have work.
  public synchronized void signal(String queue) {
    polls.getOrDefault(queue, Map.of()).values().forEach(WaitingWorkers::wakeOne);
  }

  /// Returns up to `limit` different workers that wait for a handler. The name is empty for those
  /// that give none.
  synchronized List<String> workers(String queue, String handler, int limit) {
    return polls.getOrDefault(queue, Map.of()).entrySet().stream()
        .filter(group -> group.getKey().contains(handler))
        .flatMap(group -> group.getValue().stream())
        .map(poll -> Objects.requireNonNullElse(poll.request.worker(), ""))
        .distinct()
        .limit(limit)
        .toList();
  }

  /// Wakes a poll for `handler` of another worker than that of `request`, and returns whether there
  /// was one.
  synchronized boolean wakeOther(LeaseRequest request, String handler) {
    Optional<Poll> other =
        polls.getOrDefault(request.queue(), Map.of()).entrySet().stream()
            .filter(group -> group.getKey().contains(handler))
            .flatMap(group -> group.getValue().stream())
            .filter(poll -> !Objects.equals(poll.request.worker(), request.worker()))
            .findFirst();
    other.ifPresent(poll -> poll.signal.complete(null));
    return other.isPresent();
  }

  /// Prefers an idle poll to one that is looking for work, which may be waiting for the log.
  private static void wakeOne(Set<Poll> group) {
    Poll chosen = null;
    for (Poll poll : group) {
      if (!poll.signal.isDone() && (chosen == null || poll.idle)) {
        chosen = poll;
        if (poll.idle) {
          break;
        }
      }
    }
    if (chosen != null) {
      chosen.signal.complete(null);
    }
  }

  private void recheckUntilIdle() {
    try {
      do {
        Thread.sleep(RECHECK_INTERVAL);
      } while (recheck());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean recheck() {
    polls.keySet().forEach(this::signal);
    rechecking = !polls.isEmpty();
    return rechecking;
  }

  private synchronized Poll earliestLike(Poll poll) {
    SequencedSet<Poll> same = byIdentity.get(poll.identity);
    return same == null ? poll : same.getFirst();
  }

  private synchronized void remove(Poll poll) {
    LeaseRequest request = poll.request;
    SequencedSet<Poll> same = byIdentity.get(poll.identity);
    if (same != null && same.remove(poll) && same.isEmpty()) {
      byIdentity.remove(poll.identity);
    }
    Map<List<String>, Set<Poll>> groups = Objects.requireNonNull(polls.get(request.queue()));
    Set<Poll> group = Objects.requireNonNull(groups.get(request.handlers()));
    group.remove(poll);
    // A poll that got all that it asked for wakes two others, so a backlog reaches all workers
    // after a few log entries instead of one entry for each worker.
    int successors = poll.leased >= request.max() ? 2 : poll.leased > 0 ? 1 : 0;
    for (int i = poll.signal.isDone() ? -1 : 0; i < successors; i++) {
      wakeOne(group);
    }
    if (group.isEmpty()) {
      groups.remove(request.handlers());
    }
    if (groups.isEmpty()) {
      polls.remove(request.queue());
    }
  }

  /// One poll, whose methods only its request's thread calls.
  public final class Poll implements AutoCloseable {
    private final LeaseRequest request;
    private final Identity identity;
    private final CountDownLatch closed = new CountDownLatch(1);
    private CompletableFuture<@Nullable Void> signal = new CompletableFuture<>();
    private boolean idle;
    private volatile boolean superseded;
    private int leased;

    private Poll(LeaseRequest request) {
      this.request = request;
      this.identity = new Identity(request.queue(), request.worker(), request.requestId());
    }

    /// Waits until the polls that this one repeats have ended. Until then, their leases may not be
    /// committed yet, and this poll would miss them.
    ///
    /// @throws ProblemException if `timeout` passes first
    public void awaitEarlier(Duration timeout) {
      long deadline = System.nanoTime() + timeout.toNanos();
      for (Poll first = earliestLike(this); !first.equals(this); first = earliestLike(this)) {
        if (!first.awaitClose(deadline - System.nanoTime())) {
          throw new ProblemException(
              Problem.Kind.UNAVAILABLE,
              "an earlier poll with the same request_id is still in progress");
        }
      }
    }

    private boolean awaitClose(long nanos) {
      try {
        return closed.await(nanos, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    /// Records that the poll found no work, and returns the signal to wait for.
    public CompletableFuture<?> idle() {
      synchronized (WaitingWorkers.this) {
        idle = true;
        return signal;
      }
    }

    /// Accepts the signal. Returns whether to look for work again, which a poll that has been
    /// repeated must leave to its repetition.
    public boolean resume() {
      synchronized (WaitingWorkers.this) {
        if (!superseded) {
          idle = false;
          signal = new CompletableFuture<>();
        }
        return !superseded;
      }
    }

    /// Returns whether the poll has been repeated. Any thread may call this.
    public boolean isSuperseded() {
      return superseded;
    }

    /// Records how many leases the poll got.
    public void leased(int count) {
      leased = count;
    }

    @Override
    public void close() {
      remove(this);
      closed.countDown();
    }
  }
}
