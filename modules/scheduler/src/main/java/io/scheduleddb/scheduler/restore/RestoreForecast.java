package io.scheduleddb.scheduler.restore;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Predicts which executions a cluster restored from a backup will deliver, even though the old
/// cluster may already have delivered them. Reads the backup's pending entries once, and changes
/// nothing.
public final class RestoreForecast {

  private static final int MAX_EXAMPLES = 5;

  /// What a restored cluster does with an overdue entry.
  public enum Kind {
    /// The execution of a one-time job is delivered.
    ONE_TIME,
    /// All overdue executions of a recurring job are delivered.
    FIRE_ALL,
    /// The latest overdue execution of a recurring job is delivered.
    FIRE_LAST,
    /// An execution that was in flight, retrying, queued or requested by a user is delivered.
    OPEN,
    /// The job's overdue executions are recorded as missed.
    MISSED,
    /// The job's overdue executions are recorded as unknown.
    AT_MOST_ONCE,
    /// An at-most-once job that follows an overdue entry is recorded as unknown when it is
    /// unblocked.
    DEPENDENT,
    /// Any other job that follows an overdue entry runs when it is unblocked.
    DOWNSTREAM,
    /// The old cluster ran long enough to start the execution, so it is recorded as unknown.
    UNKNOWN,
    /// The execution of a dependent job follows such an execution, and is skipped.
    SKIPPED
  }

  /// The overdue entries of one [Kind].
  ///
  /// @param count the number of executions if the kind is one that is delivered. For `MISSED` and
  ///   `AT_MOST_ONCE`, the number of entries
  /// @param capped whether a job has more executions than were counted
  /// @param examples the first few jobs
  public record Group(long count, boolean capped, List<JobId> examples) {
    private static final Group EMPTY = new Group(0, false, List.of());

    public Group {
      examples = List.copyOf(examples);
    }

    private Group plus(JobId job, long more, boolean isCapped) {
      List<JobId> listed = new ArrayList<>(examples);
      if (listed.size() < MAX_EXAMPLES && !listed.contains(job)) {
        listed.add(job);
      }
      return new Group(count + more, capped || isCapped, listed);
    }
  }

  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final Instant now;
  private final @Nullable Instant ranUntil;
  private final Map<Kind, Group> groups = new EnumMap<>(Kind.class);
  private final boolean paused;
  private final RestoredDependents dependents;

  RestoreForecast(JobStore store, Instant now, @Nullable Instant ranUntil) {
    this.ranUntil = ranUntil;
    this.reader = store.reader();
    this.dueTimes = new DueTimes(CalendarCache.of(store));
    this.now = now;
    this.dependents = new RestoredDependents(reader, now);
    this.paused = reader.deliveryState() instanceof DeliveryState.Paused;
  }

  /// Returns the forecast for a cluster that starts delivering at `now`.
  public static RestoreForecast of(JobStore store, Duration slotGap, Instant now) {
    RestoreForecast forecast = new RestoreForecast(store, now, null);
    forecast.scan(new Slots(slotGap.toMillis()));
    return forecast;
  }

  /// Returns until when the old cluster ran, or null if the operator didn't say.
  public @Nullable Instant ranUntil() {
    return ranUntil;
  }

  public Group group(Kind kind) {
    return groups.getOrDefault(kind, Group.EMPTY);
  }

  /// Returns whether deliveries were paused when the backup was made. If so, they stay paused after
  /// a restore.
  public boolean isPaused() {
    return paused;
  }

  /// Adds the entries that the store has now.
  void scan(Slots slots) {
    new OverdueEntries(reader, slots, now).forEachPage(page -> page.forEach(this::visit));
  }

  private void visit(DueJob due) {
    classify(due.entry(), due.job());
    for (Job job : dependents.all(due.job().number())) {
      if (job.status().isFinal()) {
        continue;
      }
      if (RestoredDependents.isAtMostOnce(job)) {
        add(Kind.DEPENDENT, job, 1);
      } else if (ranUntil == null) {
        add(Kind.DOWNSTREAM, job, 1);
      }
    }
  }

  /// Returns whether an execution is held by a pause, or has a wait that ends later.
  private boolean keepsWaiting(SlotEntry entry) {
    StoredLease lease =
        entry.state() == LEASED ? reader.leases().lease(entry.job(), entry.due()) : null;
    return entry.state() == HELD
        || (lease != null && lease.isSuspended() && lease.timing().expiresAt().isAfter(now));
  }

  private void classify(SlotEntry entry, Job job) {
    if (job.spec().target() instanceof Target.None || job.status() == JobStatus.CANCELLED) {
      return;
    }
    boolean misfires =
        entry.isFirst()
            && entry.cause().origin() == SlotEntry.Origin.SCHEDULED
            && entry.state() != LEASED
            && entry.due().equals(job.nextDue());
    if (job.spec().policies().delivery() == Policies.Guarantee.AT_MOST_ONCE) {
      add(Kind.AT_MOST_ONCE, job, 1);
    } else if (keepsWaiting(entry)) {
      return;
    } else if (!misfires) {
      add(Kind.OPEN, job, 1);
    } else if (job.spec().schedule().recurring()) {
      recurring(job, entry.due());
    } else {
      Policies policies = job.spec().policies();
      Duration late = lateness(job, entry.due());
      boolean skipped = policies.misfire() == Policies.Misfire.SKIP && MisfireRules.isBacklog(late);
      boolean missed =
          (skipped && entry.state() != QUEUED) || MisfireRules.isTooOld(policies, late);
      add(missed ? Kind.MISSED : Kind.ONE_TIME, job, 1);
    }
  }

  private void recurring(Job job, Instant first) {
    Policies policies = job.spec().policies();
    if (!MisfireRules.isBacklog(lateness(job, first))) {
      add(Kind.OPEN, job, 1);
    } else if (policies.misfire() == Policies.Misfire.SKIP) {
      add(Kind.MISSED, job, 1);
    } else {
      boolean all = policies.misfire() == Policies.Misfire.FIRE_ALL;
      int count = overdue(job, first, all ? DueTimes.MAX_AT_ONCE : 1);
      add(count == 0 ? Kind.MISSED : all ? Kind.FIRE_ALL : Kind.FIRE_LAST, job, Math.max(1, count));
    }
  }

  /// Counts the scheduled times from `first` until now, omitting those that are older than the
  /// job's maximum misfire age. Stops counting at `limit`.
  private int overdue(Job job, Instant first, int limit) {
    Duration maxAge = job.spec().policies().misfireMaxAge();
    Instant nominal = now.minus(job.spec().offset());
    Instant oldest = maxAge == null ? first : nominal.minus(maxAge);
    long maxOccurrences = job.spec().bounds().maxOccurrences();
    long most =
        maxOccurrences == 0 ? limit : Math.min(limit, maxOccurrences - job.executions() + 1);
    Instant due = oldest.isAfter(first) ? next(job, oldest.minusMillis(1)) : first;
    int count = 0;
    while (!due.isAfter(nominal) && ++count < most) {
      due = next(job, due);
    }
    return count;
  }

  private Instant next(Job job, Instant after) {
    Instant next = UnknownZones.nextOr(Instant.MAX, () -> dueTimes.next(job.spec(), after));
    return Objects.requireNonNullElse(next, Instant.MAX);
  }

  private Duration lateness(Job job, Instant due) {
    return Duration.between(job.spec().startOf(due), now);
  }

  private void add(Kind kind, Job job, long count) {
    add(kind, job.id(), count);
  }

  void add(Kind kind, JobId job, long count) {
    boolean isCapped = kind == Kind.FIRE_ALL && count >= DueTimes.MAX_AT_ONCE;
    groups.put(kind, group(kind).plus(job, count, isCapped));
  }
}
