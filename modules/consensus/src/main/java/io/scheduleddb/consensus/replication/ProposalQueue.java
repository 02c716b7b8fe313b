package io.scheduleddb.consensus.replication;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The proposals that wait for the thread `proposer`. Any thread may add, but only that one takes.
///
/// The proposer starts an entry as soon as it sees a proposal. If a caller added its proposals one
/// by one, the first few would get an entry of their own, and the rest would wait for its sync.
/// [#together] therefore makes them visible at once.
final class ProposalQueue {
  private final Predicate<Proposal> admit;
  private final ScopedValue<List<Proposal>> openGroup = ScopedValue.newInstance();
  private final BlockingQueue<List<Proposal>> groups = new LinkedBlockingQueue<>();
  private Iterator<Proposal> taken = Collections.emptyIterator();
  private int groupsBeforeCutoff;

  /// @param admit decides whether a proposal is queued. A group's proposals are admitted only when
  ///   it ends, so that a slow caller holds none of the capacity that all callers share
  ProposalQueue(Predicate<Proposal> admit) {
    this.admit = admit;
  }

  void add(Proposal proposal) {
    if (openGroup.isBound()) {
      openGroup.get().add(proposal);
    } else if (admit.test(proposal)) {
      groups.add(List.of(proposal));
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
        groups.add(admitted);
      }
    }
  }

  Proposal take() throws InterruptedException {
    if (!taken.hasNext()) {
      taken = groups.take().iterator();
    }
    return taken.next();
  }

  /// Limits [#pollBeforeCutoff] to the proposals that are waiting now.
  void setCutoff() {
    groupsBeforeCutoff = groups.size();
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
    List<Proposal> next = taken.hasNext() ? null : groups.poll();
    if (next != null) {
      taken = next.iterator();
    }
    return taken.hasNext() ? taken.next() : null;
  }
}
