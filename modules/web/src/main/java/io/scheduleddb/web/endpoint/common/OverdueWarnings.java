package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.NotificationService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Warns about an `overdue_after` or `repeat_interval` that has no effect. A rule whose own URL is
/// `none` asks only for the job's health, and gets no warning.
public record OverdueWarnings(NotificationService notifications) {
  public OverdueWarnings(ApiRequest exchange) {
    this(exchange.parts().services().notifications());
  }

  /// Returns the warnings about a job. `apply` recognizes them by their start.
  public List<String> ofJob(JobDraft draft) {
    NotificationRule rule = draft.get(JobSchema.ON_FAILURE);
    String queue = draft.get(JobSchema.QUEUE);
    String field = fieldWithoutUrl(rule);
    if (field != null && !notifications.inheritsFailureUrl(draft.namespace(), queue)) {
      return List.of(
          field
              + (queue == null ? "" : " in queue " + NamespaceName.local(queue))
              + " notifies nobody; set on_failure.url on the job, its queue or its namespace, or set ON_FAILURE_URL");
    }
    boolean isOneTime =
        draft.get(JobSchema.TIMESTAMP) != null || draft.get(JobSchema.DELAY) != null;
    return isOneTime && rule != null && isOn(rule.repeatInterval())
        ? List.of(
            "on_failure.repeat_interval has no effect, because a one-time job reports its failure only once")
        : List.of();
  }

  /// Returns the warnings about the rules of a queue or namespace.
  ///
  /// @param namespace the queue's namespace, or null for the rules of a namespace
  public List<String> ofDefaults(JobNotifications rules, @Nullable NamespaceName namespace) {
    String field = fieldWithoutUrl(rules.onFailure());
    return field != null && !notifications.inheritsFailureUrl(namespace, null)
        ? List.of(
            field
                + " notifies nobody about jobs without a notification URL; set on_failure.url, or set it to none if that is intended")
        : List.of();
  }

  /// Returns the name of a duration that needs an inherited URL, or null if the rule has none.
  private static @Nullable String fieldWithoutUrl(@Nullable NotificationRule rule) {
    if (rule == null || rule.destination() != null) {
      return null;
    }
    if (isOn(rule.overdueAfter())) {
      return "on_failure.overdue_after";
    }
    return isOn(rule.repeatInterval()) ? "on_failure.repeat_interval" : null;
  }

  private static boolean isOn(@Nullable Duration duration) {
    return duration != null && duration.isPositive();
  }
}
