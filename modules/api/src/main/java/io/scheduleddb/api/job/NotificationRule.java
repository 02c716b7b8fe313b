package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import org.jspecify.annotations.Nullable;

/// Defines where and when notifications are sent.
///
/// @param after the number of consecutive failures of a recurring job before a notification is sent
/// @param destination the recipient, or null to inherit the recipient. A URL of [#NOBODY] disables
///   notifications
public record NotificationRule(int after, @Nullable NotificationDestination destination) {
  /// The URL value that disables notifications.
  public static final String NOBODY = "none";

  /// The maximum value of `after`.
  public static final int MOST_FAILURES = 1_000;

  public NotificationRule {
    Invariant.check(after >= 1 && after <= MOST_FAILURES, "failures before a notice", after);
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
    return destination == null ? Integer.toString(after) : after + " " + destination.text();
  }

  public static NotificationRule parse(String text) {
    String[] parts = text.split(" ", 2);
    return new NotificationRule(
        Integer.parseInt(parts[0]),
        parts.length == 1 ? null : NotificationDestination.parse(parts[1]));
  }

  /// Like [#parse], but returns null if `text` is null.
  public static @Nullable NotificationRule parseOrNull(@Nullable String text) {
    return text == null ? null : parse(text);
  }
}
