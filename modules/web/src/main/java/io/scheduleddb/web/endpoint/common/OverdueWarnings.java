package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.NotificationService;
import io.scheduleddb.web.http.ApiRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Warns about an `overdue_after` for which no rule supplies a URL. A rule whose own URL is `none`
/// asks only for the job's health, and gets no warning.
public record OverdueWarnings(NotificationService notifications) {
  public OverdueWarnings(ApiRequest exchange) {
    this(exchange.parts().services().notifications());
  }

  /// Returns the warnings about a job. `apply` recognizes them by their start.
  public List<String> ofJob(JobDraft draft) {
    String queue = draft.get(JobSchema.QUEUE);
    return needsUrl(draft.get(JobSchema.ON_FAILURE))
            && !notifications.inheritsFailureUrl(draft.namespace(), queue)
        ? List.of(
            "on_failure.overdue_after"
                + (queue == null ? "" : " in queue " + NamespaceName.local(queue))
                + " notifies nobody; set on_failure.url on the job, its queue or its namespace, or set ON_FAILURE_URL")
        : List.of();
  }

  /// Returns the warnings about the rules of a queue or namespace.
  ///
  /// @param namespace the queue's namespace, or null for the rules of a namespace
  public List<String> ofDefaults(JobNotifications rules, @Nullable NamespaceName namespace) {
    return needsUrl(rules.onFailure()) && !notifications.inheritsFailureUrl(namespace, null)
        ? List.of(
            "on_failure.overdue_after notifies nobody about jobs without a notification URL; set on_failure.url, or set it to none if that is intended")
        : List.of();
  }

  private static boolean needsUrl(@Nullable NotificationRule rule) {
    return rule != null
        && rule.destination() == null
        && rule.overdueAfter() != null
        && !NotificationRule.NEVER_OVERDUE.equals(rule.overdueAfter());
  }
}
