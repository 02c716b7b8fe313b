package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.api.log.LeaseCommand.TakeLeases;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks that followers don't apply an entry lazily if it ends the wait of a poll. It follows
/// every handler for which a poll has been logged.
final class NewWorkReachesAllNodes extends Promise {
  private final Map<QueueHandler, Offer> offers = new LinkedHashMap<>();

  /// What a poll for one handler would find.
  ///
  /// @param limits null if no ticket is ready
  private record Offer(@Nullable LeaseLimits limits) {
    /// Returns whether the poll would be logged instead of waiting.
    boolean isOpen(Instant now) {
      return limits != null && (limits.allowed(now) > 0 || limits.joinsLine(now));
    }
  }

  void afterEntry(LogEntry entry, boolean isUrgent, JobStore.Reader store) {
    offers.replaceAll((work, before) -> {
      Offer after = offer(work, store);
      check(
          isUrgent || before.isOpen(entry.time()) || !after.isOpen(entry.time()),
          "an entry with new work isn't urgent",
          work,
          entry);
      return after;
    });
    for (Command command : entry.commands()) {
      if (command.unwrapped() instanceof TakeLeases(LeaseRequest poll, _)) {
        for (String handler : poll.handlers()) {
          offers.computeIfAbsent(
              new QueueHandler(poll.queue(), handler), work -> offer(work, store));
        }
      }
    }
  }

  private static Offer offer(QueueHandler work, JobStore.Reader store) {
    if (!store.leases().hasReady(work.queue(), List.of(work.handler()))) {
      return new Offer(null);
    }
    Namespace namespace = store.namespaces().namespace(NamespaceName.of(work.queue()));
    return new Offer(
        store.leases().limits(work.queue(), namespace == null ? Quota.NONE : namespace.quota()));
  }
}
