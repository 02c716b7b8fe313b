package io.scheduleddb.api.store;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The periods that statistics can cover. Each step is a multiple of the previous one.
///
/// These are also the resolutions of the stored rollups of handlers, so changing them changes the
/// replicated state. A rollup that leaves one range is merged into a rollup of the next.
public enum StatisticsRange {
  HOUR("1h", 1, 60),
  SIX_HOURS("6h", 5, 72),
  DAY("24h", 15, 96),
  WEEK("7d", 120, 84),
  MONTH("30d", 360, 120);

  private final String text;
  private final Duration step;
  private final int periods;

  StatisticsRange(String text, int stepMinutes, int periods) {
    this.text = text;
    this.step = Duration.ofMinutes(stepMinutes);
    this.periods = periods;
  }

  /// Returns the name used in the API.
  public String text() {
    return text;
  }

  public Duration step() {
    return step;
  }

  public int periods() {
    return periods;
  }

  public Duration length() {
    return step.multipliedBy(periods);
  }

  /// Returns the next longer range, or null.
  public @Nullable StatisticsRange longer() {
    return switch (this) {
      case HOUR -> SIX_HOURS;
      case SIX_HOURS -> DAY;
      case DAY -> WEEK;
      case WEEK -> MONTH;
      case MONTH -> null;
    };
  }
}
