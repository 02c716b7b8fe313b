package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The share of a concurrency key that a worker's execution keeps between two leases.
///
/// A suspended execution gives up its share, and needs one again when it wakes, as may its
/// children. If every holder waits for such an execution, none of them ever continues.
///
/// @param ticket the holder's ticket
record HeldKey(JobStore.Reader reader, QueueTicket ticket, String key) {
  /// Returns the share of an execution, or null if it has none.
  static @Nullable HeldKey of(Job job, SlotEntry entry, JobStore.Reader reader) {
    if (!(job.spec().target() instanceof Target.Worker)) {
      return null;
    }
    QueueTicket ticket =
        reader.queues().standing(job.spec().placement(), entry.job(), entry.due()).ticket();
    if (ticket == null || !ticket.stage().hasKey()) {
      return null;
    }
    String key = ticket.placement().jobKey();
    return key == null ? null : new HeldKey(reader, ticket, key);
  }

  /// Returns whether another execution must get a share of this key before it can continue.
  boolean isNeededBy(QueueTicket other) {
    return !other.stage().hasKey() && other.isIn(ticket.placement());
  }

  /// Returns whether all other shares belong to executions that are due but not queued, too.
  boolean hasOnlyWaitingHolders(Instant now) {
    int limit =
        reader
            .queues()
            .standing(ticket.placement(), ticket.job(), ticket.due())
            .queue()
            .concurrencyOf(key);
    if (limit <= 1) {
      return limit == 1;
    }
    List<QueueTicket> holders =
        reader.queues().first(ticket.placement().name(), key, Stage.RETRY, limit);
    return holders.size() == limit && holders.stream().allMatch(holder -> isDue(holder, now));
  }

  private boolean isDue(QueueTicket holder, Instant now) {
    SlotEntry entry = OpenExecutions.of(reader, holder.job()).at(holder.due()).timedOr().first();
    return entry != null && !entry.at().isAfter(now);
  }
}
