package io.scheduleddb.api.job;

import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.secret.SecretText;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates the options of a [NotificationDestination], for both the API and the server's
/// settings.
///
/// If a check fails, it throws an `IllegalArgumentException`. The message has no subject, so that
/// the caller can put the option's name in front. No message quotes a value that may be a
/// credential.
public final class NotificationOptionsCheck {
  public static final int MAX_HEADERS = 16;

  /// The maximum total length of all header names and values. They are limited because every
  /// pending notification stores a copy.
  public static final int MAX_HEADER_CHARACTERS = 4096;

  public static final int MAX_ROUTING_KEY_CHARACTERS = 255;

  private static final Pattern ROUTING_KEY = Pattern.compile("[A-Za-z0-9_-]+");

  private NotificationOptionsCheck() {}

  /// Checks that a format can report successes.
  public static void successFormat(NotificationFormat format) {
    if (format.opensAlerts()) {
      throw new IllegalArgumentException(
          "is "
              + format.text()
              + ", which opens alerts and is allowed only for failures; successes can use"
              + " cloudevents, slack, teams, discord or google_chat");
    }
  }

  /// Checks the name of one header.
  public static void headerName(String name) {
    HeaderCheck.name(name);
    String lower = name.toLowerCase(Locale.ROOT);
    if (lower.equals("content-type") || lower.startsWith("ce-")) {
      throw new IllegalArgumentException("is determined by the format and can't be set");
    }
  }

  /// Checks the number and the total size of the headers.
  public static void headerSize(List<Header> headers) {
    int characters =
        headers.stream().mapToInt(each -> each.name().length() + each.value().length()).sum();
    if (headers.size() > MAX_HEADERS || characters > MAX_HEADER_CHARACTERS) {
      throw new IllegalArgumentException(
          "must be at most %d headers with %d characters in total, not %d with %d"
              .formatted(MAX_HEADERS, MAX_HEADER_CHARACTERS, headers.size(), characters));
    }
  }

  /// Checks that a well-formed routing key is set if the format is PagerDuty, and that no key is
  /// set for other formats.
  public static void routingKey(@Nullable String key, NotificationFormat format) {
    boolean required = format == NotificationFormat.PAGERDUTY;
    if (key == null) {
      if (required) {
        throw new IllegalArgumentException(
            "is required for the format pagerduty: the integration key of the service");
      }
    } else if (key.equals(Header.MASK)) {
      throw new IllegalArgumentException(HeaderCheck.MASKED);
    } else if (key.length() > MAX_ROUTING_KEY_CHARACTERS
        || !ROUTING_KEY.matcher(SecretText.blank(key)).matches()) {
      throw new IllegalArgumentException(
          "must be {secret:NAME} or a key of at most %d letters, digits, hyphens and underscores"
              .formatted(MAX_ROUTING_KEY_CHARACTERS));
    } else if (!required) {
      throw new IllegalArgumentException(
          "is allowed only for the format pagerduty, not " + format.text());
    }
  }
}
