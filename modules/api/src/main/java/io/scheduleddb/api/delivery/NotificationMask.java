package io.scheduleddb.api.delivery;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Masks the credentials of notifications: the path and query of the URL, the values of custom
/// headers, and the routing key. The API rejects the masked forms, so they are never stored.
public final class NotificationMask {
  private static final String MASKED_PATH = "/" + Header.MASK;

  private NotificationMask() {}

  /// Returns the URL with only its scheme, host and port.
  public static String url(String url) {
    try {
      HttpUrl parsed = HttpUrl.of(url);
      return (parsed.tls() ? "https://" : "http://") + parsed.authority() + MASKED_PATH;
    } catch (IllegalArgumentException _) {
      return Header.MASK;
    }
  }

  /// Returns whether `url` has already been masked by [#url].
  public static boolean isMasked(String url) {
    return url.endsWith(MASKED_PATH) && url.equals(url(url));
  }

  /// Masks the rules of a job and, if the job delivers a notification, its request.
  public static JobSpec of(JobSpec spec) {
    if (spec.notifications().equals(JobNotifications.NONE) && !spec.id().isNotification()) {
      return spec;
    }
    return spec.copy(it -> {
      it.target =
          spec.id().isNotification() && spec.target() instanceof Target.Http http
              ? of(http)
              : spec.target();
      it.notifications = of(spec.notifications());
    });
  }

  /// Masks the responses in an execution of `job`, if that job delivers a notification.
  public static Execution of(JobId job, Execution execution) {
    return job.isNotification()
        ? execution.with(execution.attempts().stream().map(NotificationMask::of).toList())
        : execution;
  }

  private static Attempt of(Attempt attempt) {
    return new Attempt(
        attempt.number(),
        attempt.node(),
        attempt.fence(),
        attempt.lateness(),
        of(attempt.result()),
        attempt.waited(),
        null,
        attempt.diagnostics());
  }

  /// Masks the response body, because the receiver may echo the URL or a header in any encoding.
  public static Attempt.Result of(Attempt.Result result) {
    return new Attempt.Result(
        result.startedAt(),
        result.endedAt(),
        result.httpStatus(),
        result.excerpt() == null ? null : Header.MASK,
        result.errorType(),
        result.errorMessage(),
        result.retryAfter());
  }

  public static Queue of(Queue queue) {
    return queue.copy(it -> it.notifications = of(queue.notifications()));
  }

  public static JobNotifications of(JobNotifications notifications) {
    return JobNotifications.of(of(notifications.onFailure()), of(notifications.onSuccess()));
  }

  private static @Nullable NotificationRule of(@Nullable NotificationRule rule) {
    NotificationDestination to = rule == null || !rule.isCalled() ? null : rule.destination();
    if (rule == null || to == null) {
      return rule;
    }
    String routingKey = to.routingKey() == null ? null : Header.MASK;
    return new NotificationRule(
        rule.after(),
        new NotificationDestination(
            url(to.url()), to.format(), headers(to.headers()), routingKey, to.includeOutput()),
        rule.overdueAfter(),
        rule.repeatInterval());
  }

  private static Target of(Target.Http target) {
    return target.with(url(target.url()), headers(target.headers()), target.payload());
  }

  private static List<Header> headers(List<Header> headers) {
    return headers.stream()
        .map(each -> isCredential(each) ? new Header(each.name(), Header.MASK) : each)
        .toList();
  }

  /// Returns whether a notification's header may contain a credential. That applies to the headers
  /// that the rule sets, but not to those that the format adds.
  private static boolean isCredential(Header header) {
    return !header.name().equals("Content-Type") && !header.name().startsWith("ce-");
  }
}
