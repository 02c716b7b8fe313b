package io.scheduleddb.api.schedule;

/// How a schedule handles local times that a daylight saving time transition skips or repeats.
public record DstRules(Gap gap, Overlap overlap) {
  /// The rules of a job that specifies none.
  public static final DstRules UNSPECIFIED = new DstRules(Gap.RUN_AFTER, Overlap.UNSPECIFIED);

  /// How to handle local times that don't exist because the clock moves forward.
  public enum Gap {
    /// Run once at the moment of the transition, however many times were skipped.
    RUN_AFTER,
    /// Don't run.
    SKIP
  }

  /// How to handle local times that occur twice because the clock moves back.
  public enum Overlap {
    /// Unspecified. Means [#TWICE] for a `unix` cron expression whose hour field begins with `*`,
    /// since it is meant to run continuously, and [#ONCE] otherwise.
    UNSPECIFIED,
    /// Run only the first time.
    ONCE,
    /// Run both times.
    TWICE
  }
}
