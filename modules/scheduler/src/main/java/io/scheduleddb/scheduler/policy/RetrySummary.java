package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.policy.RetryPlanner.Successor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes the attempts of an execution that keeps failing at once, by running [RetryPlanner].
public final class RetrySummary {

  /// The number of plans that are compared, because jitter changes how many attempts fit.
  private static final int SAMPLES = 128;

  private static final Instant DUE = Instant.EPOCH;

  private RetrySummary() {}

  /// Returns a text such as `5 attempts over 40 seconds`.
  ///
  /// @param interval the time until the next execution, or null if none ends the retries
  public static String of(JobSpec spec, @Nullable Duration interval) {
    String attempts = attempts(spec, interval);
    return spec.retry().maxAge() == null || spec.retry().maxAttempts() == 1
        ? attempts
        : attempts + "; max_age counts from the scheduled time";
  }

  /// Returns the text of [#of] without its remark on `max_age`.
  public static String attempts(JobSpec spec, @Nullable Duration interval) {
    RetryPolicy policy = spec.retry();
    boolean isOnce = spec.policies().delivery() == Guarantee.AT_MOST_ONCE;
    Successor successor =
        interval != null && policy.stopsAtNextExecution()
            ? new Successor.At(start(spec).plus(interval), interval)
            : new Successor.None();
    IntSummaryStatistics attempts = new IntSummaryStatistics();
    LongSummaryStatistics millis = new LongSummaryStatistics();
    Random random = new Random(0);
    for (int sample = 0; sample <= SAMPLES; sample++) {
      List<Instant> starts = plan(spec, successor, skewed(sample, random));
      attempts.accept(starts.size());
      millis.accept(Duration.between(starts.getFirst(), starts.getLast()).toMillis());
    }
    if (attempts.getMax() == 1
        || policy.on().causes().isEmpty()
        || (isOnce && spec.target() instanceof Target.Worker)) {
      return "1 attempt, without retries";
    }
    return (attempts.getMin() == attempts.getMax()
                ? "%d attempts over %s"
                : "up to %d attempts within %s")
            .formatted(attempts.getMax(), span(Duration.ofMillis(millis.getMax()), policy))
        + (successor instanceof Successor.At ? ", or until the next scheduled time" : "")
        + (policy.on().causes().contains(RetryOn.USUAL)
            ? ""
            : ", only on " + String.join(" or ", policy.on().causes()))
        + (isOnce ? ", but only while nothing has been sent" : "");
  }

  /// Prefers the user's own time limit to a time just before it.
  private static String span(Duration longest, RetryPolicy policy) {
    return DurationText.approximate(
        Stream.of(policy.maxAge(), policy.giveUpAfter())
            .filter(Objects::nonNull)
            .filter(limit -> limit.minus(longest).multipliedBy(10).compareTo(limit) <= 0)
            .min(Comparator.naturalOrder())
            .orElse(longest));
  }

  /// Returns jitter that ranges from always the least in the first sample to always the most in the
  /// last.
  private static Backoff skewed(int sample, Random random) {
    double center = 3.0 * sample / SAMPLES - 1;
    return new Backoff(
        (long max) -> Math.round(max * Math.clamp(center + random.nextDouble(-1, 1), 0, 1)));
  }

  private static Instant start(JobSpec spec) {
    return spec.schedule() instanceof Schedule.After after && after.recurring()
        ? DUE.plus(after.delay())
        : spec.startOf(DUE);
  }

  private static List<Instant> plan(JobSpec spec, Successor successor, Backoff backoff) {
    Duration age = spec.retry().maxAge();
    RetryDeadline deadline =
        RetryDeadline.of(spec.retry(), age == null ? null : DUE.plus(age), start(spec));
    RetryPlanner planner = new RetryPlanner(spec, deadline, backoff);
    List<Instant> starts = new ArrayList<>(List.of(start(spec)));
    while (planner.next(starts.size(), failure(starts.getLast()), successor)
        instanceof RetryPlanner.Next.Retry(Instant at)) {
      starts.add(at);
    }
    return starts;
  }

  private static Attempt.Result failure(Instant at) {
    return new Attempt.Result(at, at, 0, null, ErrorType.UNKNOWN, null, null);
  }
}
