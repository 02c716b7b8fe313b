package io.scheduleddb.api.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Why a job did, didn't, will or won't run at an instant.
///
/// @param at what was asked about, in whole milliseconds
/// @param due whether the job, as it is now, is due then; null when this node can't tell
/// @param reasons from the schedule to what became of the occurrence
/// @param execution what the ledger has of it; null when it has nothing
/// @param before the last due instant before `at`, since the job was created; null: none is known
/// @param after the first one after `at`; null: none is known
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

  /// The whole of it in a sentence. That the schedule names an instant goes without saying when
  /// there is more to say.
  public String summary() {
    List<String> why =
        reasons.stream()
            .filter(reason -> reason.code() != Code.SCHEDULE || reasons.size() == 1)
            .map(Reason::text)
            .toList();
    return "Job %s %s %s: %s.".formatted(job.id(), verdict.phrase, at, String.join("; ", why));
  }

  /// The answer in one word.
  public enum Verdict {
    /// It was delivered.
    RAN("ran for"),
    /// It was called, and no attempt succeeded.
    FAILED("failed for"),
    /// It has begun, or its time has come, and it has no outcome yet.
    OPEN("isn't done yet with"),
    /// It is to come.
    WILL_RUN("will run at"),
    /// It would be due, and won't be called.
    WILL_NOT_RUN("won't run at"),
    /// It was due, and wasn't called.
    DID_NOT_RUN("didn't run at"),
    /// The job isn't due then.
    NOT_DUE("isn't due at"),
    /// Nobody can tell, or not any more.
    UNKNOWN("may or may not have run at");

    private final String phrase;

    Verdict(String phrase) {
      this.phrase = phrase;
    }

    /// The name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// What a reason is about. Names stay the same over versions.
  public enum Code {
    /// The schedule names this instant.
    SCHEDULE,
    /// A field of the cron expression or a part of the rule doesn't match.
    FIELD,
    /// It isn't a whole number of intervals from the anchor.
    INTERVAL,
    /// The recurrence rule as a whole doesn't name it: its interval, or its places.
    RULE,
    /// A one-time job has another instant.
    TIMESTAMP,
    /// The clock is put forward, and local times are left out.
    CLOCK_FORWARD,
    /// The clock is put back, and local times come again.
    CLOCK_BACK,
    /// Before the first instant that the job can have.
    START,
    /// After the last instant that the job can have.
    END,
    /// A calendar of the job excludes it, or the job does itself.
    EXCLUDED,
    /// The job has had as many occurrences as it may, or will have by then.
    MAX_OCCURRENCES,
    /// This node's time-zone data doesn't know the zone.
    ZONE_UNKNOWN,
    /// The job starts later than it is due.
    JITTER,
    /// A user asked for the occurrence.
    REQUESTED,
    /// It was due by an earlier schedule of the job.
    EARLIER_SCHEDULE,
    /// An attempt was made.
    ATTEMPT,
    /// Its outcome was recorded.
    OUTCOME,
    /// Its queue has it wait, or did.
    QUEUE,
    /// Other jobs with its key have it wait, or did.
    CONCURRENCY_KEY,
    /// An earlier occurrence was open.
    OVERLAP,
    /// An outage left it behind.
    MISFIRE,
    /// The job, or the occurrence, was cancelled.
    CANCELLED,
    /// The job is paused.
    PAUSED,
    /// All deliveries of the cluster are paused.
    DELIVERIES_PAUSED,

    /// The job is over.
    OVER,
    /// A node that stopped may have called, or not.
    UNCERTAIN,
    /// The next attempt waits for its time.
    RETRY,
    /// The slot was given to the node that delivers it.
    GRANT,
    /// Its time has come: its call is on its way, or it waits for a place.
    UNDER_WAY,
    /// It is to start at its time.
    SCHEDULED,
    /// The job hasn't come to it yet.
    AHEAD,
    /// The job's next occurrence was reckoned by other rules than this node has.
    RECKONED_OTHERWISE,
    /// The job was created later.
    CREATION,
    /// Nothing is recorded of it, and something may have been.
    NO_RECORD;

    /// The name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One link of the chain.
  ///
  /// @param text part of a sentence, for people
  /// @param parameters the same for programs: text, numbers and instants, in order
  public record Reason(Code code, String text, Map<String, Object> parameters) {
    public static Reason of(Code code, String text) {
      return new Reason(code, text, Map.of());
    }

    /// The same with a parameter more; without a value, the same.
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
