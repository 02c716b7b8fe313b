package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.NotificationStore;

/// Pending notifications and the cluster's default rules.
final class NotificationRows {
  private NotificationRows() {}

  static void add(Rows rows) {
    NotificationStore.Reader store = rows.reader().notifications();
    rows.put(
        "notification_defaults",
        new Fields()
            .add("on_failure", store.defaults().onFailure(), NotificationRule::text)
            .add("on_success", store.defaults().onSuccess(), NotificationRule::text));
    for (JobId job : rows.reader().health().jobsWithIncidents("", Rows.ALL)) {
      for (Incident incident : rows.reader().health().incidents(job)) {
        rows.put(
            "incident " + job + " " + incident.address(),
            new Fields()
                .add("latest", incident.latest().kind().text())
                .add("sent", incident.sent(), Notification::jobName)
                .add("phase", incident.phase().name())
                .add("carrier", incident.carrier())
                .add("rounds", incident.rounds())
                .add("changed", incident.changedAt()));
      }
    }
    for (NotificationStore.Recipient recipient : store.recipients(Rows.ALL)) {
      for (Notification notification : store.notifications(recipient, Rows.ALL)) {
        Notification.Place place = notification.place();
        rows.put(
            "notification %s %s %s %s"
                .formatted(
                    place.address(),
                    place.summarizable(),
                    place.index(),
                    Rows.key(place.job(), place.due())),
            new Fields()
                .add("kind", notification.kind().text())
                .add("outcome", notification.outcome(), Outcome::text)
                .add("failures", notification.failures())
                .add("at", notification.at()));
      }
    }
  }
}
