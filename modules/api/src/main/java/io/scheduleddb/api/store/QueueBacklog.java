package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The types for emptying a queue.
///
/// The backlog is read from the newest job and execution to the oldest. A series of steps therefore
/// ends even while jobs are being added, and a cancellation doesn't start the executions behind it.
public final class QueueBacklog {
  private QueueBacklog() {}

  /// A cursor into a backlog.
  public record Position(long job, Instant due) {
    public static final Position START = new Position(Long.MAX_VALUE, Instant.EPOCH);
  }

  /// @param content narrows the jobs of the queue
  /// @param before only older executions are selected
  public record Selection(String queue, ContentFilter content, Position before) {}

  /// An open execution, with the ID, status and type of its job.
  public record Item(SlotEntry entry, JobId id, JobStatus status, boolean recurring) {
    public Position position() {
      return new Position(entry.job(), entry.due());
    }
  }

  /// @param next null at the end. It can be set even if there are no items
  public record Batch(List<Item> items, @Nullable Position next) {}

  /// The result of one step.
  ///
  /// @param recurring how many of the cancelled executions belong to recurring jobs
  /// @param left the number of executions that stopped waiting during the step
  /// @param next null at the end
  /// @param hasHeldLeases whether workers may still release executions that they have leased ahead
  public record Emptied(
      int cancelled, int recurring, int left, @Nullable Position next, boolean hasHeldLeases) {

    /// Returns the sum of this step and the following one.
    public Emptied then(Emptied later) {
      return new Emptied(
          cancelled + later.cancelled,
          recurring + later.recurring,
          left + later.left,
          later.next,
          later.hasHeldLeases);
    }
  }
}
