package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;

/// Keeps notifications within quotas without losing any.
///
/// Notification jobs count like other jobs. When they don't fit,
/// [NotificationCommand.SendNotifications] is refused and the notifications stay stored. The leader
/// then delivers them through the namespace's single overflow job, which replaces the previous
/// overflow job once that has finished. A namespace therefore exceeds its limits by at most one
/// job, and its recipients still learn of failures.
final class NotificationOverflow {
  /// How many notifications are held for one recipient before they are merged into a count.
  static final int MAX_HELD = 100;

  /// How long a namespace still counts as being at a limit after its overflow job has finished.
  private static final Duration IN_USE = Duration.ofMinutes(1);

  private NotificationOverflow() {}

  /// Makes room for the jobs of a command; returns false if it must be refused.
  static boolean admit(NotificationCommand.SendNotifications send, ApplyContext context) {
    if (!context.has(LogFeature.STORAGE_QUOTAS) || send.jobs().isEmpty()) {
      return true;
    }
    NamespaceName owner = send.jobs().getFirst().spec().id().namespace();
    return !NamespaceLimits.exists(owner, context)
        || (send.overflow() ? removeFinished(owner, context) : fitsQuota(send, owner, context));
  }

  /// Checks `max_bytes` first, because the check of the job quotas uses up `create_rate` when it
  /// passes.
  private static boolean fitsQuota(
      NotificationCommand.SendNotifications send, NamespaceName owner, ApplyContext context) {
    return StorageQuotas.newJobs(send.jobs(), context) == null
        && NamespaceLimits.rejectionReason(owner, send.jobs().size(), context) == null;
  }

  private static boolean removeFinished(NamespaceName owner, ApplyContext context) {
    Job previous = context.writer().job(Notification.overflowJob(owner));
    if (previous != null && previous.status().isFinal()) {
      JobTransitions.delete(new JobCommand.DeleteJob(previous.id()), context);
      return true;
    }
    return previous == null;
  }

  /// Called after a notification was added. Limits the number of notifications that are held for
  /// its recipient.
  ///
  /// If there are more than [#MAX_HELD], they are all merged into the newest one. A
  /// `SendNotifications` command that is in flight then becomes stale.
  static void bound(Notification.Place added, ApplyContext context) {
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
    Job job = context.writer().job(Notification.overflowJob(owner));
    return job != null
        && (!job.status().isFinal() || job.updatedAt().plus(IN_USE).isAfter(context.now()));
  }
}
