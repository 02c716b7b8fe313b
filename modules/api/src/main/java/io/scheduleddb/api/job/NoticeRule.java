package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import org.jspecify.annotations.Nullable;

/// Defines where and when notifications are sent.
///
/// @param url the recipient; [#NOBODY] to disable notifications; null to inherit the URL of the
///   queue or cluster
/// @param after the number of consecutive failures of a recurring job before a notification is sent
public record NoticeRule(@Nullable String url, int after) {
  /// The URL value that disables notifications.
  public static final String NOBODY = "none";

  /// The maximum value of `after`.
  public static final int MOST_FAILURES = 1_000;

  public NoticeRule {
    Invariant.check(after >= 1 && after <= MOST_FAILURES, "failures before a notice", after);
  }

  /// Creates a rule that notifies on the first event.
  public NoticeRule(String url) {
    this(url, 1);
  }

  /// Returns whether the rule has a URL to call.
  public boolean isCalled() {
    return url != null && !url.equals(NOBODY);
  }

  /// Returns the single-line form that [#parse] reads.
  public String text() {
    return url == null ? Integer.toString(after) : after + " " + url;
  }

  public static NoticeRule parse(String text) {
    String[] parts = text.split(" ", 2);
    return new NoticeRule(parts.length == 1 ? null : parts[1], Integer.parseInt(parts[0]));
  }

  /// Like [#parse], but returns null if `text` is null.
  public static @Nullable NoticeRule parseOrNull(@Nullable String text) {
    return text == null ? null : parse(text);
  }
}
