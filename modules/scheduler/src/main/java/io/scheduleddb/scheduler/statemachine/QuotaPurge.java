package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.scheduler.statemachine.PurgePins.Purge;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Purges history before its retention ends, in namespaces that approach their `max_bytes`.
///
/// Stored jobs keep running at the quota, so their history would otherwise grow past it and block
/// every new job until the retention ends. Executions are purged oldest first, while the namespace
/// uses more than 95% of its quota and history alone takes more than 10%. If a job's last execution
/// has failed or is still needed, only its output goes.
///
/// This is the last resort after `EarlyPurger`, which starts at 90% and can be disabled. Older log
/// formats start at 90% too, spare nothing and leave no purge marks.
///
/// No index orders one namespace's history by age, so each command takes a sample of jobs and
/// purges the oldest executions among them. The sample depends on the log index alone, and is
/// therefore the same on every replica.
final class QuotaPurge {
  /// Executions are kept for at least this long, because commands in flight and a new leader rely
  /// on their outcomes.
  private static final Duration MIN_AGE = Duration.ofMinutes(10);

  private static final int SAMPLED_JOBS = 1_000;
  private static final int NAMESPACES_PER_COMMAND = 10;
  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  private QuotaPurge() {}

  /// Purges at most `limit` rows; returns how many.
  static int run(int limit, ApplyContext context) {
    if (limit <= 0) {
      return 0;
    }
    NamespaceStore.Writer store = context.writer().namespaces();
    List<Namespace> crowded =
        store.withByteQuota().stream().filter(each -> needsPurge(each, context)).toList();
    int rows = 0;
    for (int i = 0; i < Math.min(crowded.size(), NAMESPACES_PER_COMMAND) && rows < limit; i++) {
      int next = (int) ((pick(crowded.size(), context) + i) % crowded.size());
      rows += purge(crowded.get(next), limit - rows, context);
    }
    return rows;
  }

  private static long pick(long bound, ApplyContext context) {
    return ((context.position().index() * SCATTER) >>> 16) % bound;
  }

  private static boolean needsPurge(Namespace namespace, ApplyContext context) {
    long tenth = namespace.quota().maxBytes() / 10;
    long threshold = 9 * tenth + (isSelective(context) ? tenth / 2 : 0);
    Usage usage = context.writer().namespaces().usage(namespace.name());
    return usage.total() > threshold && usage.bytes(Usage.Kind.HISTORY) > tenth;
  }

  private static boolean isSelective(ApplyContext context) {
    return context.has(LogFeature.HISTORY_BUDGET);
  }

  private static int purge(Namespace namespace, int limit, ApplyContext context) {
    NamespaceStore.Writer store = context.writer().namespaces();
    Instant before = context.now().minus(MIN_AGE);
    PriorityQueue<HistoryCommand.Recorded> oldest = sample(namespace.name(), context);
    List<HistoryCommand.Recorded> kept = new ArrayList<>();
    int rows = 0;
    while (rows < limit
        && !oldest.isEmpty()
        && oldest.element().at().isBefore(before)
        && needsPurge(namespace, context)) {
      HistoryCommand.Recorded execution = oldest.remove();
      Job job = context.writer().job(execution.job());
      if (job != null && isSelective(context)) {
        if (mustStay(job, execution.due(), context)) {
          kept.add(execution);
          continue;
        }
        EarlyPurgeTransitions.mark(job, execution, context);
      }
      rows += store.purgeExecution(execution.job(), execution.due(), limit - rows);
      HistoryCommand.Recorded next = store.firstOutcome(namespace.name(), execution.job());
      if (next != null && next.job() == execution.job()) {
        oldest.add(next);
      }
    }
    return rows + purgeOutput(namespace, kept, limit - rows, context);
  }

  private static boolean mustStay(Job job, Instant due, ApplyContext context) {
    boolean isLast = !context.writer().earlyPurge().hasLaterOutcome(job.number(), due);
    Purge purge = isLast ? Purge.QUOTA_LAST : Purge.QUOTA_EARLIER;
    return new PurgePins(context)
        .keeps(purge, job, due, context.writer().outcome(job.number(), due));
  }

  /// Purges the output of executions that stay, with their last stack traces at the end.
  private static int purgeOutput(
      Namespace namespace, List<HistoryCommand.Recorded> kept, int limit, ApplyContext context) {
    List<ToIntFunction<HistoryCommand.Recorded>> stages =
        List.of(
            each -> OutputPurge.earlier(each.job(), each.due(), context),
            each -> OutputPurge.last(ExecutionNote::log, each.job(), each.due(), context),
            each -> OutputPurge.last(ExecutionNote::stackTrace, each.job(), each.due(), context));
    int rows = 0;
    for (ToIntFunction<HistoryCommand.Recorded> stage : stages) {
      for (HistoryCommand.Recorded execution : kept) {
        if (rows < limit && needsPurge(namespace, context)) {
          rows += stage.applyAsInt(execution);
        }
      }
    }
    return Math.min(rows, limit);
  }

  /// Returns the oldest execution of each job in the sample. The sample contains all jobs of the
  /// namespace, unless there are more than [#SAMPLED_JOBS].
  private static PriorityQueue<HistoryCommand.Recorded> sample(
      NamespaceName name, ApplyContext context) {
    NamespaceStore.Writer store = context.writer().namespaces();
    PriorityQueue<HistoryCommand.Recorded> sample =
        new PriorityQueue<>(
            Comparator.comparing(HistoryCommand.Recorded::at)
                .thenComparingLong(HistoryCommand.Recorded::job));
    HistoryCommand.Recorded first = store.firstOutcome(name, 0);
    if (first == null) {
      return sample;
    }
    long start = first.job() + pick(store.lastJobWithOutcome(name) - first.job() + 1, context);
    Set<Long> jobs = new HashSet<>();
    HistoryCommand.Recorded next = store.firstOutcome(name, start);
    while (next != null && sample.size() < SAMPLED_JOBS && jobs.add(next.job())) {
      sample.add(next);
      next = Objects.requireNonNullElse(store.firstOutcome(name, next.job() + 1), first);
    }
    return sample;
  }
}
