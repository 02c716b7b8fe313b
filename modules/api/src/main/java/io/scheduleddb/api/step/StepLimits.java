package io.scheduleddb.api.step;

import java.time.Duration;

/// The limits of a resumable execution. The state machine enforces most, so a change needs a new
/// log format.
public final class StepLimits {
  /// Sleeps, groups and events count as steps.
  public static final int MAX_STEPS = 1_000;

  public static final int MAX_NAME_LENGTH = 128;
  public static final int MAX_VALUE_BYTES = 256 << 10;
  public static final int MAX_TOTAL_VALUE_BYTES = 1 << 20;
  public static final int MAX_CHILDREN_PER_REQUEST = 1_000;
  public static final int MAX_CHILDREN = 100_000;
  public static final int MAX_DEPTH = 5;
  public static final int MAX_TOTAL_CHILD_RESULT_BYTES = 16 << 20;

  /// The limits of the texts in which workers record the order of concurrent calls.
  public static final int MAX_MARKS = 4_000;

  public static final int MAX_MARK_LENGTH = 64;

  /// How many attempts before its last progress an execution keeps, besides its first.
  public static final int KEPT_ATTEMPTS = 100;

  /// No wait ends later than this after the lease that first stored a step or suspended.
  public static final Duration MAX_LIFETIME = Duration.ofDays(366);

  public static final Duration MIN_SNOOZE = Duration.ofSeconds(1);
  public static final Duration DEFAULT_GROUP_TIMEOUT = Duration.ofHours(24);

  private StepLimits() {}
}
