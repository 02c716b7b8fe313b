package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.log.Replicator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The proposals that wait for the thread `proposer`. Any thread may add, but only that one takes.
///
/// The proposer starts an entry as soon as it sees a proposal. If a caller added its proposals one
/// by one, the first few would get an entry of their own, and the rest would wait for its sync.
/// [#together] therefore makes them visible at once.
///
/// Deferred proposals keep their place, but start no entry until the oldest has waited long enough.
final class ProposalQueue {
  /// Each deferred group may hold one of the few requests that an SDK has in flight.
  private static final int MAX_DEFERRED_GROUPS = 3;

  private final Predicate<Proposal> admit;
  private final ScopedValue<List<Proposal>> openGroup = ScopedValue.newInstance();
  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Queue<Group> groups = new ArrayDeque<>();
  private int urgentGroups;

  /// The `System.nanoTime` until which no proposal is deferred.
  private long expeditedUntil = System.nanoTime();

  private Iterator<Proposal> taken = Collections.emptyIterator();
  private int groupsBeforeCutoff;

  /// @param deadline the `System.nanoTime` at which a deferred group starts an entry
  private record Group(List<Proposal> proposals, boolean isUrgent, long deadline) {}

  /// @param admit decides whether a proposal is queued. A group's proposals are admitted only when
  ///   it ends, so that a slow caller holds none of the capacity that all callers share
  ProposalQueue(Predicate<Proposal> admit) {
    this.admit = admit;
  }

  void add(Proposal proposal) {
    if (openGroup.isBound()) {
      openGroup.get().add(proposal);
    } else if (admit.test(proposal)) {
      enqueue(List.of(proposal));
    }
  }

  /// Holds back the proposals that this thread adds until `additions` has ended.
  void together(Runnable additions) {
    List<Proposal> group = new ArrayList<>();
    try {
      ScopedValue.where(openGroup, group).run(additions);
    } finally {
      List<Proposal> admitted = group.stream().filter(admit).toList();
      if (!admitted.isEmpty()) {
        enqueue(admitted);
      }
    }
  }

  private void enqueue(List<Proposal> proposals) {
    boolean mayDefer = proposals.stream().allMatch(Proposal::isDeferred);
    lock.lock();
    try {
      long now = System.nanoTime();
      boolean isUrgent =
          !mayDefer || groups.size() >= MAX_DEFERRED_GROUPS || expeditedUntil - now > 0;
      groups.add(new Group(proposals, isUrgent, now + Replicator.MAX_DEFERRAL.toNanos()));
      urgentGroups += isUrgent ? 1 : 0;
      if (isUrgent || groups.size() == 1) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Ends the deferral of the waiting proposals, and defers no others during `span`.
  void expedite(Duration span) {
    lock.lock();
    try {
      long until = System.nanoTime() + span.toNanos();
      expeditedUntil = until - expeditedUntil > 0 ? until : expeditedUntil;
      if (!groups.isEmpty()) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Waits until an entry is needed, and returns its first proposal.
  Proposal take() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (!taken.hasNext() && urgentGroups == 0) {
        Group oldest = groups.peek();
        long now = System.nanoTime();
        if (oldest == null) {
          changed.await();
        } else if (oldest.deadline - now > 0 && expeditedUntil - now <= 0) {
          var _ = changed.awaitNanos(oldest.deadline - now);
        } else {
          break;
        }
      }
      return Objects.requireNonNull(poll());
    } finally {
      lock.unlock();
    }
  }

  /// Limits [#pollBeforeCutoff] to the proposals that are waiting now.
  void setCutoff() {
    lock.lock();
    try {
      groupsBeforeCutoff = groups.size();
    } finally {
      lock.unlock();
    }
  }

  /// Returns null if no proposal from before the last [#setCutoff] is waiting.
  @Nullable Proposal pollBeforeCutoff() {
    if (!taken.hasNext()) {
      if (groupsBeforeCutoff == 0) {
        return null;
      }
      groupsBeforeCutoff--;
    }
    return poll();
  }

  /// Returns null if no proposal is waiting.
  @Nullable Proposal poll() {
    if (!taken.hasNext()) {
      lock.lock();
      try {
        Group next = groups.poll();
        if (next != null) {
          urgentGroups -= next.isUrgent ? 1 : 0;
          taken = next.proposals.iterator();
        }
      } finally {
        lock.unlock();
      }
    }
    return taken.hasNext() ? taken.next() : null;
  }
}
