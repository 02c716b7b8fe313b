package io.scheduleddb.scheduler.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
    assertTrue(policy(age(DAY)).hasTimingOf(RetryPolicy.DEFAULT));
    assertTrue(policy(age(DAY)).stopsAtNextExecution());
    assertTrue(policy(backoff(Duration.ofHours(1))).isBasedOnDefault());
    assertEquals(RetryPolicy.DEFAULT, policy(backoff(DAY)));
    assertEquals(RetryPolicy.DEFAULT, policy(new JobValues()));
  }

  @Test
  void retriesCanStillContinuePastTheNextExecution() {
    RetryPolicy policy = policy(age(DAY).set(JobSchema.UNTIL_NEXT_EXECUTION, false));
    assertTrue(policy.isLasting());
    assertFalse(policy.stopsAtNextExecution());
    assertEquals(5, policy(backoff(DAY).set(JobSchema.UNTIL_NEXT_EXECUTION, false)).maxAttempts());
  }

  @Test
  void aShortBackoffOtherFieldsAndLimitedKeysKeepFiveAttempts() {
    assertEquals(5, policy(backoff(Duration.ofSeconds(8))).maxAttempts());
    assertTrue(policy(age(DAY).set(JobSchema.MULTIPLIER, 2.0)).hasTimingOf(RetryPolicy.SHORT));
    assertEquals(RetryPolicy.SHORT, policy(new JobValues().set(JobSchema.CONCURRENCY_KEY, "k")));
  }
}
