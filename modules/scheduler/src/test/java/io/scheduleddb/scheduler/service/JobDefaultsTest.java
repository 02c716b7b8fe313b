package io.scheduleddb.scheduler.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// A retry policy that sets only limits takes the rest from the job's default policy.
class JobDefaultsTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final String SHORT = "5 attempts over 15 seconds";

  private static RetryPolicy policy(JobValues values) {
    var notifications =
        new SchedulerOptions.Notifications(JobNotifications.NONE, null, new UUID(0, 0));
    new JobDefaults(
            new SchedulerOptions.Defaults(null, Duration.ofSeconds(30), null, notifications),
            _ -> null)
        .complete(false, values.set(JobSchema.ID, "a"));
    return values.spec(new Schedule.Once(Instant.EPOCH)).retry();
  }

  private static JobValues age(Duration age) {
    return new JobValues().set(JobSchema.MAX_AGE, age);
  }

  private static JobValues backoff(Duration backoff) {
    return new JobValues().set(JobSchema.MAX_BACKOFF, backoff);
  }

  @Test
  void longLimitsKeepTheDefaultPolicy() {
    assertEquals(
        "up to 14 attempts within 1 day, or until the next scheduled time",
        policy(age(DAY)).summary(true));
    assertEquals("14 attempts over 6 hours", policy(backoff(Duration.ofHours(1))).summary(false));
    assertEquals(RetryPolicy.DEFAULT, policy(backoff(DAY)));
    assertEquals(RetryPolicy.DEFAULT, policy(new JobValues()));
  }

  @Test
  void retriesCanStillContinuePastTheNextExecution() {
    assertEquals(
        "up to 14 attempts within 1 day",
        policy(age(DAY).set(JobSchema.UNTIL_NEXT_EXECUTION, false)).summary(true));
    assertEquals(
        SHORT, policy(backoff(DAY).set(JobSchema.UNTIL_NEXT_EXECUTION, false)).summary(true));
  }

  @Test
  void shortLimitsOtherFieldsAndLimitedKeysKeepFiveAttempts() {
    assertEquals(SHORT, policy(age(Duration.ofSeconds(15))).summary(true));
    assertEquals(SHORT, policy(backoff(Duration.ofSeconds(8))).summary(true));
    assertEquals(SHORT, policy(age(DAY).set(JobSchema.MULTIPLIER, 2.0)).summary(true));
    assertEquals(SHORT, policy(age(DAY).set(JobSchema.CONCURRENCY_KEY, "k")).summary(true));
  }
}
