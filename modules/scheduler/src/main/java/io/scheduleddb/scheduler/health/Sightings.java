package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Remembers what earlier checks have seen of open executions, because the store shows only their
/// present. An execution that waited for hours behind busy workers must not look as if it had
/// lacked a worker all that time. Forgetting makes a report earlier, but never loses one.
final class Sightings {
  /// Namespaces share this limit under the rule of [FairShare].
  private static final int MAX_EXECUTIONS = 40_000;

  /// The last times at which an execution was seen in a state.
  static final class Seen {
    /// It was running, or its children were making progress.
    Instant working = Instant.MIN;

    /// It was waiting for a handler that had a worker.
    Instant served = Instant.MIN;

    /// No worker could have taken it.
    Instant blocked = Instant.MIN;

    /// Since when it had been waiting when a check first saw that, or null.
    @Nullable Instant waitingSince;

    int openChildren = -1;
  }

  /// Identifies an execution. A handler's key is its [QueueHandler].
  private record Key(long job, Instant due) {}

  private Map<Record, Seen> previous = new HashMap<>();
  private Map<Record, Seen> current = new HashMap<>();
  private final Map<NamespaceName, Integer> counts = new HashMap<>();

  /// Forgets the executions that the last check hasn't seen.
  void beginCheck() {
    counts.clear();
    previous = current;
    current = new HashMap<>();
  }

  /// Executions that have replaced each other count as one.
  Seen of(Job job, SlotEntry entry) {
    Key key =
        new Key(
            entry.job(),
            Objects.requireNonNullElse(job.healthRecord().replacedSince(), entry.due()));
    return of(key, job.id().namespace());
  }

  /// The one-time jobs that wait for a handler can be millions, so they count as one.
  Seen of(QueueHandler handler) {
    return of(handler, NamespaceName.of(handler.queue()));
  }

  private Seen of(Record key, NamespaceName namespace) {
    Seen seen = current.getOrDefault(key, previous.getOrDefault(key, new Seen()));
    if (FairShare.hasRoom(counts.getOrDefault(namespace, 0), current.size(), MAX_EXECUTIONS)
        && current.put(key, seen) == null) {
      counts.merge(namespace, 1, Integer::sum);
    }
    return seen;
  }
}
