package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;

/// Keeps notifications within quotas without losing any.
///
/// Notification jobs count like other jobs. When they don't fit,
/// [NotificationCommand.SendNotifications] is refused and the notifications stay stored. The leader
/// then delivers them through one of the namespace's overflow jobs, which replaces a finished one
/// with its ID. A namespace therefore exceeds its limits by at most
/// [Notification#MAX_OVERFLOW_JOBS] jobs, and its recipients still learn of failures.
final class NotificationOverflow {
  private NotificationOverflow() {}

  /// Makes room for the jobs of a command; returns false if it must be refused.
  static boolean admit(NotificationCommand.SendNotifications send, ApplyContext context) {
    if (!context.has(LogFeature.STORAGE_QUOTAS) || send.jobs().isEmpty()) {
      return true;
    }
    JobId id = send.jobs().getFirst().spec().id();
    NamespaceName owner = id.namespace();
    return !NamespaceLimits.exists(owner, context)
        || (send.overflow() ? removeFinished(id, context) : fitsQuota(send, owner, context));
  }

  /// Checks `max_bytes` first, because the check of the job quotas uses up `create_rate` when it
  /// passes.
  private static boolean fitsQuota(
      NotificationCommand.SendNotifications send, NamespaceName owner, ApplyContext context) {
    // Once the namespace is full, the leader uses overflow jobs, which ask for no room.
    if (NamespaceLimits.excessJobs(owner, send.jobs().size() + 1, context) > 0) {
      context.effects().add(new Inbox.Message.RoomWanted(owner, 0, false));
    }
    return StorageQuotas.newJobs(send.jobs(), context) == null
        && NamespaceLimits.rejectionReason(owner, send.jobs().size(), context) == null;
  }

  private static boolean removeFinished(JobId id, ApplyContext context) {
    Job previous = context.writer().job(id);
    if (previous != null && previous.status().isFinal()) {
      JobTransitions.delete(new JobCommand.DeleteJob(previous.id()), context);
      return true;
    }
    return previous == null;
  }
}
