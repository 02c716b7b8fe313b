package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.web.body.MemoryPool;
import io.scheduleddb.web.connection.ClientConnection;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Serves one poll, on its request's thread.
///
/// While the poll waits, it reads only this node's store, because the log signals new work. Only an
/// empty response needs the leader's confirmation. The caller's API key is checked again after
/// that, or after the entry with its leases, when this node knows of every earlier revocation.
///
/// A lease that isn't delivered expires and costs an attempt. A poll therefore has the memory for
/// its response before it takes leases or is chosen, and a chosen poll always awaits its leases.
final class LongPoll {
  /// The memory for a lease with the largest payload and results of predecessors.
  private static final long LEASE_BYTES = 1_280 << 10;

  /// How long a repetition waits for the poll that it repeats, which may be waiting for the log.
  private static final Duration EARLIER_POLL_TIMEOUT = Duration.ofSeconds(5);

  /// A poll that has waited this long for memory looks again, because others may have taken its
  /// work.
  private static final Duration RECHECK_AFTER = Duration.ofMillis(1);

  /// How long a poll leaves a retry to another waiting worker. On another node, that needs a few
  /// round trips, so this limit matters only if it has just left or its node lags.
  private static final Duration HANDOVER_TIMEOUT = Duration.ofMillis(100);

  private final ApiRequest exchange;
  private final LeaseService service;
  private final LeaseRequest request;
  private final WaitingWorkers.Poll poll;
  private final WorkerDirectory directory;

  /// Filled by the thread that chooses the poll, and untouched by this one until the standby ends.
  private final MemoryPool.Part memoryIfChosen;

  private volatile boolean isDisconnected;

  /// Until when the retry that is next is left to another worker, in `nanoTime`; null without one.
  private @Nullable Long handoverEnd;

  LongPoll(
      ApiRequest exchange,
      LeaseRequest request,
      WaitingWorkers.Poll poll,
      WorkerDirectory directory) {
    this.exchange = exchange;
    this.service = exchange.parts().services().leases();
    this.request = request;
    this.poll = poll;
    this.directory = directory;
    this.memoryIfChosen = exchange.memory().sibling();
  }

  /// Returns the leases, or none if there is no work within `wait`.
  List<GrantedLease> run(Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    poll.awaitEarlier(EARLIER_POLL_TIMEOUT);
    if (wait.isPositive()) {
      ClientConnection.onDisconnect(() -> isDisconnected = true);
      if (ClientConnection.isDisconnected()) {
        return List.of();
      }
    }
    while (deadline - System.nanoTime() > 0) {
      try (memoryIfChosen;
          StandbyPoll standby = service.standBy(request, this::acceptChoice)) {
        List<GrantedLease> leases = look(standby, deadline);
        if (leases == null || !leases.isEmpty()) {
          return leases == null ? endEarly() : leases;
        }
      }
    }
    // Finding nothing takes a round trip to the leader, during which no memory may be reserved.
    if (service.hasWork(request, Consistency.LINEARIZABLE)) {
      var _ = service.passOnRetry(request);
      return lease();
    }
    exchange.confirmKey();
    return List.of();
  }

  /// Returns whether the poll can be chosen, and reserves its memory if so. It never blocks.
  private boolean acceptChoice() {
    return !isDisconnected && !poll.isSuperseded() && memoryIfChosen.tryReserve(responseBytes());
  }

  /// The worker or the node is stopping, and must not wait for deferred reports.
  private List<GrantedLease> endEarly() {
    exchange.parts().replicator().expedite(CompletableFuture.completedFuture(true));
    return List.of();
  }

  /// Looks for work, and otherwise waits for one signal. Returns null if the poll must end early.
  private @Nullable List<GrantedLease> look(StandbyPoll standby, long deadline) {
    boolean hasWork;
    boolean goesOn;
    try {
      boolean isReady = service.hasWork(request, consistency());
      Long until = handOver(isReady ? service.passOnRetry(request) : null);
      hasWork = isReady && until == null;
      goesOn = hasWork || await(standby, until == null || until - deadline > 0 ? deadline : until);
    } catch (RuntimeException e) {
      List<GrantedLease> leases = standby.withdraw() ? List.of() : leasesOf(standby);
      if (leases.isEmpty()) {
        throw e;
      }
      return leases;
    }
    List<GrantedLease> leases =
        !standby.withdraw() ? leasesOf(standby) : hasWork ? lease() : List.of();
    return leases.isEmpty() && (!goesOn || isDisconnected || poll.isSuperseded()) ? null : leases;
  }

  /// Returns until when to leave a retry that this worker has failed to another worker, or null if
  /// none is waiting. The leader would otherwise always win the race for it.
  ///
  /// @param handler that of the retry, or null if the poll hasn't found one
  private @Nullable Long handOver(@Nullable String handler) {
    if (handler == null) {
      handoverEnd = null;
      return null;
    }
    if (handoverEnd == null) {
      boolean hasOther = directory.hasOtherWaiting(request, handler, exchange.parts());
      handoverEnd = System.nanoTime() + (hasOther ? HANDOVER_TIMEOUT.toNanos() : 0);
    }
    return handoverEnd - System.nanoTime() > 0 ? handoverEnd : null;
  }

  /// A node without a leader must fail its polls, so that their workers move to another node.
  private Consistency consistency() {
    return exchange.parts().replicator().hasLeader() ? Consistency.LOCAL : Consistency.LINEARIZABLE;
  }

  /// Returns false if the client has disconnected or repeated the poll, or the node is stopping.
  private boolean await(StandbyPoll standby, long deadline) {
    boolean isSignaled =
        exchange.await(
            CompletableFuture.anyOf(poll.idle(), standby.signal()),
            Duration.ofNanos(deadline - System.nanoTime()),
            LeaseRequest.heapBytes(request.handlers()));
    return (isSignaled || deadline - System.nanoTime() <= 0) && poll.resume();
  }

  private List<GrantedLease> lease() {
    long foundAt = System.nanoTime();
    exchange.memory().reserve(responseBytes());
    isDisconnected = ClientConnection.isDisconnected();
    if (isDisconnected) {
      return List.of();
    }
    boolean hasWaited = System.nanoTime() - foundAt > RECHECK_AFTER.toNanos();
    return deliver(hasWaited ? service.lease(request) : service.take(request));
  }

  private List<GrantedLease> leasesOf(StandbyPoll chosen) {
    exchange.memory().takeOver(memoryIfChosen);
    return deliver(chosen.leases());
  }

  /// Returns the leases, or releases them if the caller has gone or its key was revoked.
  private List<GrantedLease> deliver(List<GrantedLease> leases) {
    try {
      exchange.confirmKey();
    } catch (ProblemException refusal) {
      release(leases, new LeaseReport.Release(Duration.ZERO, null));
      throw refusal;
    }
    if (leases.isEmpty() || !ClientConnection.isDisconnected()) {
      return leases;
    }
    isDisconnected = true;
    release(leases, LeaseReport.Release.ofUndelivered(request));
    return List.of();
  }

  private void release(List<GrantedLease> leases, LeaseReport.Release release) {
    service.report(leases.stream().map(each -> new LeaseReport(each.token(), release)).toList());
  }

  private long responseBytes() {
    return request.isResumable()
        ? RequestMemory.READING
        : Math.min(request.total() * LEASE_BYTES, RequestMemory.READING);
  }
}
