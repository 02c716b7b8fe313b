package io.scheduleddb.api.job;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The notification rules of a job, a queue, a namespace or the cluster. The most specific rule
/// applies.
///
/// @param onFailure the rule for failures, missed executions and recoveries; null to inherit
/// @param onSuccess the rule for completed executions; null to inherit
public record JobNotifications(
    @Nullable NotificationRule onFailure, @Nullable NotificationRule onSuccess) {
  public static final JobNotifications NONE = new JobNotifications(null, null);

  /// Disables all notifications, overriding inherited rules.
  public static final JobNotifications SILENT =
      new JobNotifications(
          new NotificationRule(NotificationRule.NOBODY),
          new NotificationRule(NotificationRule.NOBODY));

  /// Returns the given rules, or [#NONE] if both are null.
  public static JobNotifications of(
      @Nullable NotificationRule onFailure, @Nullable NotificationRule onSuccess) {
    return onFailure == null && onSuccess == null
        ? NONE
        : new JobNotifications(onFailure, onSuccess);
  }

  /// Returns the effective rules, inheriting unset values from `outer`.
  public JobNotifications within(JobNotifications outer) {
    return of(within(onFailure, outer.onFailure), within(onSuccess, outer.onSuccess));
  }

  private static @Nullable NotificationRule within(
      @Nullable NotificationRule own, @Nullable NotificationRule outer) {
    if (own == null || outer == null) {
      return own == null ? outer : own;
    }
    return new NotificationRule(
        own.after() == NotificationRule.INHERITED ? outer.after() : own.after(),
        own.destination() == null ? outer.destination() : own.destination(),
        own.overdueAfter() == null ? outer.overdueAfter() : own.overdueAfter(),
        own.repeatInterval() == null ? outer.repeatInterval() : own.repeatInterval());
  }

  /// Returns the `overdue_after` of these rules, or null if they don't set it.
  public @Nullable Duration overdueAfter() {
    return onFailure == null ? null : onFailure.overdueAfter();
  }

  /// Returns the `repeat_interval` of these rules, or null if they don't set it.
  public @Nullable Duration repeatInterval() {
    return onFailure == null ? null : onFailure.repeatInterval();
  }

  /// Returns the destinations that are set explicitly in these rules, not inherited ones.
  public List<NotificationDestination> destinations() {
    return Stream.of(onFailure, onSuccess)
        .flatMap(rule -> Stream.ofNullable(rule == null ? null : rule.destination()))
        .toList();
  }

  /// Returns the approximate size, in characters.
  int length() {
    return length(onFailure) + length(onSuccess);
  }

  private static int length(@Nullable NotificationRule rule) {
    return rule == null ? 0 : rule.text().length();
  }
}
