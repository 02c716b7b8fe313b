package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the log has acknowledged for one execution since its last restart.
final class SeenSteps {
  final long job;
  final Instant due;
  final Map<String, String> values = new TreeMap<>();
  final Map<String, Map<String, JobId>> groups = new TreeMap<>();

  /// The names of the steps whose value describes a failure.
  final Set<String> failures = new HashSet<>();

  /// When the latest child of each group is due.
  final Map<String, Instant> latestChildren = new TreeMap<>();

  /// The deadline of each wait that has begun.
  final Map<String, Instant> deadlines = new TreeMap<>();

  /// The counts of each group, as a lease first showed them after the wait.
  final Map<String, ChildCounts> resolved = new TreeMap<>();

  /// The open lease, or null.
  @Nullable LeaseId lease;

  boolean hasSuspended;
  boolean isCompleted;

  /// The value of each event, and the names of those that preceded the open lease.
  final Map<String, String> events = new TreeMap<>();

  Set<String> eventsBeforeLease = Set.of();
  boolean wasLeased;

  /// Each step that has finished, as it was stored then.
  final Map<String, StoredStep> finished = new TreeMap<>();

  int lastOrder;

  final OnlyProgressResetsTheBudget budget = new OnlyProgressResetsTheBudget();
  final Set<String> marks = new HashSet<>();

  /// The first step that has failed an attempt, and hasn't been stored since.
  @Nullable String unreachedStep;

  SeenSteps(long job, Instant due) {
    this.job = job;
    this.due = due;
  }

  /// Returns the deadline of a wait for children that begins at `now`.
  Instant deadline(LeaseReport.AwaitChildren wait, Instant now) {
    if (wait.timeout() != null) {
      return now.plus(wait.timeout());
    }
    Instant latest = latestChildren.getOrDefault(wait.name(), now);
    return (latest.isAfter(now) ? latest : now).plus(Duration.ofDays(1));
  }

  /// Returns the stored name of the latest wait for an event.
  String currentEvent(String name) {
    int use = 1;
    while (deadlines.containsKey(StepNames.of(name, use + 1))) {
      use++;
    }
    return StepNames.of(name, use);
  }

  boolean hasSteps() {
    return !values.isEmpty() || !groups.isEmpty() || !deadlines.isEmpty();
  }

  Stream<JobId> children() {
    return groups.values().stream().flatMap(group -> group.values().stream());
  }

  @Override
  public String toString() {
    return "job " + job + " at " + due;
  }
}
