package io.scheduleddb.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DueTimesTest {
  private static final DueTimes DUES = new DueTimes(new CalendarCache(() -> 0, _ -> null));
  private static final Instant T = Instant.parse("2026-06-01T12:00:00Z");

  private static Job job(Schedule schedule, JobStatus status, long most) {
    JobSpec spec =
        new JobSpec(
            new JobId("a"),
            schedule,
            new Bounds(null, null, most),
            new Policies(
                Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE),
            new Target.Http(
                "http://h/", "POST", List.of(), null, Target.Body.RAW, Duration.ofSeconds(1)),
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    return new Job(1, spec, status, T, 1, T, T, 1, null, null, null, Streak.NONE);
  }

  private static final Schedule MINUTELY = new Schedule.Every(Duration.ofMinutes(1), T);

  @Test
  void findsTheInstantsThatAJobHasNotReached() {
    Instant now = T.plusSeconds(150);
    List<Instant> both = List.of(T.plusSeconds(60), T.plusSeconds(120));
    assertEquals(both, DUES.passed(job(MINUTELY, JobStatus.PENDING, 0), now));
    assertEquals(both, DUES.passed(job(MINUTELY, JobStatus.IN_PROGRESS, 0), T.plusSeconds(120)));
    assertEquals(List.of(T.plusSeconds(60)), DUES.passed(job(MINUTELY, JobStatus.PENDING, 2), now));
  }

  @Test
  void nothingHasPassedForAJobThatIsOnTimePausedOrOver() {
    Instant now = T.plusSeconds(150);
    assertEquals(List.of(), DUES.passed(job(MINUTELY, JobStatus.PENDING, 0), T.minusSeconds(1)));
    assertEquals(List.of(), DUES.passed(job(MINUTELY, JobStatus.PAUSED, 0), now));
    assertEquals(List.of(), DUES.passed(job(MINUTELY, JobStatus.CANCELLED, 0), now));
    assertEquals(List.of(), DUES.passed(job(new Schedule.Once(T), JobStatus.PENDING, 0), now));
  }
}
