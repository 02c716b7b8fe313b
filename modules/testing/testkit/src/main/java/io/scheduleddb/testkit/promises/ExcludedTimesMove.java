package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// With `exclude_policy: next_day`, a job has an execution on the first allowed day from each time
/// of its schedule, and no other. With `previous_day`, it is the last allowed day up to each time.
public final class ExcludedTimesMove extends Promise {
  private final Set<LocalDate> closed;
  private final Instant start;
  private final Instant last;
  private final Duration step;

  /// @param closed the excluded days, in UTC
  /// @param start the first time of every job's schedule
  /// @param last the `last_date` of every job
  public ExcludedTimesMove(Set<LocalDate> closed, Instant start, Instant last, boolean movesBack) {
    step = Duration.ofDays(movesBack ? -1 : 1);
    this.closed = closed;
    this.start = start;
    this.last = last;
  }

  /// Checks the number of executions of a job whose times are on the hour, however they have moved.
  public void ran(JobId id, int expected, JobStore.Reader store) {
    Job job = Objects.requireNonNull(store.job(id));
    List<Instant> completed =
        Stream.iterate(start, time -> !time.isAfter(last), time -> time.plus(Duration.ofHours(1)))
            .filter(time -> store.outcome(job.number(), time) == Outcome.COMPLETED)
            .toList();
    check(completed.size() == expected, "a time didn't run " + expected + " times", completed, job);
  }

  /// Checks the history of a job whose interval is a whole number of hours.
  public void ended(JobId id, Duration interval, JobStore.Reader store) {
    Set<Instant> expected = new HashSet<>();
    for (Instant time = start; !time.isAfter(last); time = time.plus(interval)) {
      Instant moved = time;
      while (closed.contains(LocalDate.ofInstant(moved, ZoneOffset.UTC))) {
        moved = moved.plus(step);
      }
      expected.add(moved);
    }
    Job job = Objects.requireNonNull(store.job(id));
    for (Instant time = start; !time.isAfter(last); time = time.plus(Duration.ofHours(1))) {
      boolean isRecorded = store.outcome(job.number(), time) != null;
      check(isRecorded || !expected.contains(time), "an execution is missing", time, closed, job);
      check(!isRecorded || expected.contains(time), "an execution isn't due", time, closed, job);
    }
  }
}
