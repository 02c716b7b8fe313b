package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.policy.DependencyRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates a batch of jobs atomically.
final class BatchTransitions {
  private BatchTransitions() {}

  /// A batch that only a quota can still refuse.
  ///
  /// @param repeats for each job, the reply that names a stored job instead, or null
  /// @param added the specs of the new jobs by position
  /// @param linked their resolved specs, as in [#resolve]
  record Plan(
      List<@Nullable Reply> repeats, Map<Integer, JobSpec> added, Map<Integer, JobSpec> linked) {}

  /// Checks a batch.
  ///
  /// @throws ProblemException if it is refused
  static Plan plan(JobCommand.CreateJobs create, ReadContext context) {
    IdempotencyKey key = create.key();
    Reply.Refused reused =
        key == null ? null : IdempotencyTransitions.rejectionReason(key, context);
    if (reused != null) {
      throw new ProblemException(reused.problem());
    }
    List<@Nullable Reply> repeats = new ArrayList<>();
    create.jobs().forEach(job -> repeats.add(NewJobs.repeatedRequestReply(job, context)));
    Problem rejectionReason = rejectionReason(create.jobs(), repeats);
    if (rejectionReason != null) {
      throw new ProblemException(rejectionReason);
    }
    Map<Integer, JobSpec> added = new LinkedHashMap<>();
    Set<String> uniqueKeys = new HashSet<>();
    for (int i = 0; i < repeats.size(); i++) {
      if (repeats.get(i) == null
          && UniqueJobs.isFirstInBatch(create.jobs().get(i).spec(), uniqueKeys)) {
        added.put(i, create.jobs().get(i).spec());
      }
    }
    return new Plan(repeats, added, resolve(create.jobs(), added, context));
  }

  static Reply create(JobCommand.CreateJobs create, ApplyContext context) {
    Plan plan;
    try {
      plan = plan(create, context);
    } catch (ProblemException refusal) {
      return new Reply.Refused(refusal.problem());
    }
    Map<Integer, JobSpec> added = plan.added;
    Map<Integer, JobSpec> linked = plan.linked;
    Reply.Refused limit = limit(added.values(), context);
    if (limit != null) {
      return limit;
    }
    IdempotencyKey key = create.key();
    if (key != null) {
      IdempotencyTransitions.use(key, context);
    }
    List<Reply.Stored> stored = new ArrayList<>(create.jobs().size());
    Set<JobId> seen = new HashSet<>();
    for (JobCommand.CreateJob job : create.jobs()) {
      JobCommand.CreateJob resolved = job.with(linked.getOrDefault(stored.size(), job.spec()));
      // Only a job that may repeat another one is looked up again.
      boolean isNew =
          seen.add(job.spec().id())
              && added.containsKey(stored.size())
              && job.idempotencyKey() == null;
      stored.add(isNew ? NewJobs.store(resolved, context) : store(resolved, context));
    }
    linked.forEach((index, spec) -> {
      if (stored.get(index).created() && spec.schedule() instanceof Schedule.After) {
        DependencyRules.Links links =
            new DependencyRules(context.dependencies()).resolve(spec, null);
        stored.set(
            index,
            new Reply.Stored(
                GraphTransitions.link(stored.get(index).job(), null, links, context), true));
      }
    });
    return new Reply.StoredAll(stored);
  }

  /// Returns the resolved specs of the new jobs by position, each after its predecessors. The
  /// result is empty if no job has any.
  private static Map<Integer, JobSpec> resolve(
      List<JobCommand.CreateJob> jobs, Map<Integer, JobSpec> added, ReadContext context) {
    if (jobs.stream().noneMatch(job -> job.spec().schedule() instanceof Schedule.After)) {
      return Map.of();
    }
    return new DependencyRules(context.dependencies()).resolveAll(added);
  }

  private static Reply.Stored store(JobCommand.CreateJob create, ApplyContext context) {
    Reply repeated = NewJobs.repeatedRequestReply(create, context);
    if (repeated instanceof Reply.Stored stored) {
      NewJobs.remember(create, stored, context);
      return stored;
    }
    Invariant.check(repeated == null, "refusal of a batch that was already accepted", create);
    return NewJobs.store(create, context);
  }

  /// Returns a refusal if the new jobs together exceed a namespace's limit, or null.
  private static Reply.@Nullable Refused limit(Collection<JobSpec> added, ApplyContext context) {
    Map<NamespaceName, Integer> more = new TreeMap<>(Comparator.comparing(NamespaceName::value));
    added.stream()
        .map(JobSpec::id)
        .distinct()
        .forEach(id -> more.merge(id.namespace(), 1, Integer::sum));
    for (Map.Entry<NamespaceName, Integer> each : more.entrySet()) {
      Reply.Refused rejectionReason =
          NamespaceLimits.rejectionReason(each.getKey(), each.getValue(), context);
      if (rejectionReason != null) {
        return rejectionReason;
      }
    }
    return null;
  }

  /// Returns the problem of the first job that can't be stored, or null if all can.
  private static @Nullable Problem rejectionReason(
      List<JobCommand.CreateJob> jobs, List<@Nullable Reply> repeats) {
    Map<JobId, @Nullable String> before = HashMap.newHashMap(jobs.size());
    for (int i = 0; i < jobs.size(); i++) {
      JobCommand.CreateJob job = jobs.get(i);
      JobId id = job.spec().id();
      if (repeats.get(i) instanceof Reply.Refused refused) {
        return refused.problem().of(i);
      }
      if (before.containsKey(id) && !Objects.equals(before.get(id), job.fingerprint())) {
        return Problem.of(
                Problem.Kind.CONFLICT, "job \"" + id + "\" appears twice with different content")
            .of(i);
      }
      before.put(id, job.fingerprint());
    }
    return null;
  }
}
