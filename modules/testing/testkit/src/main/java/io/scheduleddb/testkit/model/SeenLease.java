package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the log's commands and replies say about one lease. All times are those of log entries.
public final class SeenLease {
  /// Whether the lease is open, and otherwise what ended it.
  public enum State {
    OPEN,
    COMPLETED,
    FAILED,
    RELEASED,
    EXPIRED,
    /// The response to a callback's call ended it, or its job was deleted.
    DROPPED
  }

  /// Identifies an execution.
  public record ExecutionKey(long job, Instant due) {
    public static ExecutionKey of(LeaseId id) {
      return new ExecutionKey(id.job(), id.due());
    }
  }

  private static final Duration ENDLESS = Duration.ofDays(365);

  public final LeaseId id;
  public final JobSpec spec;
  public final Instant startedAt;

  /// The poll that took the lease; null for a callback.
  public final @Nullable LeaseRequest request;

  /// The terms of the poll or the call.
  public LeaseTerms terms;

  /// Until its call is recorded, a lease that a report has opened early may have the terms of any
  /// other callback that its job has had.
  public List<LeaseTerms> otherTerms = List.of();

  public State state = State.OPEN;
  public Instant lastSignOfLife;

  /// The checkpoint that the holder saved last, or else the one that it received.
  public @Nullable String checkpoint;

  /// The earliest time of the execution's next lease.
  public Instant notAgainBefore = Instant.MIN;

  public boolean cancelled;

  /// How many of the execution's attempts a shutdown has ended.
  public int shutdowns;

  /// Whether it was granted ahead, in a log format that records this, and has had no heartbeat.
  public boolean mayBeUnstarted;

  /// Whether it was released because it expired while it [#mayBeUnstarted].
  public boolean expiredAhead;

  public SeenLease(
      LeaseId id, JobSpec spec, LeaseTerms terms, @Nullable LeaseRequest request, Instant now) {
    this.id = id;
    this.spec = spec;
    this.terms = terms;
    this.request = request;
    this.startedAt = now;
    this.lastSignOfLife = now;
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  /// Returns when the lease expires if the cluster stays available.
  public Instant deadline() {
    return deadline(terms.workTimeout(), terms.heartbeatTimeout());
  }

  /// Like [#deadline], with the longest timeouts that the lease may have.
  public Instant latestDeadline() {
    List<LeaseTerms> all = Stream.concat(Stream.of(terms), otherTerms.stream()).toList();
    List<Duration> silences =
        all.stream()
            .map(each -> Objects.requireNonNullElse(each.heartbeatTimeout(), ENDLESS))
            .toList();
    return deadline(
        Collections.max(all.stream().map(LeaseTerms::workTimeout).toList()),
        Collections.max(silences));
  }

  private Instant deadline(Duration work, @Nullable Duration silence) {
    Instant end = startedAt.plus(work);
    return silence == null || lastSignOfLife.plus(silence).isAfter(end)
        ? end
        : lastSignOfLife.plus(silence);
  }

  @Override
  public String toString() {
    return "%s %s %s, started %s, alive %s, %s"
        .formatted(spec.id(), id, state, startedAt, lastSignOfLife, terms);
  }
}
