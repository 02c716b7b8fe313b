package io.scheduleddb.api.delivery;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A finished execution in a list that spans the histories of many jobs.
///
/// @param job the job's number
/// @param id the job's ID
public record HistoryEntry(long job, JobId id, Execution execution) {
  public HistoryEntry {
    Invariant.check(execution.recordedAt() != null, "over without an outcome", execution);
  }

  /// Returns this entry's position in the list.
  public Place place() {
    return new Place(Objects.requireNonNull(execution.recordedAt()), job, execution.due());
  }

  /// Selects the entries that meet all of the conditions.
  ///
  /// @param outcomes the accepted outcomes
  /// @param jobs the accepted jobs; empty for any
  /// @param labels labels that the job must currently have
  /// @param queues the job must currently be in one of these; empty for any
  /// @param from the earliest recording time (inclusive), or null
  /// @param to the latest recording time (exclusive), or null
  /// @param namespace the job's namespace, or null for any
  public record Filter(
      Set<Outcome> outcomes,
      Set<JobId> jobs,
      Map<String, String> labels,
      Set<String> queues,
      @Nullable Instant from,
      @Nullable Instant to,
      @Nullable NamespaceName namespace,
      ErrorFilter errors,
      ContentFilter content) {
    public Filter {
      outcomes = Set.copyOf(outcomes);
      jobs = Set.copyOf(jobs);
      labels = Map.copyOf(labels);
      queues = Set.copyOf(queues);
    }

    /// Returns whether an instant is within the time range.
    public boolean includes(Instant at) {
      return (from == null || !at.isBefore(from)) && (to == null || at.isBefore(to));
    }

    /// Creates a filter for one job, or for all jobs if `job` is null, in any queue.
    public Filter(
        Set<Outcome> outcomes,
        @Nullable JobId job,
        Map<String, String> labels,
        @Nullable Instant from,
        @Nullable Instant to) {
      this(
          outcomes,
          job == null ? Set.of() : Set.of(job),
          labels,
          Set.of(),
          from,
          to,
          null,
          ErrorFilter.ANY);
    }

    /// Creates a filter for any handler and payload.
    public Filter(
        Set<Outcome> outcomes,
        Set<JobId> jobs,
        Map<String, String> labels,
        Set<String> queues,
        @Nullable Instant from,
        @Nullable Instant to,
        @Nullable NamespaceName namespace,
        ErrorFilter errors) {
      this(outcomes, jobs, labels, queues, from, to, namespace, errors, ContentFilter.ANY);
    }

    /// Returns a filter for open executions that has no other condition.
    public static Filter of(ContentFilter content) {
      return new Filter(
          Set.of(), Set.of(), Map.of(), Set.of(), null, null, null, ErrorFilter.ANY, content);
    }

    /// Returns a copy with different outcomes.
    public Filter with(Set<Outcome> others) {
      return new Filter(others, jobs, labels, queues, from, to, namespace, errors, content);
    }

    /// Returns a copy for any error, handler and worker.
    public Filter ofAnyAttempt() {
      ContentFilter ofJob =
          new ContentFilter(
              null,
              content.payload(),
              content.anywhere(),
              content.concurrencyKey(),
              content.uniqueKey(),
              null);
      return new Filter(
          outcomes, jobs, labels, queues, from, to, namespace, ErrorFilter.ANY, ofJob);
    }

    /// Returns a copy with different labels and queues.
    public Filter in(Map<String, String> otherLabels, Set<String> otherQueues) {
      return new Filter(
          outcomes, jobs, otherLabels, otherQueues, from, to, namespace, errors, content);
    }
  }

  /// A cursor into the list. The list is ordered from newest to oldest, so entries that are
  /// recorded during pagination don't appear on later pages.
  public record Place(Instant recordedAt, long job, Instant due) {}

  /// One page of the list.
  ///
  /// @param page the fully loaded entries, followed by entries whose attempts aren't loaded
  /// @param next the cursor for the next page, or null at the end. It can be set even if this page
  ///   is empty, because each request scans only a limited number of executions.
  public record Page(PartialPage<HistoryEntry, HistoryEntry> page, @Nullable Place next) {
    /// Creates a fully loaded page.
    public Page(List<HistoryEntry> items, @Nullable Place next) {
      this(PartialPage.complete(items), next);
    }
  }

  /// Returns a copy with the given execution.
  public HistoryEntry with(Execution execution) {
    return new HistoryEntry(job, id, execution);
  }
}
