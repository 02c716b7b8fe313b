package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides which notification rule applies to a job. The state machine depends on the result.
///
/// @param levels the rules that were set within the namespace, most specific first
/// @param cluster the rules from the server's settings
public record NotificationRules(
    NamespaceName namespace, List<JobNotifications> levels, JobNotifications cluster) {

  /// @param queue the job's queue, or null if it has none or the queue has no settings
  /// @param settings the namespace, or null if it has no settings
  public static NotificationRules of(
      NamespaceName namespace,
      JobNotifications job,
      @Nullable Queue queue,
      @Nullable Namespace settings,
      JobNotifications cluster) {
    JobNotifications ofQueue = queue == null ? JobNotifications.NONE : queue.notifications();
    JobNotifications ofNamespace =
        settings == null ? JobNotifications.NONE : settings.notifications();
    return new NotificationRules(namespace, List.of(job, ofQueue, ofNamespace), cluster);
  }

  /// Reads the rules for a job.
  public static NotificationRules of(Job job, JobStore.Reader reader) {
    String queue = job.spec().placement().queue();
    NamespaceName namespace = job.id().namespace();
    return of(
        namespace,
        job.spec().notifications(),
        queue == null ? null : reader.queues().queue(queue),
        reader.namespaces().namespace(namespace),
        reader.notifications().defaults());
  }

  /// Returns the rules that the job would have without its own.
  public NotificationRules inherited() {
    return new NotificationRules(namespace, levels.subList(1, levels.size()), cluster);
  }

  /// Returns the effective `overdue_after`, or null if no level sets it.
  public @Nullable Duration overdueAfter() {
    NotificationRule rule = rule(true);
    return rule == null ? null : rule.overdueAfter();
  }

  /// Returns the effective `repeat_interval`, or null if there are no reminders.
  public @Nullable Duration repeatInterval() {
    NotificationRule rule = rule(true);
    Duration interval = rule == null ? null : rule.repeatInterval();
    return NotificationRule.NEVER_REPEATED.equals(interval) ? null : interval;
  }

  /// Returns the effective `after`.
  public int after() {
    NotificationRule rule = rule(true);
    return rule == null ? 1 : Math.max(1, rule.after());
  }

  /// Returns the place of a notification about an execution, or null if there is no recipient.
  ///
  /// The alerts of recurring jobs aren't summarizable, because a digest can't open or resolve the
  /// alert of a single job.
  public Notification.@Nullable Place place(boolean failures, Job job, Instant due, long index) {
    return place(address(failures), failures, job, due, index);
  }

  static Notification.@Nullable Place place(
      @Nullable String address, boolean failures, Job job, Instant due, long index) {
    if (address == null) {
      return null;
    }
    Notification.Place single = new Notification.Place(address, false, index, job.number(), due);
    return !failures || (job.spec().schedule().recurring() && single.isRecurringAlert())
        ? single
        : new Notification.Place(address, true, index, job.number(), due);
  }

  /// Returns the effective `on_failure` or `on_success`, or null if no level sets it.
  public @Nullable NotificationRule rule(boolean failures) {
    JobNotifications effective = cluster;
    for (JobNotifications level : levels.reversed()) {
      effective = level.within(effective);
    }
    return select(effective, failures);
  }

  /// Returns the recipient in the form of `Notification.Place.address`, or null if there is none.
  public @Nullable String address(boolean failures) {
    NotificationRule rule = rule(failures);
    NotificationDestination destination =
        rule == null || !rule.isCalled() ? null : rule.destination();
    if (rule == null || destination == null) {
      return null;
    }
    // Release 1.0 treats a rule as the cluster's if it equals the cluster's rule. That test is
    // wrong for a destination with options, because a team's PagerDuty rule can equal the cluster's
    // rule and still refer to the team's own secret.
    boolean isOfCluster =
        destination.isPlain() ? isSameAsCluster(rule, failures) : isInherited(failures);
    return isOfCluster ? destination.text() : namespace.qualify(destination.text());
  }

  private boolean isSameAsCluster(NotificationRule rule, boolean failures) {
    NotificationRule other = select(cluster, failures);
    return other != null
        && other.after() == rule.after()
        && Objects.equals(other.destination(), rule.destination());
  }

  private boolean isInherited(boolean failures) {
    return levels.stream()
        .map(level -> select(level, failures))
        .allMatch(rule -> rule == null || rule.destination() == null);
  }

  private static @Nullable NotificationRule select(
      JobNotifications notifications, boolean failures) {
    return failures ? notifications.onFailure() : notifications.onSuccess();
  }
}
