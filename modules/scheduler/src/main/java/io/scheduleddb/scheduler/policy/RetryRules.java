package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides whether an attempt ends its execution or is retried.
///
/// The job specifies which failures are retried ([RetryOn]); any other failure is final. An
/// at-most-once job is retried only if no byte of the request was sent.
public final class RetryRules {
  private static final int GONE = 410;

  /// How long a 404 is retried, and a redelivery or backfill for which others wait.
  private static final Duration BRIEF_LIMIT = Duration.ofHours(1);

  private static final String NOT_FOUND =
      "not retried, because the receiver has responded with 404 for an hour; check the URL, or add 404 to retry.on";
  private static final String BLOCKS_REPAIRS =
      "not retried, because it has failed for an hour, and other redeliveries or backfills are waiting";

  /// The reason of a retry that has passed its [StartDeadline].
  public static final String EXPIRED =
      "not retried, because retry.max_age passed before the retry could start";

  private final Backoff backoff;
  private final RecurringRetryRules recurring;
  private final ThrottledReceivers throttling;
  private final JobStore.Reader store;

  public RetryRules(
      Backoff backoff,
      FollowingExecutions followers,
      ThrottledReceivers throttling,
      JobStore.Reader store) {
    this.store = store;
    this.backoff = backoff;
    this.recurring = new RecurringRetryRules(followers);
    this.throttling = throttling;
  }

  /// Returns the verdict for `result`.
  ///
  /// @param sent whether a byte of the request may have reached the receiver
  public Verdict verdict(JobSpec spec, SlotEntry entry, Attempt.Result result, boolean sent) {
    ErrorType error = result.errorType();
    if (error == null) {
      return new Verdict.Final(Outcome.COMPLETED);
    }
    boolean spent = sent && spec.policies().delivery() == Guarantee.AT_MOST_ONCE;
    if (error == ErrorType.CANCELLED) {
      // The server shut down. That isn't the receiver's fault, so even the last attempt is
      // repeated.
      return spent ? new Verdict.Final(Outcome.UNKNOWN) : new Verdict.Retry(result.endedAt());
    }
    // A notification with a wrong URL fails at once, so that its corrected rule gets it instead.
    boolean isBrief =
        spec.retry().on().includesBriefly(error, result.httpStatus())
            && !spec.id().isNotification();
    if (spent
        || !(ThrottledReceivers.isReported(result)
            || isBrief
            || isRetried(spec, error, result.httpStatus()))) {
      return end(error, null);
    }
    int failures = throttling.failures(entry, result);
    RetryPlanner.Successor successor = recurring.successor(spec, entry, result.endedAt());
    RetryPlanner planner = planner(spec, entry, result.startedAt(), result.endedAt());
    RetryPlanner.Next next = planner.next(failures, result, successor);
    return switch (next) {
      case RetryPlanner.Next.Retry(Instant at) when isBrief ->
          withinBriefLimit(at, entry, result, each -> each.httpStatus() == 404, NOT_FOUND);
      case RetryPlanner.Next.Retry(Instant at) when blocksRepairs(spec, entry) ->
          withinBriefLimit(at, entry, result, _ -> true, BLOCKS_REPAIRS);
      case RetryPlanner.Next.Retry(Instant at) -> new Verdict.Retry(at);
      case RetryPlanner.Next.Stop(var reason) -> end(error, reason);
    };
  }

  /// Returns whether an execution is one of several redeliveries or backfills that run in turn.
  private boolean blocksRepairs(JobSpec spec, SlotEntry entry) {
    return entry.cause().origin().isRedeliveryOrBackfill()
        && spec.schedule().recurring()
        && spec.retry().stopsAtNextExecution()
        && spec.policies().overlap() != Policies.Overlap.ALLOW
        && store.countRedeliveries(entry.job(), 2) > 1;
  }

  /// Returns the verdict on a retry that would be due `at`. The last one is due at [#BRIEF_LIMIT]
  /// after the first of the consecutive failures that `counts` accepts.
  private Verdict withinBriefLimit(
      Instant at,
      SlotEntry entry,
      Attempt.Result result,
      Predicate<Attempt.Result> counts,
      String reason) {
    List<Attempt> attempts = store.attempts(entry.job(), entry.due());
    Instant since =
        RetryDeadline.failures(entry, store.notes(), attempts).reversed().stream()
            .takeWhile(counts)
            .map(Attempt.Result::endedAt)
            .reduce(result.endedAt(), (_, earlier) -> earlier);
    Instant end = since.plus(BRIEF_LIMIT);
    // Without the margin, a node whose clock is slightly behind would repeat the last retry.
    if (!result.endedAt().plusSeconds(1).isBefore(end)) {
      return end(Objects.requireNonNull(result.errorType()), reason);
    }
    // A delay that was requested is never shortened.
    return new Verdict.Retry(at.isBefore(end) || result.retryAfter() != null ? at : end);
  }

  /// @param startedAt when the current attempt began, unless it has a lease
  private RetryPlanner planner(JobSpec spec, SlotEntry entry, Instant startedAt, Instant failedAt) {
    RetryPolicy policy = spec.retry();
    List<Attempt.Result> failures =
        policy.giveUpAfter() == null || entry.isFirst()
            ? List.of()
            : RetryDeadline.failures(
                entry, store.notes(), store.attempts(entry.job(), entry.due()));
    Instant since = failedAt;
    if (!failures.isEmpty()) {
      StoredLease lease = store.leases().lease(entry.job(), entry.due());
      Instant start =
          lease != null && lease.attempt() == entry.attempt()
              ? lease.timing().leasedAt()
              : startedAt;
      int current = entry.attempt() - RetryBudget.attemptsBefore(store.notes(), entry);
      Duration delays = RetryDelays.total(policy, failures, start, current);
      since = failures.getFirst().endedAt().plus(delays);
    }
    Instant endOfMaxAge = RetryDeadline.endOfMaxAge(policy, entry, store.notes());
    return new RetryPlanner(spec, RetryDeadline.of(policy, endOfMaxAge, since), backoff);
  }

  /// Returns whether it is certain that a handler's failure, now or later, ends the execution.
  public boolean isLastAttempt(JobSpec spec, SlotEntry entry, Instant now) {
    RetryPolicy policy = spec.retry();
    boolean yields = policy.stopsAtNextExecution() && spec.schedule().recurring();
    int failures = failuresWith(entry, now);
    RetryPlanner planner = planner(spec, entry, now, now);
    RetryDeadline deadline = planner.deadline();
    Instant last = planner.lastRetry();
    Instant earliestRetry = yields ? now : now.plus(policy.shortestBackoff(failures));
    return spec.policies().delivery() == Guarantee.AT_MOST_ONCE
        || !spec.retry().on().includes(ErrorType.WORK_FAILED, 0)
        || failures >= policy.maxAttempts()
        || (last == null
            ? deadline != null && earliestRetry.isAfter(deadline.at())
            : !now.isBefore(last));
  }

  /// Returns how many attempts count toward the retry policy if a handler fails now.
  public int failuresWith(SlotEntry entry, Instant now) {
    return throttling.failures(
        entry, new Attempt.Result(now, now, 0, null, ErrorType.WORK_FAILED, null, null));
  }

  private boolean isRetried(JobSpec spec, ErrorType error, int status) {
    RetryOn causes = spec.retry().on();
    return causes.includes(error, status)
        || (causes.includesWithToken(error, status) && sendsAccessToken(spec));
  }

  private boolean sendsAccessToken(JobSpec spec) {
    String queue = spec.placement().queue();
    // Read the job from the store, because the spec of a call in flight omits the headers, and a
    // header can override the queue's credentials.
    Job job = queue == null ? null : store.job(spec.id());
    return queue == null || job == null
        ? spec.target().proof().oauth() != null
        : OAuthClient.of(job.spec().target(), store.queues().queue(queue)) != null;
  }

  /// Returns whether an attempt at `at` exceeds the policy's maximum age.
  public static boolean isTooOld(
      Instant at, RetryPolicy policy, SlotEntry entry, NoteStore.Reader notes) {
    Instant expiry = RetryDeadline.endOfMaxAge(policy, entry, notes);
    return expiry != null && at.isAfter(expiry);
  }

  /// Returns whether a retry at `at` would be past the [RetryDeadline] if the current attempt fails
  /// at `failedAt`.
  public static boolean isTooLate(
      Instant at, Instant failedAt, RetryPolicy policy, SlotEntry entry, JobStore.Writer store) {
    RetryDeadline deadline =
        RetryDeadline.of(
            policy, entry, store.notes(), () -> store.attempts(entry.job(), entry.due()), failedAt);
    return deadline != null && at.isAfter(deadline.at());
  }

  /// The last time at which a pending attempt may start, and how its execution ends afterward. The
  /// state machine stores the reason, so a change needs a new log format.
  public record StartDeadline(Instant at, Outcome outcome, String reason) {}

  /// Returns the deadline of a pending attempt, or null if it may be late. Only a job with both
  /// `misfire_max_age` and `retry.max_age` expires. A resumed attempt has already started.
  public static @Nullable StartDeadline startDeadline(
      Job job, SlotEntry entry, NoteStore.Reader notes, LeaseStore.View leases) {
    JobSpec spec = job.spec();
    Duration misfireAge = spec.policies().misfireMaxAge();
    Instant expiry =
        misfireAge != null ? RetryDeadline.endOfMaxAge(spec.retry(), entry, notes) : null;
    if (expiry == null || leases.isSuspended(entry)) {
      return null;
    }
    if (entry.attempt() > RetryBudget.attemptsBefore(notes, entry) + 1) {
      return new StartDeadline(expiry, Outcome.FAILED, EXPIRED);
    }
    // The misfire rules cover every first attempt except one that a pause has delayed.
    boolean wasPaused =
        job.missedAt(entry.due()) != null
            || notes.note(entry.job(), entry.due(), ExecutionNote.RESUMED) != null;
    return wasPaused
            && !spec.schedule().recurring()
            && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
            && !StepRecords.stateOf(notes, entry).hasProgress()
        ? new StartDeadline(
            Collections.max(
                List.of(
                    expiry, spec.startOf(entry.due()).plus(Objects.requireNonNull(misfireAge)))),
            Outcome.MISSED,
            "older than misfire_max_age and retry.max_age after a pause")
        : null;
  }

  private static Verdict end(ErrorType error, @Nullable String reason) {
    return new Verdict.Final(error == ErrorType.TIMEOUT ? Outcome.TIMEOUT : Outcome.FAILED, reason);
  }

  /// Returns whether the receiver responded with 410 Gone and the attempt isn't retried.
  public static boolean isGone(Attempt.Result result, Verdict verdict) {
    return result.httpStatus() == GONE && verdict instanceof Verdict.Final;
  }
}
