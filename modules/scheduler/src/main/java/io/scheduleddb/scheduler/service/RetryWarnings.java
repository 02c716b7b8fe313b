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
import java.util.Comparator;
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
  private final RetryPolicy standard;

  /// @param spec the job that `draft` defines
  /// @param standard the policy that it would get without retry fields
  RetryWarnings(JobDraft draft, JobSpec spec, RetryPolicy standard) {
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
            && draft.get(JobSchema.DELIVERY) != Guarantee.AT_MOST_ONCE
            && draft.get(JobSchema.MAX_ATTEMPTS, 0L) < RetryPolicy.DEFAULT.maxAttempts();
    for (JobField<?> field : JobSchema.RETRY_TIMING) {
      if (draft.get(field) != null && !(isPlain && field == JobSchema.MAX_ATTEMPTS)) {
        return true;
      }
    }
    return draft.get(JobSchema.RETRY_ON) != null;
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
    if (chosen.isEmpty()) {
      return List.of();
    }
    if (policy.maxAttempts() == 1) {
      return chosen.stream()
          .filter(name -> !name.equals(JobSchema.MAX_ATTEMPTS.name()))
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
    boolean setsOnlyAttempts = chosen.equals(List.of(JobSchema.MAX_ATTEMPTS.name()));
    return Stream.of(
            age != null ? age : unreachedLimit(gaps),
            setsOnlyAttempts ? shorterThanDefault(gaps) : null,
            skippedRuns(gaps))
        .filter(Objects::nonNull)
        .toList();
  }

  /// Setting `max_attempts` selects the short backoffs, so asking for more can give up sooner.
  private @Nullable String shorterThanDefault(List<Duration> gaps) {
    Duration own = policy.totalBackoff();
    Duration usual =
        Stream.concat(Stream.of(standard.totalBackoff()), gaps.stream())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    return policy.maxAttempts() >= RetryPolicy.DEFAULT.maxAttempts()
            && policy.multiplier() < standard.multiplier()
            && own.compareTo(usual) < 0
        ? "retry.max_attempts of %d gives up within %s, but the default keeps trying for up to %s; remove it, or set retry.give_up_after instead"
            .formatted(
                policy.maxAttempts(),
                DurationText.approximate(own),
                DurationText.approximate(usual))
        : null;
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

  /// Returns whether the user chose a field's value. A policy that was read from the server, or
  /// merged with a patch, also spells out its defaults.
  private boolean isChosen(JobField<?> field) {
    boolean isComplete =
        JobSchema.RETRY_ATTEMPTS.stream().allMatch(each -> draft.get(each) != null);
    return draft.get(field) != null
        && !(isComplete
            && (isFrom(RetryPolicy.SHORT, field) || isFrom(RetryPolicy.DEFAULT, field)));
  }

  private boolean isFrom(RetryPolicy defaults, JobField<?> field) {
    JobValues values = new JobValues();
    values.complete(defaults);
    return Objects.equals(draft.get(field), values.get(field));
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
    Duration giveUpAfter = policy.giveUpAfter();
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
    // A user who leaves the attempts to the defaults expects them to last under any jitter.
    Duration backoffs = policy.totalBackoff().dividedBy(policy.isBasedOnDefault() ? 2 : 1);
    return age.compareTo(backoffs.plus(calls)) > 0
        ? "%s isn't reached, because the policy gives %s%s; %s"
            .formatted(
                field,
                RetrySummary.attempts(spec, null),
                policy.isBasedOnDefault() ? ", of which jitter removes up to half" : "",
                remedy(age))
        : null;
  }

  /// Returns settings that reach `age`. Without `give_up_after`, more attempts alone can shorten
  /// the retries, because setting `max_attempts` changes the defaults of the other fields.
  private String remedy(Duration age) {
    if (policy.giveUpAfter() != null) {
      return "to reach it, remove the other timing fields from retry";
    }
    Duration backoff = age.dividedBy(RetryPolicy.LONGEST_BACKOFFS_PER_AGE);
    Duration rounded =
        backoff.toHours() > 0
            ? Duration.ofHours(backoff.toHours() + 1)
            : Duration.ofMinutes(backoff.toMinutes() + 1);
    Duration longest = Collections.max(List.of(rounded, policy.initialBackoff()));
    return longest.compareTo(RetryPolicy.LONGEST_BACKOFF) > 0
        ? "lower it"
        : "to reach it, set max_attempts to 100, multiplier to 2 and max_backoff to " + longest;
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
        ? "retries (%s) can make the job skip later runs, which are %s apart; set retry.until_next_execution, or overlap_policy allow"
            .formatted(RetrySummary.attempts(spec, null), DurationText.approximate(gap))
        : null;
  }
}
