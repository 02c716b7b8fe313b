package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.Outages;
import io.scheduleddb.testkit.model.SeenLease;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// A lease stays in the store until it is reported or expires. It never expires before its
/// deadline, nor before its holder has had a whole `heartbeat_timeout` after an election or an
/// outage. Without faults, it expires on time.
final class LeasesSurvive extends LeasePromise {
  /// Clocks differ by up to a second, and outages are observed by sampling.
  private static final Duration TOLERANCE = Duration.ofMillis(1_500);

  /// A leader that keeps its term can't tell a shorter outage from a slow moment.
  private static final Duration SHORTEST_OUTAGE = Duration.ofMillis(4_500);

  private static final Duration DEFAULT_GRACE = Duration.ofMinutes(1);

  private final Outages outages;
  private final boolean calm;
  private long term;

  /// The time of the last entry before the latest election.
  private Instant electedAfter = Instant.MIN;

  LeasesSurvive(LeaseModel model, Outages outages, boolean calm) {
    super(model);
    this.outages = outages;
    this.calm = calm;
  }

  @Override
  void expired(SeenLease lease) {
    check(lease.isOpen(), "a lease expired after it had ended", lease);
    check(!model.now.isBefore(lease.deadline()), "a lease expired early", lease, model.now);
    check(
        !calm || model.now.isBefore(lease.latestDeadline().plus(TOLERANCE)),
        "a lease expired late",
        lease);
    Duration grace = Objects.requireNonNullElse(lease.terms.heartbeatTimeout(), DEFAULT_GRACE);
    Instant availableBy = model.now.minus(grace).plus(TOLERANCE);
    Instant surelyHeld = lease.startedAt.plus(TOLERANCE);
    check(
        electedAfter.isBefore(surelyHeld) || electedAfter.isBefore(availableBy),
        "a lease expired too soon after an election",
        lease,
        electedAfter);
    for (Outages.Outage outage : outages.all()) {
      Instant noticed = outage.from().plus(SHORTEST_OUTAGE);
      boolean relevant =
          noticed.isBefore(outage.to())
              && noticed.isBefore(model.now)
              && outage.to().isAfter(surelyHeld);
      check(
          !relevant || outage.to().isBefore(availableBy),
          "a lease expired because the cluster was unavailable",
          lease,
          outage,
          model.now);
    }
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    if (entry.position().term() != term) {
      term = entry.position().term();
      electedAfter = entry.time();
    }
    List<StoredLease> stored = store.leases().expiring(Integer.MAX_VALUE);
    check(stored.size() == model.open().count(), "the store has other leases", stored);
    for (StoredLease lease : stored) {
      SeenLease seen = model.find(lease.id());
      check(seen != null && seen.isOpen(), "the store has a lease that isn't open", lease, seen);
    }
  }
}
