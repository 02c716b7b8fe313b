package io.scheduleddb.scheduler.periods;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// One recurring job, and what happens to it from [#START] until `end`.
///
/// @param firesAll whether the job has `misfire_policy: fire_all` instead of the default
record Scenario(Cron cron, boolean hasWorker, boolean firesAll, List<Event> events, Instant end) {
  /// Events happen at half past a minute, so that none coincides with a scheduled time.
  static final Instant START = Instant.parse("2027-01-01T00:00:30Z");

  sealed interface Event {
    Instant at();
  }

  /// Something keeps the job's executions from starting.
  record Hold(HoldKind kind, Instant at, Instant until) implements Event {
    boolean covers(Instant time) {
      return !time.isBefore(at) && time.isBefore(until);
    }
  }

  record Edit(Instant at, Cron cron) implements Event {}

  record Trigger(Instant at, boolean hasPayload) implements Event {}

  /// A backfill of the time from `reach` ago until now.
  record Backfill(Instant at, Duration reach, boolean includesCompleted) implements Event {}

  enum HoldKind {
    OUTAGE,
    DELIVERY_PAUSE,
    QUEUE_PAUSE,
    NO_WORKER,
    HELD_KEY,
    QUEUE_LIMIT,

    /// The executions that start meanwhile take long.
    SLOW_HANDLER,
    PAUSE,
    TIMED_PAUSE,
    PAUSE_WITH_SKIP,
    RESUME_WITH_SKIP,
    CANCELLATION;

    boolean pausesJob() {
      return this == PAUSE || this == TIMED_PAUSE || skipsTimes();
    }

    boolean skipsTimes() {
      return this == PAUSE_WITH_SKIP || this == RESUME_WITH_SKIP;
    }

    /// Returns whether both kinds change the same setting, and so can't hold at the same time.
    boolean excludes(HoldKind other) {
      return setting() == other.setting();
    }

    private HoldKind setting() {
      return pausesJob() || this == CANCELLATION ? PAUSE : this == QUEUE_LIMIT ? HELD_KEY : this;
    }
  }

  Scenario withEvents(List<Event> others) {
    return new Scenario(cron, hasWorker, firesAll, others, end);
  }

  boolean has(HoldKind kind) {
    return events.stream().anyMatch(event -> event instanceof Hold hold && hold.kind() == kind);
  }
}
