package io.scheduleddb.scheduler.testclock;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Watches the workers of a test node, so that its clock can wait for them as it does for calls.
/// Workers run in real time and may stop at any moment, so each wait is bounded. Thread-safe.
final class AwaitedWorkers {
  /// How long a worker counts as present after a poll or a report. A waiting poll is repeated every
  /// two seconds.
  private static final Duration PRESENCE = Duration.ofSeconds(3);

  /// How long the clock waits for the result of a lease.
  private static final Duration MAX_WORK = Duration.ofSeconds(10);

  private final LeaseStore.Reader store;
  private final Runnable wake;
  private final Map<Interest, Instant> presentUntil = new HashMap<>();
  private final Map<String, Held> byToken = new HashMap<>();
  private @Nullable InstantSource realTime;
  private int requests;
  private long count;
  private boolean hasEnded;

  private record Interest(String queue, List<String> handlers) {}

  private record Held(Interest interest, Instant until) {}

  /// @param wake is called when a request of a worker has ended
  AwaitedWorkers(LeaseStore.Reader store, Runnable wake) {
    this.store = store;
    this.wake = wake;
  }

  /// Starts watching. Until then, no worker is ever awaited.
  synchronized void start(InstantSource realTime) {
    this.realTime = realTime;
  }

  private synchronized boolean isStarted() {
    return realTime != null;
  }

  /// Returns the number of leases so far.
  synchronized long count() {
    return count;
  }

  /// Returns whether a report has ended a lease since the last call.
  synchronized boolean takeEnded() {
    boolean result = hasEnded;
    hasEnded = false;
    return result;
  }

  /// Returns whether a worker is working on a lease, or is about to take one. Call this on the
  /// thread that applies the log.
  boolean isBusy(LeaseService leases) {
    List<Interest> present;
    synchronized (this) {
      forgetAbsent();
      if (realTime != null && (requests > 0 || !byToken.isEmpty())) {
        return true;
      }
      present = List.copyOf(presentUntil.keySet());
    }
    return present.stream()
        .anyMatch(each ->
            !store.ready(each.queue, each.handlers, 1).isEmpty()
                && leases.leasesOf(each.queue).readySince() != null);
  }

  private void forgetAbsent() {
    Instant now = realTime == null ? Instant.MAX : realTime.instant();
    presentUntil.values().removeIf(until -> !until.isAfter(now));
    byToken.values().removeIf(held -> !held.until.isAfter(now));
  }

  private synchronized void polled(Interest interest, List<GrantedLease> granted) {
    count += granted.size();
    forgetAbsent();
    if (realTime != null) {
      Instant now = realTime.instant();
      presentUntil.put(interest, now.plus(PRESENCE));
      granted.forEach(
          lease -> byToken.putIfAbsent(lease.token(), new Held(interest, now.plus(MAX_WORK))));
    }
  }

  private synchronized void ended(String token) {
    hasEnded = true;
    Held held = byToken.remove(token);
    if (held != null) {
      polled(held.interest, List.of());
    }
  }

  private synchronized void addRequests(int change) {
    requests += change;
  }

  /// Returns a service that reports the requests of workers to this object.
  LeaseService watching(LeaseService leases) {
    return new Watched(leases);
  }

  private final class Watched implements LeaseService {
    private final LeaseService leases;

    Watched(LeaseService leases) {
      this.leases = leases;
    }

    @Override
    public boolean hasWork(LeaseRequest request, Consistency consistency) {
      polled(new Interest(request.queue(), request.handlers()), List.of());
      return leases.hasWork(request, consistency);
    }

    /// An awaited worker's poll is never chosen, so that its leases pass through [#lease].
    @Override
    public StandbyPoll standBy(LeaseRequest request, BooleanSupplier isOpen) {
      return leases.standBy(request, isStarted() ? () -> false : isOpen);
    }

    @Override
    public @Nullable String passOnRetry(LeaseRequest request) {
      return leases.passOnRetry(request);
    }

    @Override
    public List<GrantedLease> take(LeaseRequest request) {
      return lease(request);
    }

    @Override
    public List<GrantedLease> lease(LeaseRequest request) {
      addRequests(1);
      try {
        List<GrantedLease> granted = leases.lease(request);
        polled(new Interest(request.queue(), request.handlers()), granted);
        return granted;
      } finally {
        addRequests(-1);
        wake.run();
      }
    }

    @Override
    public List<ReportResult> report(List<LeaseReport> reports, boolean isDeferrable) {
      List<ReportResult> results = leases.report(reports, isDeferrable);
      for (int i = 0; i < results.size(); i++) {
        if (!(results.get(i) instanceof ReportResult.Extended
            || results.get(i) instanceof ReportResult.StepSaved
            || results.get(i) instanceof ReportResult.WaitsBegun
            || results.get(i) instanceof ReportResult.Rejected)) {
          ended(reports.get(i).token());
        }
      }
      wake.run();
      return results;
    }

    @Override
    public void onWork(Consumer<String> listener) {
      leases.onWork(listener);
    }

    @Override
    public ResultPage<LeaseStatus, LeaseStatus.Position> leases(
        LeaseStatus.Filter filter,
        LeaseStatus.@Nullable Position after,
        int limit,
        Consistency consistency) {
      return leases.leases(filter, after, limit, consistency);
    }

    @Override
    public QueueLeases leasesOf(String queue) {
      return leases.leasesOf(queue);
    }
  }
}
