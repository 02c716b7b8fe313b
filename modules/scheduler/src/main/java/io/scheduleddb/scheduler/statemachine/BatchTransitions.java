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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Creates a batch of jobs atomically.
final class BatchTransitions {
  private BatchTransitions() {}

  static Reply create(JobCommand.CreateJobs create, ApplyContext context) {
    IdempotencyKey key = create.key();
    Reply.Refused reused =
        key == null ? null : IdempotencyTransitions.rejectionReason(key, context);
    if (reused != null) {
      return reused;
    }
    Problem rejectionReason = rejectionReason(create.jobs(), context);
    if (rejectionReason != null) {
      return new Reply.Refused(rejectionReason);
    }
    Map<Integer, JobSpec> linked;
    try {
      linked = resolve(create.jobs(), context);
    } catch (ProblemException refusal) {
      return new Reply.Refused(refusal.problem());
    }
    Reply.Refused limit = limit(create.jobs(), context);
    if (limit != null) {
      return limit;
    }
    if (key != null) {
      IdempotencyTransitions.use(key, context);
    }
    List<Reply.Stored> stored = new ArrayList<>(create.jobs().size());
    for (JobCommand.CreateJob job : create.jobs()) {
      stored.add(store(job.with(linked.getOrDefault(stored.size(), job.spec())), context));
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
      List<JobCommand.CreateJob> jobs, ApplyContext context) {
    if (jobs.stream().noneMatch(job -> job.spec().schedule() instanceof Schedule.After)) {
      return Map.of();
    }
    Map<Integer, JobSpec> specs = new TreeMap<>();
    for (int i = 0; i < jobs.size(); i++) {
      if (NewJobs.repeatedRequestReply(jobs.get(i), context) == null) {
        specs.put(i, jobs.get(i).spec());
      }
    }
    return new DependencyRules(context.dependencies()).resolveAll(specs);
  }

  private static Reply.Stored store(JobCommand.CreateJob create, ApplyContext context) {
    Reply repeated = NewJobs.repeatedRequestReply(create, context);
    if (repeated instanceof Reply.Stored stored) {
      return stored;
    }
    Invariant.check(repeated == null, "refusal of a batch that was already accepted", create);
    return NewJobs.store(create, context);
  }

  /// Returns a refusal if the new jobs together exceed a namespace's limit, or null.
  private static Reply.@Nullable Refused limit(
      List<JobCommand.CreateJob> jobs, ApplyContext context) {
    Map<NamespaceName, Integer> more = new TreeMap<>(Comparator.comparing(NamespaceName::value));
    jobs.stream()
        .filter(job -> NewJobs.repeatedRequestReply(job, context) == null)
        .map(job -> job.spec().id())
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
      List<JobCommand.CreateJob> jobs, ApplyContext context) {
    Map<JobId, @Nullable String> before = HashMap.newHashMap(jobs.size());
    for (int i = 0; i < jobs.size(); i++) {
      JobCommand.CreateJob job = jobs.get(i);
      JobId id = job.spec().id();
      if (NewJobs.repeatedRequestReply(job, context) instanceof Reply.Refused refused) {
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
