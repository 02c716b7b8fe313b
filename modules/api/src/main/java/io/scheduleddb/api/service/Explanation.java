package io.scheduleddb.api.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Explains why a job did, didn't, will or won't run at a given time.
///
/// @param at the time in question, in whole milliseconds
/// @param due whether the job's current definition is due at that time; null if this node can't
///   determine it
/// @param reasons in causal order, from the schedule to the outcome
/// @param execution the history's record of the execution, or null
/// @param before the last scheduled time before `at` and since the job's creation; null if none is
///   known
/// @param after the first scheduled time after `at`; null if none is known
public record Explanation(
    Job job,
    Instant at,
    Verdict verdict,
    @Nullable Boolean due,
    List<Reason> reasons,
    @Nullable Execution execution,
    @Nullable Instant before,
    @Nullable Instant after) {

  public Explanation {
    reasons = List.copyOf(reasons);
  }

  /// Returns a one-sentence summary. The reason [Code#SCHEDULE] is included only if it is the only
  /// reason.
  public String summary() {
    List<String> why =
        reasons.stream()
            .filter(reason -> reason.code() != Code.SCHEDULE || reasons.size() == 1)
            .map(Reason::text)
            .toList();
    return "Job %s %s %s: %s.".formatted(job.id(), verdict.phrase, at, String.join("; ", why));
  }

  /// The short answer.
  public enum Verdict {
    /// The execution was delivered.
    RAN("ran for"),
    /// The receiver was called, but no attempt succeeded.
    FAILED("failed for"),
    /// The execution has started or is due, and has no outcome yet.
    OPEN("has an open execution for"),
    /// The execution is in the future.
    WILL_RUN("will run at"),
    /// The time matches the schedule, but no call will be made.
    WILL_NOT_RUN("won't run at"),
    /// The job was due, but no call was made.
    DID_NOT_RUN("didn't run at"),
    /// The job isn't due at that time.
    NOT_DUE("isn't due at"),
    /// The answer can't be determined, or can't be determined anymore.
    UNKNOWN("may or may not have run at");

    private final String phrase;

    Verdict(String phrase) {
      this.phrase = phrase;
    }

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The category of a reason. The names are stable across versions.
  public enum Code {
    /// The time matches the schedule.
    SCHEDULE,
    /// A field of the cron expression or a part of the rule doesn't match.
    FIELD,
    /// The time isn't a whole number of intervals from the anchor.
    INTERVAL,
    /// The recurrence rule's `INTERVAL` or `BYSETPOS` rules out the time.
    RULE,
    /// A one-time job has a different scheduled time.
    TIMESTAMP,
    /// The clock moves forward and skips local times.
    CLOCK_FORWARD,
    /// The clock moves back and repeats local times.
    CLOCK_BACK,
    /// The time is before the start of the schedule.
    START,
    /// The time is after the end of the schedule.
    END,
    /// A calendar or the job's own exclusions exclude the time.
    EXCLUDED,
    /// The job has reached `max_occurrences`, or will reach it before that time.
    MAX_OCCURRENCES,
    /// The job's time zone is missing from this node's time zone data.
    ZONE_UNKNOWN,
    /// Jitter delays the start.
    JITTER,
    /// A user requested the execution.
    REQUESTED,
    /// The execution came from an earlier schedule of the job, or its period has run under one.
    EARLIER_SCHEDULE,
    /// An attempt was made.
    ATTEMPT,
    /// The outcome was recorded.
    OUTCOME,
    /// The execution is waiting, or waited, for its queue.
    QUEUE,
    /// The execution is waiting, or waited, for other jobs with the same key.
    CONCURRENCY_KEY,
    /// The job holds its unique key, or another job does.
    UNIQUE_KEY,
    /// The job is waiting for its predecessors, or their outcomes made it skip the execution.
    DEPENDENCY,
    /// An earlier execution was open.
    OVERLAP,
    /// The execution is a misfire.
    MISFIRE,
    /// The job or the execution was cancelled.
    CANCELLED,
    /// The job is paused.
    PAUSED,
    /// All deliveries of the cluster are paused.
    DELIVERIES_PAUSED,
    /// Executions are held because a disk is nearly full.
    STORAGE_HOLD,

    /// The job has ended.
    OVER,
    /// A node that stopped may or may not have made the call.
    UNCERTAIN,
    /// The next attempt is waiting for its backoff.
    RETRY,
    /// The slot was granted to the node that delivers it.
    GRANT,
    /// The execution is due: its call is in flight or waiting for capacity.
    UNDER_WAY,
    /// The execution is waiting for a worker.
    WORKER,
    /// A worker or the receiver of a callback holds a lease on the execution.
    LEASE,
    /// The execution is suspended until a time.
    SLEEP,
    /// The execution is suspended until its children have ended.
    CHILDREN,
    /// The execution is suspended until it receives an event.
    EVENT,
    /// The execution is scheduled to start on time.
    SCHEDULED,
    /// The job hasn't reached that time yet.
    AHEAD,
    /// The job's next execution was computed with rules that differ from this node's rules.
    RECKONED_OTHERWISE,
    /// The job was created later.
    CREATION,
    /// There is no record of the execution, but there may once have been one.
    NO_RECORD;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One step of the explanation.
  ///
  /// @param text a human-readable clause
  /// @param parameters the same information for programs: strings, numbers and instants, in order
  public record Reason(Code code, String text, Map<String, Object> parameters) {
    /// The parameter that names a job which holds the concurrency key.
    public static final String KEY_HOLDER = "key_holder";

    public static Reason of(Code code, String text) {
      return new Reason(code, text, Map.of());
    }

    /// Returns a copy with an additional parameter, or this reason if `value` is null.
    public Reason with(String name, @Nullable Object value) {
      if (value == null) {
        return this;
      }
      Map<String, Object> more = new LinkedHashMap<>(parameters);
      more.put(name, value);
      return new Reason(code, text, more);
    }
  }
}
