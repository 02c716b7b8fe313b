package io.scheduleddb.api.job;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The notification rules of a job, a queue, a namespace or the cluster. The most specific rule
/// applies.
///
/// @param onFailure the rule for failures, missed occurrences and recoveries; null to inherit
/// @param onSuccess the rule for completed occurrences; null to inherit
public record JobNotices(@Nullable NoticeRule onFailure, @Nullable NoticeRule onSuccess) {
  public static final JobNotices NONE = new JobNotices(null, null);

  /// Disables all notifications, overriding inherited rules.
  public static final JobNotices SILENT =
      new JobNotices(new NoticeRule(NoticeRule.NOBODY), new NoticeRule(NoticeRule.NOBODY));

  /// Returns the given rules, or [#NONE] if both are null.
  public static JobNotices of(@Nullable NoticeRule onFailure, @Nullable NoticeRule onSuccess) {
    return onFailure == null && onSuccess == null ? NONE : new JobNotices(onFailure, onSuccess);
  }

  /// Returns the effective rules, inheriting unset values from `outer`.
  public JobNotices within(JobNotices outer) {
    return of(within(onFailure, outer.onFailure), within(onSuccess, outer.onSuccess));
  }

  private static @Nullable NoticeRule within(@Nullable NoticeRule own, @Nullable NoticeRule outer) {
    if (own == null || own.url() != null) {
      return own == null ? outer : own;
    }
    return outer == null ? null : new NoticeRule(own.after(), outer.destination());
  }

  /// Returns the destinations that are set explicitly in these rules, not inherited ones.
  public List<NoticeDestination> destinations() {
    return Stream.of(onFailure, onSuccess)
        .flatMap(rule -> Stream.ofNullable(rule == null ? null : rule.destination()))
        .toList();
  }

  /// Returns whether all destinations are plain, so that release 1.0 can read them.
  public boolean isPlain() {
    return destinations().stream().allMatch(NoticeDestination::isPlain);
  }

  /// Returns the approximate size, in characters.
  int length() {
    return length(onFailure) + length(onSuccess);
  }

  private static int length(@Nullable NoticeRule rule) {
    return rule == null ? 0 : rule.text().length();
  }
}
