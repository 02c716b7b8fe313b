package io.scheduleddb.api.job;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/// Defines where and when notifications are sent.
///
/// @param after the number of consecutive failures of a recurring job before a notification is
///   sent, or [#INHERITED] in a rule that sets only durations
/// @param destination the recipient, or null to inherit the recipient. A URL of [#NOBODY] disables
///   notifications
/// @param overdueAfter how long an execution may go without an outcome, [#NEVER_OVERDUE], or null
///   to inherit that
/// @param repeatInterval how often the trouble of a recurring job is reported again,
///   [#NEVER_REPEATED], or null to inherit that
public record NotificationRule(
    int after,
    @Nullable NotificationDestination destination,
    @Nullable Duration overdueAfter,
    @Nullable Duration repeatInterval) {
  public static final int INHERITED = 0;

  /// The value `none` of `overdue_after`, which turns off the event `overdue`.
  public static final Duration NEVER_OVERDUE = Duration.ZERO;

  public static final Duration MIN_OVERDUE_AFTER = Duration.ofMinutes(1);
  public static final Duration MAX_OVERDUE_AFTER = Duration.ofDays(30);

  /// Describes what [#parseOverdueAfter] accepts.
  public static final String OVERDUE_AFTER_SHAPE = "a duration from 1m to 30d, such as 4h, or none";

  /// The value `none` of `repeat_interval`, which turns off inherited reminders.
  public static final Duration NEVER_REPEATED = Duration.ZERO;

  public static final Duration MIN_REPEAT_INTERVAL = Duration.ofHours(1);
  public static final Duration MAX_REPEAT_INTERVAL = Duration.ofDays(30);

  /// Describes what [#parseRepeatInterval] accepts.
  public static final String REPEAT_INTERVAL_SHAPE =
      "a duration from 1h to 30d, such as 1d, or none";

  /// The URL value that disables notifications.
  public static final String NOBODY = "none";

  /// The maximum value of `after`.
  public static final int MOST_FAILURES = 1_000;

  public NotificationRule {
    int least =
        destination == null && (overdueAfter != null || repeatInterval != null) ? INHERITED : 1;
    Invariant.check(after >= least && after <= MOST_FAILURES, "failures before a notice", after);
  }

  /// Creates a rule that inherits `repeatInterval`.
  public NotificationRule(
      int after, @Nullable NotificationDestination destination, @Nullable Duration overdueAfter) {
    this(after, destination, overdueAfter, null);
  }

  /// Creates a rule that inherits both durations.
  public NotificationRule(int after, @Nullable NotificationDestination destination) {
    this(after, destination, null);
  }

  /// Creates a rule with a plain destination, or with an inherited one if `url` is null.
  public NotificationRule(@Nullable String url, int after) {
    this(after, url == null ? null : new NotificationDestination(url));
  }

  /// Creates a rule that notifies on the first event.
  public NotificationRule(String url) {
    this(url, 1);
  }

  /// Returns the URL of the destination, or null if it is inherited.
  public @Nullable String url() {
    return destination == null ? null : destination.url();
  }

  /// Returns whether the rule has a URL to call.
  public boolean isCalled() {
    return destination != null && !destination.url().equals(NOBODY);
  }

  /// Returns the single-line form that [#parse] reads.
  public String text() {
    String limits =
        after
            + (overdueAfter == null && repeatInterval == null ? "" : ";" + millis(overdueAfter))
            + (repeatInterval == null ? "" : ";" + millis(repeatInterval));
    return destination == null ? limits : limits + " " + destination.text();
  }

  private static String millis(@Nullable Duration duration) {
    return duration == null ? "" : Long.toString(duration.toMillis());
  }

  public static NotificationRule parse(String text) {
    String[] parts = text.split(" ", 2);
    String[] limits = parts[0].split(";", 3);
    return new NotificationRule(
        Integer.parseInt(limits[0]),
        parts.length == 1 ? null : NotificationDestination.parse(parts[1]),
        durationAt(limits, 1),
        durationAt(limits, 2));
  }

  private static @Nullable Duration durationAt(String[] limits, int index) {
    return index >= limits.length || limits[index].isEmpty()
        ? null
        : Duration.ofMillis(Long.parseLong(limits[index]));
  }

  /// Like [#parse], but returns null if `text` is null.
  public static @Nullable NotificationRule parseOrNull(@Nullable String text) {
    return text == null ? null : parse(text);
  }

  /// Parses an `overdue_after` as users write it. Returns null if it is invalid.
  public static @Nullable Duration parseOverdueAfter(String text) {
    return parseDuration(text, MIN_OVERDUE_AFTER, MAX_OVERDUE_AFTER);
  }

  /// Parses a `repeat_interval` as users write it. Returns null if it is invalid.
  public static @Nullable Duration parseRepeatInterval(String text) {
    return parseDuration(text, MIN_REPEAT_INTERVAL, MAX_REPEAT_INTERVAL);
  }

  private static @Nullable Duration parseDuration(String text, Duration min, Duration max) {
    if (text.strip().equals("none")) {
      return Duration.ZERO;
    }
    Duration limit = DurationParser.parse(text);
    return limit != null
            && limit.compareTo(min) >= 0
            && limit.compareTo(max) <= 0
            && limit.equals(limit.truncatedTo(ChronoUnit.MILLIS))
        ? limit
        : null;
  }
}
