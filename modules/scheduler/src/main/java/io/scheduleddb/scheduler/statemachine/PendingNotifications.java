package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores notifications about a job, for the leader to send.
record PendingNotifications(Job job, ApplyContext context) {
  /// How many notifications a limit holds for one recipient before they are merged into a count.
  static final int MAX_HELD = 100;

  /// How long a namespace still counts as being at a limit after an overflow job has finished.
  private static final Duration IN_USE = Duration.ofMinutes(1);

  NotificationRules rules() {
    String name = job.spec().placement().queue();
    Queue queue = name == null ? null : context.queues().settings(name);
    JobNotifications all = context.writer().notifications().defaults();
    NamespaceName namespaceName = job.id().namespace();
    Namespace namespace = context.writer().namespaces().namespace(namespaceName);
    return NotificationRules.of(namespaceName, job.spec().notifications(), queue, namespace, all);
  }

  /// Stores a notification; returns false if the rule has no recipient.
  boolean add(Notification.Kind kind, Instant due, @Nullable Outcome outcome, int failures) {
    Notification.Place place =
        rules().place(kind != Notification.Kind.COMPLETED, job, due, context.position().index());
    if (place != null) {
      add(new Notification(place, kind, outcome, failures, context.now()), context);
    }
    return place != null;
  }

  static void add(Notification notification, ApplyContext context) {
    context.writer().notifications().add(notification);
    // An incident has one notification at a time, which bounds these alerts.
    if (!(notification.place().isRecurringAlert() && context.tracksHealth())) {
      bound(notification.place(), context);
    }
    context.effects().add(new Inbox.Message.NotificationsPending());
  }

  /// Merges a recipient's notifications into the newest if a limit holds more than [#MAX_HELD]. A
  /// `SendNotifications` command that is in flight then becomes stale.
  private static void bound(Notification.Place added, ApplyContext context) {
    NotificationStore.Writer notifications = context.writer().notifications();
    if (!context.has(LogFeature.STORAGE_QUOTAS)
        || !isInUse(added.owner(notifications.defaults()), context)) {
      return;
    }
    Recipient recipient = Recipient.of(added);
    NotificationStore.Waiting all = notifications.waiting(recipient);
    if (all.count() > MAX_HELD) {
      Notification oldest = notifications.notifications(recipient, 1).getFirst();
      notifications.remove(all.last());
      notifications.add(
          new Notification(
              all.last(), Notification.Kind.MERGED, oldest.outcome(), all.count(), oldest.at()));
    }
  }

  private static boolean isInUse(NamespaceName owner, ApplyContext context) {
    return context.overflowJobs(owner).stream()
        .flatMap(id -> Stream.ofNullable(context.writer().job(id)))
        .anyMatch(
            job -> !job.status().isFinal() || job.updatedAt().plus(IN_USE).isAfter(context.now()));
  }
}
