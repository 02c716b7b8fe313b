package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import java.time.Duration;
import java.util.Objects;

/// Work that expires isn't attempted late, other work isn't dropped for being late, and a recurring
/// worker job retries for about half of its interval.
public final class RetriesKeepTheirDeadlines extends Promise {

  /// Covers the delay of a poll.
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /// @param lastAttempt the age at the last attempt of a job whose worker was down at `max_age`
  public void checkAfterAbsence(Job job, Duration lastAttempt) {
    boolean wasLate =
        lastAttempt.minus(TOLERANCE).compareTo(Objects.requireNonNull(job.spec().retry().maxAge()))
            > 0;
    boolean expires = job.spec().policies().misfireMaxAge() != null;
    check(!(expires && wasLate), "a retry started after it had expired", job);
    check(expires || wasLate, "a retry that was due in time was dropped", job);
    check(job.status() == JobStatus.FAILED, "a job didn't fail after its max_age", job);
  }

  /// @param lastAttempt the age at the last attempt of an execution that always failed
  public void checkRecurring(Duration interval, Duration lastAttempt) {
    check(lastAttempt.compareTo(interval.dividedBy(4)) > 0, "retries ended early", lastAttempt);
    check(
        lastAttempt.minus(TOLERANCE).compareTo(interval.dividedBy(2)) <= 0,
        "the last attempt had too little time",
        lastAttempt);
  }
}
