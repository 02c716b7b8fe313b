package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.HoldProbes;
import io.scheduleddb.scheduler.policy.Reservations;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.queue.KeyPromoter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the tickets that one poll can lease, in their order, while its leases change that order.
final class ReadyTickets {

  private final LeaseRequest request;
  private final ApplyContext context;
  private final PriorityQueue<QueueTicket> ready = new PriorityQueue<>(QueueTicket.ORDER);

  /// The last ticket that was read. The store may have others behind it.
  private @Nullable QueueTicket last;

  /// Whether enough of the tickets that were read still have their positions.
  private boolean isComplete;

  ReadyTickets(LeaseRequest request, ApplyContext context) {
    this.request = request;
    this.context = context;
  }

  /// @param wanted how many leases the poll can still take
  boolean hasNext(int wanted) {
    if (!isComplete
        && (last == null
            || ready.isEmpty()
            || QueueTicket.ORDER.compare(ready.element(), last) > 0)) {
      ready.clear();
      ready.addAll(candidates(wanted));
      last = ready.isEmpty() ? null : Collections.max(ready, QueueTicket.ORDER);
      isComplete = true;
    }
    return !ready.isEmpty();
  }

  QueueTicket next() {
    return ready.remove();
  }

  /// Applies the changes that a lease has made to the other tickets of its key.
  void update(KeyPromoter.Succession succession) {
    isComplete &= succession.demoted().isEmpty() || !ready.removeAll(succession.demoted());
    for (QueueTicket next : succession.promoted()) {
      if (next.work() == null) {
        context.free(next.placement());
      } else if (request.handlers().contains(next.work().handler())) {
        ready.add(next);
      }
    }
  }

  /// Returns the front of the queue and, if the budget may not last for it, the preferred tickets.
  private Collection<QueueTicket> candidates(int limit) {
    JobStore.Writer writer = context.writer();
    WriteBudget budget = writer.writeBudget();
    List<QueueTicket> front =
        budget.isHeld()
            ? new HoldProbes(writer.leases(), writer.statistics())
                .front(request, limit, context.now())
            : writer.leases().ready(request.queue(), request.handlers(), limit);
    if (!budget.isHeld()
        && budget.minus((long) limit * Reservations.ATTEMPT_BYTES).allowsStart(false)) {
      return front;
    }
    Stream<QueueTicket> preferred =
        Reservations.in(writer)
            .preferred(request, LeaseRequest.MAX_LEASES, writer.leases(), writer::job);
    return Stream.concat(front.stream(), preferred).distinct().toList();
  }
}
