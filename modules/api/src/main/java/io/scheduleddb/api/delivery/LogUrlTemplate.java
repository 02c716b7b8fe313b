package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.JobId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A link from an attempt to the user's own log store, with placeholders such as `{job_id}`.
public record LogUrlTemplate(String text) {
  public static final List<String> PLACEHOLDERS =
      List.of(
          "job_id",
          "namespace",
          "execution_id",
          "attempt",
          "handler",
          "worker",
          "from",
          "to",
          "from_ms",
          "to_ms");

  static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  /// The host has no placeholder, so that a worker's name can't redirect the link.
  static final Pattern URL = Pattern.compile("(?i)https?://[^/?#{}\\s]+([/?#]\\S*)?");

  /// Widens the time range, because the worker has another clock.
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /// Returns whether `text` is an HTTP or HTTPS URL whose placeholders are all known.
  public static boolean isValid(String text) {
    return URL.matcher(text).matches()
        && PLACEHOLDER.matcher(text).results().allMatch(match -> indexOf(match.group(1)) >= 0);
  }

  private static int indexOf(String placeholder) {
    return PLACEHOLDERS.indexOf(placeholder.equals("webhook_id") ? "execution_id" : placeholder);
  }

  /// Returns the link for an attempt, with percent-encoded values.
  public String expand(JobId job, String executionId, Attempt attempt, @Nullable String handler) {
    Instant from = attempt.result().startedAt().minus(MARGIN);
    Instant to = attempt.result().endedAt().plus(MARGIN);
    List<Object> values =
        List.of(
            job.name(),
            job.namespace(),
            executionId,
            attempt.number(),
            Objects.toString(handler, ""),
            Objects.toString(attempt.worker(), ""),
            from,
            to,
            from.toEpochMilli(),
            to.toEpochMilli());
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(match ->
            URLEncoder.encode(
                    values.get(indexOf(match.group(1))).toString(), StandardCharsets.UTF_8)
                .replace("+", "%20"));
  }
}
