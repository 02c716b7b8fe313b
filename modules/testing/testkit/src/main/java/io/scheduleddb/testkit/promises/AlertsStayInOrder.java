package io.scheduleddb.testkit.promises;

import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.model.SentNotification;
import java.util.HashMap;
import java.util.Map;

/// An alerting service receives the notifications about a job in the order of the log, including
/// their retries. If a failure notification arrived after the matching recovery notification, the
/// alert would stay open. Only a notification that a user redelivers is exempt.
final class AlertsStayInOrder extends Promise {

  private final Map<Long, Long> newestIndexByJob = new HashMap<>();

  @Override
  void notified(SentNotification notification) {
    SeenNotification seen = notification.seen();
    // Dropped times have an alert of their own.
    if (seen.destination().format().opensAlerts()
        && seen.job() != null
        && !notification.reportsDroppedTimes()) {
      long index = notification.place().index();
      long newest = newestIndexByJob.merge(notification.place().job(), index, Math::max);
      check(
          index == newest || notification.isRedelivered(),
          "an alert arrived after a newer one",
          notification,
          newest);
    }
  }
}
