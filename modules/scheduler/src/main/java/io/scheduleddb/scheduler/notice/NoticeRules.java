package io.scheduleddb.scheduler.notice;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Namespace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which notification rule applies to a job. The state machine depends on the result.
///
/// @param levels the rules that were set within the namespace, most specific first
/// @param cluster the rules from the server's settings
public record NoticeRules(NamespaceName namespace, List<JobNotices> levels, JobNotices cluster) {

  /// @param queue the job's queue, or null if it has none or the queue has no settings
  /// @param settings the namespace, or null if it has no settings
  public static NoticeRules of(
      NamespaceName namespace,
      JobNotices job,
      @Nullable Queue queue,
      @Nullable Namespace settings,
      JobNotices cluster) {
    JobNotices ofQueue = queue == null ? JobNotices.NONE : queue.notices();
    JobNotices ofNamespace = settings == null ? JobNotices.NONE : settings.notices();
    return new NoticeRules(namespace, List.of(job, ofQueue, ofNamespace), cluster);
  }

  /// Returns the effective `on_failure` or `on_success`, or null if no level sets it.
  public @Nullable NoticeRule rule(boolean failures) {
    JobNotices effective = cluster;
    for (JobNotices level : levels.reversed()) {
      effective = level.within(effective);
    }
    return select(effective, failures);
  }

  /// Returns the recipient in the form of `Notice.Place.url`, or null if there is none.
  public @Nullable String address(boolean failures) {
    NoticeRule rule = rule(failures);
    NoticeDestination destination = rule == null || !rule.isCalled() ? null : rule.destination();
    if (rule == null || destination == null) {
      return null;
    }
    // Release 1.0 treats a rule as the cluster's if it equals the cluster's rule. That test is
    // wrong for a destination with options, because a team's PagerDuty rule can equal the cluster's
    // rule and still refer to the team's own secret.
    boolean isOfCluster =
        destination.isPlain() ? rule.equals(select(cluster, failures)) : isInherited(failures);
    return isOfCluster ? destination.text() : namespace.qualify(destination.text());
  }

  private boolean isInherited(boolean failures) {
    return levels.stream()
        .map(level -> select(level, failures))
        .allMatch(rule -> rule == null || rule.destination() == null);
  }

  private static @Nullable NoticeRule select(JobNotices notices, boolean failures) {
    return failures ? notices.onFailure() : notices.onSuccess();
  }
}
