package io.scheduleddb.api.schedule;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The times that are excluded from a job's schedule.
///
/// @param calendars the names of [Calendar]s, sorted and distinct
/// @param own the job's inline exclusions, or null
/// @param policy what happens to a scheduled time that is excluded
public record JobExclusions(List<String> calendars, @Nullable Exclusions own, Policy policy) {
  /// What happens to a scheduled time that is excluded.
  public enum Policy {
    /// It is dropped.
    SKIP,
    /// It moves to the first later day on which its time of day isn't excluded.
    NEXT_DAY,
    /// It moves to the last earlier day on which its time of day isn't excluded.
    PREVIOUS_DAY;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The longest move of an excluded time.
  public static final int MAX_MOVE_DAYS = 60;

  /// No exclusions.
  public static final JobExclusions NOTHING = new JobExclusions(List.of(), null);

  public JobExclusions {
    calendars = calendars.stream().sorted().distinct().toList();
  }

  /// Creates exclusions whose times are skipped.
  public JobExclusions(List<String> calendars, @Nullable Exclusions own) {
    this(calendars, own, Policy.SKIP);
  }

  public boolean movesTimes() {
    return policy != Policy.SKIP;
  }

  public boolean isNothing() {
    return calendars.isEmpty() && own == null;
  }
}
