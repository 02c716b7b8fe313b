package io.scheduleddb.api.schedule;

/// How a schedule handles local times that a daylight saving time transition skips or repeats.
public record DstRules(Gap gap, Overlap overlap) {
  /// The rules of a job that specifies none.
  public static final DstRules UNSPECIFIED = new DstRules(Gap.RUN_AFTER, Overlap.UNSPECIFIED);

  /// How to handle local times that don't exist because the clock moves forward.
  public enum Gap {
    /// Run once at the moment of the transition, even if the transition skips several scheduled
    /// times.
    RUN_AFTER,
    /// Don't run.
    SKIP
  }

  /// How to handle local times that occur twice because the clock moves back.
  public enum Overlap {
    /// The job doesn't specify a rule. This means [#TWICE] for a cron expression whose hour field
    /// covers every hour or begins with `*`, `0/` or `0-23/`, because such a job is meant to run
    /// around the clock. For other schedules it means [#ONCE].
    UNSPECIFIED,
    /// Run only the first time.
    ONCE,
    /// Run both times.
    TWICE
  }
}
