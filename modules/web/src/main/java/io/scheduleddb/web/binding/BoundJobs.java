package io.scheduleddb.web.binding;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Restricts access to the jobs that a key covers. Other jobs appear not to exist.
///
/// @param all the unrestricted service
/// @param masks whether confidential header values are masked
record BoundJobs(JobService all, KeyBinding binding, boolean masks) {
  /// Returns a job that the key covers.
  ///
  /// @throws ProblemException if the job doesn't exist or isn't covered
  Job job(JobId id, Consistency consistency) {
    Job job = all.job(id, consistency);
    if (!binding.covers(job.spec())) {
      throw new ProblemException(Problem.jobNotFound(id.value()));
    }
    return shown(job);
  }

  /// Returns whether the job exists on this node and the key covers it.
  boolean covers(JobId id) {
    Job job = found(id, Consistency.LOCAL);
    return job != null && binding.covers(job.spec());
  }

  Job shown(Job job) {
    return masks ? HeaderMask.masked(job) : job;
  }

  Execution shown(JobId id, Execution execution) {
    return masks ? NotificationMask.of(id, execution) : execution;
  }

  <K> ResultPage<Job, K> shown(ResultPage<Job, K> page) {
    return shown(page, HeaderMask::masked);
  }

  <T, K> ResultPage<T, K> shown(ResultPage<T, K> page, UnaryOperator<T> mask) {
    return masks
        ? new ResultPage<>(new Masked<>(page.items(), mask), page.read(), page.next())
        : page;
  }

  /// Masks items lazily, as they are read.
  private record Masked<T>(Iterator<T> all, UnaryOperator<T> mask) implements Iterator<T> {
    @Override
    public boolean hasNext() {
      return all.hasNext();
    }

    @Override
    public T next() {
      return mask.apply(all.next());
    }
  }

  /// Throws unless the key covers all jobs.
  void requireAll() {
    requireAll("this request applies to all jobs");
  }

  void requireAll(String why) {
    if (binding.isBound()) {
      throw forbidden("it covers only some jobs, but " + why);
    }
  }

  /// Throws unless the key covers the job.
  void require(JobId id) {
    var _ = job(id, Consistency.LEADER);
  }

  /// Throws unless the key covers the job. Returns `expected`, narrowed so that the change can't
  /// affect a later job with the same ID.
  Precondition require(JobId id, Precondition expected) {
    return binding.isBound() ? expected.pinnedTo(job(id, Consistency.LEADER)) : expected;
  }

  /// Throws unless the key may create the job.
  void require(JobDraft draft) {
    requireOwnFields(draft);
    requirePredecessors(draft, Set.of(), Set.of());
  }

  /// Throws unless the key may create all jobs of an atomic batch.
  void requireEach(List<JobDraft> drafts) {
    drafts.forEach(this::requireOwnFields);
    Set<String> inBatch =
        drafts.stream()
            .map(JobDraft::id)
            .filter(Objects::nonNull)
            .map(JobId::name)
            .collect(Collectors.toSet());
    for (int i = 0; i < drafts.size(); i++) {
      try {
        requirePredecessors(drafts.get(i), inBatch, Set.of());
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(i));
      }
    }
  }

  /// Throws unless the key covers the predecessors, whose results the job receives.
  ///
  /// @param covered the names that need no check
  /// @param optional the names of predecessors that may have been deleted
  void requirePredecessors(JobDraft draft, Set<String> covered, Set<String> optional) {
    if (draft.get(JobSchema.AFTER_OUTCOME) == AfterOutcome.UPSTREAM_FAILED) {
      requireAll("after_outcome upstream_failed can reveal the errors of others");
    }
    List<String> names = binding.isBound() ? draft.get(JobSchema.AFTER, List.of()) : List.of();
    Consistency consistency = Consistency.LEADER;
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      if (covered.contains(name)) {
        continue;
      }
      Job job = found(new JobId(draft.namespace().qualify(name)), consistency);
      consistency = Consistency.LOCAL;
      if (job == null ? !optional.contains(name) : !binding.covers(job.spec())) {
        throw new ProblemException(Schedule.After.unknown(i, name));
      }
    }
  }

  private void requireOwnFields(JobDraft draft) {
    if (!binding.covers(draft.get(JobSchema.QUEUE), draft.get(JobSchema.LABELS, Map.of()))) {
      throw forbidden("a job must have " + binding);
    }
    // A caller who can use a secret can also read it, by sending it to their own receiver.
    if (binding.isBound() && !SecretReferences.of(draft).all().isEmpty()) {
      throw forbidden("it covers only some jobs, but secrets are shared by all jobs");
    }
  }

  /// Throws if the change would make a queue use secrets, because the queue's jobs would inherit
  /// them. References to secrets that the queue already has may stay, since an authorized caller
  /// set them.
  static void requireNoSecrets(Queue wanted, Queue known) {
    JobNotifications notifications = wanted.notifications();
    boolean signs =
        wanted.signingSecret() != null && !wanted.signingSecret().equals(known.signingSecret());
    boolean notifiesWithSecret = !SecretReferences.of(notifications, null).inserted().isEmpty();
    boolean requestsTokens = wanted.oauth() != null && !wanted.oauth().equals(known.oauth());
    if (signs
        || requestsTokens
        || (notifiesWithSecret && !notifications.equals(known.notifications()))) {
      throw forbidden("it covers only some jobs, but secrets are shared by all jobs");
    }
  }

  /// Throws if the draft would replace a job that the key doesn't cover. Returns `expected`,
  /// narrowed so that the replacement can't affect a job that is created after this check.
  Precondition requireReplaceable(JobDraft draft, Precondition expected) {
    if (!binding.isBound()) {
      return expected;
    }
    requireOwnFields(draft);
    JobId id = draft.id();
    Job before = id == null ? null : found(id, Consistency.LEADER);
    if (before != null && !binding.covers(before.spec())) {
      throw forbidden("it doesn't cover job \"" + id + "\"");
    }
    requirePredecessors(
        draft,
        Set.of(),
        before == null ? Set.of() : Set.copyOf(before.spec().schedule().predecessors()));
    if (before != null) {
      return expected.pinnedTo(before);
    }
    return expected instanceof Precondition.None ? new Precondition.Absent() : expected;
  }

  private @Nullable Job found(JobId id, Consistency consistency) {
    try {
      return all.job(id, consistency);
    } catch (ProblemException e) {
      if (e.problem().kind() == Problem.Kind.NOT_FOUND) {
        return null;
      }
      throw e;
    }
  }

  /// Throws if a unique key is held by a job that the API key doesn't cover.
  void requireHolder(@Nullable Job holder) {
    if (holder != null && !binding.covers(holder.spec())) {
      throw hiddenHolder();
    }
  }

  /// Runs a change, and keeps its refusal from naming the holder of a unique key.
  <T> T hidingHolder(Supplier<T> change) {
    try {
      return change.get();
    } catch (ProblemException refusal) {
      throw binding.isBound() && refusal.problem().code() == Problem.Code.UNIQUE_KEY_HELD
          ? hiddenHolder()
          : refusal;
    }
  }

  private static ProblemException hiddenHolder() {
    return new ProblemException(Problem.Code.UNIQUE_KEY_HELD, Uniqueness.CONFLICT + "another job");
  }

  static ProblemException forbidden(String why) {
    return new ProblemException(Problem.Kind.FORBIDDEN, "the API key doesn't allow this: " + why);
  }

  /// Narrows a filter to the jobs that the key covers. Returns null if no job can match.
  @Nullable JobFilter within(JobFilter filter) {
    Map<String, String> labels = labels(filter.labels());
    Set<String> queues = queues(filter.queues());
    return labels == null || queues == null ? null : filter.in(labels, queues);
  }

  /// Narrows a history filter to the jobs that the key covers. Returns null if no job can match.
  HistoryEntry.@Nullable Filter within(HistoryEntry.Filter filter) {
    Map<String, String> labels = labels(filter.labels());
    Set<String> queues = queues(filter.queues());
    return labels == null || queues == null ? null : filter.in(labels, queues);
  }

  private @Nullable Map<String, String> labels(Map<String, String> requested) {
    Map<String, String> both = new TreeMap<>(requested);
    for (Map.Entry<String, String> own : binding.labels().entrySet()) {
      String other = both.put(own.getKey(), own.getValue());
      if (other != null && !other.equals(own.getValue())) {
        return null;
      }
    }
    return both;
  }

  private @Nullable Set<String> queues(Set<String> requested) {
    if (binding.queues().isEmpty() || requested.isEmpty()) {
      return binding.queues().isEmpty() ? requested : binding.queues();
    }
    Set<String> both = new HashSet<>(requested);
    both.retainAll(binding.queues());
    return both.isEmpty() ? null : both;
  }
}
