package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An alerting service receives the notifications about a job in the order of the log, including
/// their retries. If a failure notification arrived after the matching recovery notification, the
/// alert would stay open. Only a notification that a user redelivers is exempt.
final class AlertsStayInOrder extends Promise {
  /// Matches the id of a notification, and captures the log index of its event and the number of
  /// its job.
  private static final Pattern ID = Pattern.compile("notice-(\\d+)-(\\d+)-\\d+");

  private final Map<Long, Long> newestIndexByJob = new HashMap<>();

  /// Maps the id of an overflow job's call to the id that its notification would have had.
  private final Map<String, String> overflowed = new HashMap<>();

  private final Set<String> redelivered = new HashSet<>();

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i);
      if (command instanceof NotificationCommand.SendNotifications send
          && send.overflow()
          && replies.get(i) instanceof Reply.Done) {
        Notification.Place place = send.last();
        send.jobs()
            .forEach(job ->
                overflowed.put(
                    job.spec().id().value().replace("/", "%2F")
                        + "@"
                        + Objects.requireNonNull(job.firstDue()).toEpochMilli(),
                    Notification.jobName(place.index(), place.job(), place.due())));
      }
      if (command instanceof ManualRunCommand.RedeliverExecutions redeliver) {
        for (HistoryCommand.Recorded execution : redeliver.executions()) {
          Job job = node.reader().job(execution.job());
          if (job != null) {
            redelivered.add(job.id().name());
          }
        }
      }
    }
  }

  @Override
  void notified(SeenNotification notification) {
    Matcher id = ID.matcher(overflowed.getOrDefault(notification.id(), notification.id()));
    if (notification.destination().format().opensAlerts()
        && notification.job() != null
        && id.find()) {
      long index = Long.parseLong(id.group(1));
      long newest = newestIndexByJob.merge(Long.valueOf(id.group(2)), index, Math::max);
      check(
          index == newest || redelivered.stream().anyMatch(notification.id()::contains),
          "an alert arrived after a newer one",
          notification,
          newest);
    }
  }
}
