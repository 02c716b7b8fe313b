package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A cancelled job with an interval is restarted at its next time, even if its cancellation had
/// already ended that execution. It never goes back to the times before its cancellation.
public final class RestartsLoseNoTime extends Promise {
  /// How far the time of a request can be from the log's, including that of a repeated command.
  private static final Duration SLACK = Duration.ofSeconds(5);

  private final ReferenceReplica replica;
  private final JobId id;
  private final Duration interval;
  private @Nullable Instant cancelledAt;

  public RestartsLoseNoTime(SimulatedCluster cluster, JobId id, Duration interval) {
    this.replica = new ReferenceReplica(cluster);
    this.id = id;
    this.interval = interval;
  }

  /// Checks the whole log.
  public void checkAll() {
    replica.catchUp((entry, _) -> applied(entry.time()));
  }

  private void applied(Instant now) {
    JobStore.Reader store = replica.reader();
    Job job = store.job(id);
    if (job != null && job.status() == JobStatus.CANCELLED) {
      cancelledAt = Objects.requireNonNullElse(cancelledAt, now);
    } else if (job != null && cancelledAt != null) {
      Instant next = Objects.requireNonNullElse(job.nextDue(), Instant.MAX);
      check(next.isBefore(now.plus(interval).plus(SLACK)), "a restart skipped a time", job);
      check(next.isAfter(cancelledAt.minus(SLACK)), "a restart went back in time", job);
      check(
          store.outcome(job.number(), next) == null
              && store.entries(job.number()).stream().anyMatch(each -> each.due().equals(next)),
          "the next execution of a restarted job isn't open",
          job);
      cancelledAt = null;
    }
  }
}
