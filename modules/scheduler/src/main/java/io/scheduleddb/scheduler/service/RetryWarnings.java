package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.policy.RetrySummary;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the parts of a retry policy that won't do what the request suggests.
final class RetryWarnings {

  private final JobDraft draft;
  private final JobSpec spec;
  private final RetryPolicy policy;
  private final JobValues standard;

  /// @param spec the job that `draft` defines
  /// @param standard the values that it would get without retry fields
  RetryWarnings(JobDraft draft, JobSpec spec, JobValues standard) {
    this.standard = standard;
    this.draft = draft;
    this.spec = spec;
    policy = spec.retry();
  }

  /// Returns whether a draft can cause a warning. Most one-time jobs can't.
  static boolean concerns(JobDraft draft) {
    boolean isPlain =
        draft.get(JobSchema.DELAY) != null
            && draft.get(JobSchema.AFTER) == null
            && draft.get(JobSchema.DELIVERY) != Guarantee.AT_MOST_ONCE;
    for (JobField<?> field : JobSchema.RETRY_TIMING) {
      if (draft.get(field) != null && !(isPlain && field == JobSchema.MAX_ATTEMPTS)) {
        return true;
      }
    }
    return draft.get(JobSchema.RETRY_ON) != null
        || !draft.get(JobSchema.UNTIL_NEXT_EXECUTION, true);
  }

  /// Returns the warnings.
  ///
  /// @param next the job's next scheduled times
  List<String> find(List<Instant> next, Instant now) {
    List<String> chosen =
        JobSchema.RETRY_TIMING.stream().filter(this::isChosen).map(JobField::name).toList();
    if (listsOnlyImpossibleFailures()) {
      return List.of(
          "the job is never retried, because %s can't fail with anything in retry.on (%s); add \"default\""
              .formatted(
                  spec.target() instanceof Target.Worker ? "a worker job" : "a webhook",
                  String.join(", ", policy.on().causes())));
    }
    if (chosen.isEmpty() && policy.stopsAtNextExecution()) {
      return List.of();
    }
    if (policy.maxAttempts() == 1) {
      return chosen.stream()
          .filter(name -> !name.equals(JobSchema.MAX_ATTEMPTS.name()) && !isComplete())
          .map(name -> "retry." + name + " has no effect, because max_attempts is 1")
          .toList();
    }
    if (spec.target() instanceof Target.Worker
        && spec.policies().delivery() == Guarantee.AT_MOST_ONCE) {
      return List.of(
          "retry has no effect, because a worker job with delivery at_most_once is never retried");
    }
    if (policy.on().causes().isEmpty()) {
      return chosen.stream()
          .map(name -> "retry." + name + " has no effect, because retry.on is empty")
          .toList();
    }
    List<Duration> gaps =
        IntStream.range(1, next.size())
            .mapToObj(i -> Duration.between(next.get(i - 1), next.get(i)))
            .toList();
    String age = maxAge(now);
    return Stream.of(age != null ? age : unreachedLimit(gaps), skippedRuns(gaps))
        .filter(Objects::nonNull)
        .toList();
  }

  private boolean listsOnlyImpossibleFailures() {
    List<String> causes = policy.on().causes();
    if (causes.isEmpty() || causes.contains(RetryOn.USUAL)) {
      return false;
    }
    return spec.target() instanceof Target.Worker
        ? !policy.on().namesLeaseError()
        : spec.target().lease() == null
            && causes.stream().allMatch(cause -> RetryOn.parse(cause).namesLeaseError());
  }

  private boolean isChosen(JobField<?> field) {
    return draft.get(field) != null && !Objects.equals(draft.get(field), standard.get(field));
  }

  /// Returns whether the draft has all attempts and backoffs, like a policy that was read from the
  /// server or merged with a patch.
  private boolean isComplete() {
    return JobSchema.RETRY_ATTEMPTS.stream().allMatch(each -> draft.get(each) != null);
  }

  private @Nullable String maxAge(Instant now) {
    Duration age = policy.maxAge();
    if (age == null) {
      return null;
    }
    String field = "retry.max_age of " + DurationText.of(age);
    if (age.compareTo(policy.jitter() ? Duration.ofMillis(1) : policy.initialBackoff()) < 0) {
      return field + " ends before the first retry, so the job is never retried";
    }
    if (spec.jitter() != null && spec.jitter().compareTo(age) >= 0) {
      return field
          + " includes the job's jitter of "
          + DurationText.of(spec.jitter())
          + ", which can leave no time for a retry; raise it by that much";
    }
    if (spec.schedule() instanceof Schedule.Once once && once.due().plus(age).isBefore(now)) {
      return field
          + " has already passed since the job's timestamp, so the job is never retried; set retry.give_up_after instead";
    }
    return null;
  }

  /// Warns if the retries end before the shorter of the time limits.
  private @Nullable String unreachedLimit(List<Duration> gaps) {
    Duration giveUpAfter = isChosen(JobSchema.GIVE_UP_AFTER) ? policy.giveUpAfter() : null;
    Duration maxAge = policy.maxAge();
    boolean isAge = giveUpAfter == null || (maxAge != null && maxAge.compareTo(giveUpAfter) < 0);
    Duration age = isAge ? maxAge : giveUpAfter;
    if (age == null) {
      return null;
    }
    String field = (isAge ? "retry.max_age of " : "retry.give_up_after of ") + DurationText.of(age);
    if (policy.stopsAtNextExecution()
        && !gaps.isEmpty()
        && !(spec.schedule() instanceof Schedule.FixedDelay)
        && age.compareTo(Collections.max(gaps)) > 0) {
      return field
          + " isn't reached, because retries stop at the next scheduled time; to continue, set retry.until_next_execution to false and overlap_policy to allow";
    }
    Duration calls = spec.target().timeout().multipliedBy(policy.maxAttempts() - 1L);
    return age.compareTo(policy.totalBackoff().plus(calls)) > 0
        ? "%s isn't reached, because the policy gives %s; to reach it, remove the other timing fields from retry"
            .formatted(field, RetrySummary.attempts(spec, null))
        : null;
  }

  private @Nullable String skippedRuns(List<Duration> gaps) {
    if (gaps.isEmpty()
        || policy.stopsAtNextExecution()
        || spec.policies().delivery() == Guarantee.AT_MOST_ONCE) {
      return null;
    }
    Duration gap = Collections.min(gaps);
    Duration total = policy.totalBackoff();
    Duration retrying =
        Collections.min(
            List.of(
                total,
                Objects.requireNonNullElse(policy.maxAge(), total),
                Objects.requireNonNullElse(policy.giveUpAfter(), total)));
    boolean skips =
        switch (spec.policies().overlap()) {
          case SKIP -> retrying.compareTo(gap) > 0;
          case QUEUE -> retrying.compareTo(gap.multipliedBy(2)) > 0;
          case ALLOW, REPLACE -> false;
        };
    return skips
        ? "retries (%s) can make the job skip later runs, which are %s apart; set retry.until_next_execution to true, or overlap_policy to allow"
            .formatted(RetrySummary.attempts(spec, null), DurationText.approximate(gap))
        : null;
  }
}
