package io.scheduleddb.api.job;

import io.scheduleddb.api.NamespaceName;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Selects the jobs that meet all of the conditions, and defines their order.
///
/// @param statuses the accepted statuses; empty for any
/// @param recurring null for both types
/// @param labels labels that the job must have
/// @param queues the accepted queues; empty for any queue or none
/// @param text a case-insensitive substring of the ID, name or URL; null for any
/// @param lastOutcomes the accepted outcomes of the last execution; empty for any
/// @param newestFirst whether to sort by descending creation order
/// @param namespace null for any namespace
/// @param retrying whether the job has a pending retry; null for either
/// @param after a job that this job directly depends on; null for any
/// @param healthy whether the job is healthy, which requires a [JobHealth]; null for any job
public record JobFilter(
    Set<JobStatus> statuses,
    @Nullable Boolean recurring,
    Map<String, String> labels,
    Set<String> queues,
    @Nullable String text,
    Set<Outcome> lastOutcomes,
    boolean newestFirst,
    @Nullable NamespaceName namespace,
    @Nullable Boolean retrying,
    @Nullable JobId after,
    ContentFilter content,
    @Nullable Boolean healthy) {

  /// Matches every job.
  public static final JobFilter ALL = new JobFilter(Set.of(), null, Map.of());

  /// Creates a filter for jobs in any queue.
  public JobFilter(
      Set<JobStatus> statuses, @Nullable Boolean recurring, Map<String, String> labels) {
    this(statuses, recurring, labels, Set.of(), null, Set.of(), false, null, null, null);
  }

  /// Creates a filter for jobs with any handler, payload and health.
  public JobFilter(
      Set<JobStatus> statuses,
      @Nullable Boolean recurring,
      Map<String, String> labels,
      Set<String> queues,
      @Nullable String text,
      Set<Outcome> lastOutcomes,
      boolean newestFirst,
      @Nullable NamespaceName namespace,
      @Nullable Boolean retrying,
      @Nullable JobId after) {
    this(
        statuses,
        recurring,
        labels,
        queues,
        text,
        lastOutcomes,
        newestFirst,
        namespace,
        retrying,
        after,
        ContentFilter.ANY,
        null);
  }

  /// Returns a copy with different labels and queues.
  public JobFilter in(Map<String, String> otherLabels, Set<String> otherQueues) {
    return new JobFilter(
        statuses,
        recurring,
        otherLabels,
        otherQueues,
        text,
        lastOutcomes,
        newestFirst,
        namespace,
        retrying,
        after,
        content,
        healthy);
  }

  /// Returns a copy with different statuses.
  public JobFilter withStatuses(Set<JobStatus> others) {
    return new JobFilter(
        others,
        recurring,
        labels,
        queues,
        text,
        lastOutcomes,
        newestFirst,
        namespace,
        retrying,
        after,
        content,
        healthy);
  }

  /// Returns whether a job meets every condition.
  ///
  /// @param hasRetry looks up whether the job has a pending retry; called only if the filter sets
  ///   `retrying`
  /// @param worker likewise looks up its last worker
  public boolean shows(Job job, BooleanSupplier hasRetry, Supplier<@Nullable String> worker) {
    return shows(job)
        && (content.worker() == null || content.worker().equals(worker.get()))
        && (retrying == null || retrying == hasRetry.getAsBoolean());
  }

  /// Returns whether a job meets every condition that a [Job] can answer, so not `retrying` or the
  /// worker.
  public boolean shows(Job job) {
    JobSpec spec = job.spec();
    return (namespace == null || namespace.has(spec.id().value()))
        && (statuses.isEmpty() || statuses.contains(job.status()))
        && (recurring == null || recurring == spec.schedule().recurring())
        && (queues.isEmpty()
            || (spec.placement().queue() != null && queues.contains(spec.placement().queue())))
        && spec.labels().entrySet().containsAll(labels.entrySet())
        && (after == null
            || (after.namespace().has(spec.id().value())
                && spec.schedule().predecessors().contains(after.name())))
        && (lastOutcomes.isEmpty()
            || (job.lastOutcome() != null && lastOutcomes.contains(job.lastOutcome())))
        && (healthy == null || hasHealth(job, healthy))
        && (text == null || ContentFilter.Fields.of(spec).hasInNames(text.toLowerCase(Locale.ROOT)))
        && content.matches(ContentFilter.Fields.of(spec));
  }

  private static boolean hasHealth(Job job, boolean healthy) {
    JobHealth health = JobHealth.of(job);
    return health != null && health.isHealthy() == healthy;
  }

  public JobFilter {
    statuses = Set.copyOf(statuses);
    labels = Map.copyOf(labels);
    queues = Set.copyOf(queues);
    lastOutcomes = Set.copyOf(lastOutcomes);
  }
}
