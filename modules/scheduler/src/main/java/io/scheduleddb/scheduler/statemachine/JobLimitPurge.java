package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand.MakeRoom;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.PurgePins.Purge;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Purges finished one-time jobs for a create that has reached a limit on jobs.
///
/// The jobs are selected here and not by the proposer, so that concurrent creates each get their
/// own room. The search is bounded. `EarlyPurger` finds what it misses, and makes room for later
/// creates.
final class JobLimitPurge {
  /// A client can read the result of its job for at least this long.
  private static final Duration MIN_AGE = Duration.ofMinutes(1);

  /// The most jobs that are purged because a namespace is already beyond its quota.
  private static final int MAX_EXTRA_JOBS = 1_000;

  /// How many executions a search reads in addition to two for each job that it needs.
  private static final int EXTRA_EXECUTIONS = 100;

  private static final int MAX_NAMESPACES = 16;

  private record Selected(PurgeStage stage, List<Recorded> executions) {}

  private JobLimitPurge() {}

  static Reply makeRoom(MakeRoom request, ApplyContext context) {
    NamespaceName name = request.namespace();
    long needed =
        name == null ? request.jobs() : NamespaceLimits.excessJobs(name, request.jobs(), context);
    if (needed == 0) {
      return new Reply.Done();
    }
    List<Selected> selected =
        needed - request.jobs() > MAX_EXTRA_JOBS
            ? List.of()
            : select(request, (int) needed, context);
    boolean suffices = selected.size() == needed;
    context.effects().add(new Inbox.Message.RoomWanted(name, suffices ? 0 : request.jobs(), false));
    if (!suffices) {
      return Refusals.refused(Problem.Kind.CAPACITY, "too few finished jobs can be purged");
    }
    selected.forEach(job -> EarlyPurgeTransitions.purge(job.stage, job.executions, context));
    return new Reply.Done();
  }

  private static List<Selected> select(MakeRoom request, int needed, ApplyContext context) {
    List<NamespaceName> namespaces =
        request.namespace() == null
            ? context.writer().namespaces().largest(null, MAX_NAMESPACES)
            : List.of(request.namespace());
    List<PurgeStage> stages =
        request.includesCancelled()
            ? List.of(PurgeStage.SUCCESSES, PurgeStage.CANCELLATIONS)
            : List.of(PurgeStage.SUCCESSES);
    List<Selected> selected = new ArrayList<>();
    for (PurgeStage stage : stages) {
      for (NamespaceName namespace : namespaces) {
        if (selected.size() < needed) {
          selected.addAll(oldest(stage, namespace, needed - selected.size(), context));
        }
      }
    }
    return selected;
  }

  private static List<Selected> oldest(
      PurgeStage stage, NamespaceName namespace, int limit, ApplyContext context) {
    EarlyPurgeStore.Writer store = context.writer().earlyPurge();
    JobStatus status = stage == PurgeStage.SUCCESSES ? JobStatus.COMPLETED : JobStatus.CANCELLED;
    Map<Long, List<Recorded>> byJob =
        store.ofOneTimeJobs(namespace, status, 2 * limit + EXTRA_EXECUTIONS).stream()
            .collect(Collectors.groupingBy(Recorded::job, TreeMap::new, Collectors.toList()));
    Instant before = context.now().minus(MIN_AGE);
    byJob.values().removeIf(all -> !all.stream().allMatch(each -> each.at().isBefore(before)));
    PurgePins pins = new PurgePins(context);
    return byJob.values().stream()
        .filter(executions -> removesJob(stage, executions, pins, context))
        .limit(limit)
        .map(executions -> new Selected(stage, executions))
        .toList();
  }

  private static boolean removesJob(
      PurgeStage stage, List<Recorded> executions, PurgePins pins, ApplyContext context) {
    Recorded last = executions.getLast();
    Job job = Objects.requireNonNull(context.writer().job(last.job()));
    return !job.isDeclarationMarker()
        && !context.hasOpen(last.job())
        && !context.writer().earlyPurge().hasLaterOutcome(last.job(), last.due())
        && executions.stream()
            .allMatch(each -> {
              Outcome outcome = EarlyPurgeTransitions.selectedOutcome(stage, each, context);
              return outcome != null && !pins.keeps(Purge.JOB_LIMIT, job, each.due(), outcome);
            });
  }
}
