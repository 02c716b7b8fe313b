package io.scheduleddb.api.schedule;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Defines when a job is due. Time zones are stored by name, because a job must stay readable on a
/// node whose time zone data lacks the zone. Only the proposer of a command resolves the name.
public sealed interface Schedule {

  /// Due once, at `due`.
  ///
  /// @param debounce non-null if a later request may join this execution while it is pending
  record Once(Instant due, @Nullable Debounce debounce) implements Schedule {
    /// Creates a schedule that isn't debounced.
    public Once(Instant due) {
      this(due, null);
    }
  }

  /// A round of requests that postpone one execution. The round ends when that execution starts.
  ///
  /// @param since the time of the round's first request
  /// @param maxDelay the latest due time, relative to `since`; null for no limit
  record Debounce(Instant since, @Nullable Duration maxDelay) {}

  /// Due `delay` after the previous scheduled execution has ended. The due times can't be computed
  /// in advance; the state machine sets each one.
  record FixedDelay(Duration delay) implements Schedule {}

  /// Due at every local time in `zone` that matches `expression`, which is kept as the client wrote
  /// it.
  record Cron(String expression, String zone, Dialect dialect, DstRules dst) implements Schedule {
    /// Creates a `unix` schedule with the default DST rules.
    public Cron(String expression, String zone) {
      this(expression, zone, Dialect.UNIX, DstRules.UNSPECIFIED);
    }
  }

  /// The syntax and semantics of a cron expression. The client specifies it; it is never inferred
  /// from the number of fields.
  enum Dialect {
    /// Minute, hour, day of month, month and day of week (0 and 7 are Sunday), or a macro. If both
    /// day fields are restricted, a day must match either one.
    UNIX,
    /// Second, minute, hour, day of month, month, day of week (1 is Sunday) and an optional year.
    /// Exactly one of the day fields is `?`.
    QUARTZ,
    /// Second, minute, hour, day of month, month and day of week (0 and 7 are Sunday), or a macro.
    /// A day must match both day fields.
    SPRING
  }

  /// Due at `anchor` plus every multiple of `interval`, an exact duration of at least one second.
  record Every(Duration interval, Instant anchor) implements Schedule {
    public Every {
      Invariant.check(interval.toMillis() >= 1_000, "interval below one second", interval);
    }
  }

  /// Due at the local time of `anchor` in `zone`, repeating at a calendar interval of days, weeks
  /// or months.
  record EveryPeriod(Period interval, Instant anchor, String zone, DstRules dst)
      implements Schedule {
    public EveryPeriod {
      Invariant.check(
          !interval.isZero() && !interval.isNegative(), "interval not positive", interval);
    }

    /// Creates a schedule with the default DST rules.
    public EveryPeriod(Period interval, Instant anchor, String zone) {
      this(interval, anchor, zone, DstRules.UNSPECIFIED);
    }
  }

  /// Due at every local time in `zone` that matches `rule`, an RFC 5545 recurrence rule in
  /// canonical form.
  ///
  /// @param anchor the rule's start (`DTSTART`), in whole seconds
  /// @param end the last local time, if the rule has a local `UNTIL` or a `COUNT`; null if the rule
  ///   is endless or its `UNTIL` is in UTC. Only the proposer evaluates `COUNT`
  record Recurrence(String rule, Instant anchor, String zone, @Nullable LocalDateTime end)
      implements Schedule {
    public Recurrence {
      Invariant.check(anchor.getNano() == 0, "anchor with a fraction of a second", anchor);
    }
  }

  /// Due when other jobs have ended.
  ///
  /// @param predecessors the IDs of those jobs, without the namespace, which is that of this job
  /// @param delay the time from the deciding outcome to the start
  /// @param repeats whether the predecessors are recurring. The state machine resolves this, so it
  ///   is null only in a request that doesn't state the job's type
  record After(
      List<String> predecessors, AfterOutcome outcome, Duration delay, @Nullable Boolean repeats)
      implements Schedule {
    public After {
      predecessors = List.copyOf(predecessors);
      Invariant.check(!predecessors.isEmpty(), "no predecessors", outcome);
    }

    /// Returns the problem for a predecessor that doesn't exist, or that the caller may not see.
    public static Problem unknown(int index, String name) {
      return Problem.field("/after/" + index, "there is no job \"" + name + "\" in this namespace");
    }

    public After resolved(boolean recurring) {
      return new After(predecessors, outcome, delay, recurring);
    }

    @Override
    public boolean recurring() {
      return Boolean.TRUE.equals(repeats);
    }
  }

  /// Never due: the job runs only when it is triggered.
  record Manual() implements Schedule {}

  /// Returns whether the schedule itself makes the job due. If not, the job has no due time while
  /// it waits, and doesn't end for lack of one.
  default boolean hasInstants() {
    return !(this instanceof After || this instanceof Manual);
  }

  /// Returns the IDs of the jobs that this job depends on, without their namespace.
  default List<String> predecessors() {
    return List.of();
  }

  /// Returns the schedule's time zone, or null if it doesn't depend on one.
  default @Nullable String zone() {
    return null;
  }

  /// Returns whether this schedule can have more than one execution.
  default boolean recurring() {
    return !(this instanceof Once);
  }
}
