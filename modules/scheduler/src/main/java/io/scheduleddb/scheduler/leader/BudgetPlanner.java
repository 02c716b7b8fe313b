package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.log.WriteBudget.Stage;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.HoldProbes;
import io.scheduleddb.scheduler.policy.Reservations;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the smallest [Headroom] of the voters into a [WriteBudget] once a second, and thereby
/// begins and ends storage holds. It does nothing while every disk is below its limit.
///
/// A budget is only a fraction of the room that was measured. The measurement can be two seconds
/// old, rows take more space than their content, and the budget is spent twice: by the state
/// machine on leases and steps, and by the dispatcher on its own copy.
///
/// A backlog that fills the disk frees it only by running. A hold therefore still starts an
/// occasional attempt, and several more for each job that has been removed from the store. If
/// attempts succeed again, the rate grows exponentially until the hold ends.
public final class BudgetPlanner implements LeaderTask {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /// How long a new leader may lack the reports of other voters.
  private static final Duration FIRST_REPORTS = Duration.ofSeconds(2);

  private static final int ROOM_DIVISOR = 4;

  /// Work is held once the budget would allow fewer attempts than this, and until it allows twice
  /// as many.
  private static final int MIN_STARTS = 64;

  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);
  private static final int STARTS_PER_REMOVED_JOB = 4;

  /// The stored budget is replaced if an amount is off by more than this fraction.
  private static final int TOLERANCE_DIVISOR = 8;

  /// Bounds the work of a step. More leases than this count like the ones that were read.
  private static final int SAMPLED_LEASES = 256;

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Supplier<Headroom> headroom;
  private WriteBudget planned = WriteBudget.UNLIMITED;
  private WriteBudget left = WriteBudget.UNLIMITED;
  private Instant ledAt = Instant.MIN;
  private Instant plannedAt = Instant.MIN;
  private Instant probedAt = Instant.MIN;
  private boolean isHoldLogged;
  private long jobs;

  /// Whether each URL that a hold has called in this minute has only failed.
  private final Map<String, Boolean> hasOnlyFailed = new HashMap<>();

  public BudgetPlanner(LeaderContext context, Supplier<Headroom> headroom) {
    this.reader = context.reader();
    this.commandSender = context.commandSender();
    this.headroom = headroom;
  }

  /// Returns what the dispatcher may still spend.
  public WriteBudget left() {
    return left;
  }

  /// Charges the dispatcher's copy of the budget.
  public void spend(long bytes) {
    left = left.minus(bytes);
  }

  /// Notes the result of a call, for [#rests].
  public void called(Job job, boolean hasFailed) {
    if (planned.isHeld() && job.spec().target() instanceof Target.Http http) {
      hasOnlyFailed.merge(http.url(), hasFailed, Boolean::logicalAnd);
    }
  }

  /// Returns whether a job's URL or handler must leave the starts of a hold to other work; see
  /// [HoldProbes].
  public boolean rests(Job job) {
    if (!planned.isHeld()) {
      return false;
    }
    if (job.spec().target() instanceof Target.Http http) {
      return hasOnlyFailed.getOrDefault(http.url(), false);
    }
    HandlerKey handler = HandlerKey.of(job.spec());
    // During a takeover, nothing has been planned yet.
    Instant at = plannedAt.isBefore(ledAt) ? ledAt : plannedAt;
    return handler != null && HoldProbes.rests(reader.statistics(), job.number(), handler, at);
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    planned = reader.writeBudget();
    left = planned;
    ledAt = now;
    plannedAt = Instant.MIN;
    isHoldLogged = false;
    jobs = 0;
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (!isWithin(INTERVAL, plannedAt, now)) {
      if (now.getEpochSecond() / 60 != plannedAt.getEpochSecond() / 60) {
        hasOnlyFailed.clear();
      }
      plannedAt = now;
      Headroom room = headroom.get();
      if (room.isInUse() || !isWithin(FIRST_REPORTS, ledAt, now)) {
        adopt(room.isInUse() ? plan(room, now) : WriteBudget.UNLIMITED, room);
      }
    }
    return planned.isLimited() ? plannedAt.plus(INTERVAL) : null;
  }

  /// A clock that was set back ends the span.
  private static boolean isWithin(Duration span, Instant since, Instant now) {
    return !now.isBefore(since) && now.isBefore(since.plus(span));
  }

  private WriteBudget plan(Headroom room, Instant now) {
    List<StoredLease> sample = reader.leases().expiring(SAMPLED_LEASES);
    long leases = sample.size() < SAMPLED_LEASES ? sample.size() : reader.leases().countAll();
    long reserved = leases * Reservations.ATTEMPT_BYTES;
    // Most results are far smaller than their limit, so their room comes out of the last stage.
    long resume = share(room.bytesForResuming() - leases * averageReservation(sample));
    long step = (room.bytesForSteps() - reserved) / ROOM_DIVISOR;
    long start = share(room.bytesForStarts() - reserved);
    long removed = removedJobs();
    if (start >= (planned.isHeld() ? 2L : 1L) * MIN_STARTS * Reservations.ATTEMPT_BYTES) {
      Stage stage = room.isLow() ? Stage.LOW : Stage.LIMITED;
      return new WriteBudget(stage, Math.min(start, resume), step, resume);
    }
    long starts = removed * STARTS_PER_REMOVED_JOB;
    if (!isWithin(PROBE_INTERVAL, probedAt, now)) {
      probedAt = now;
      starts++;
    }
    return new WriteBudget(
        Stage.HELD, Math.min(starts * Reservations.ATTEMPT_BYTES, resume), step, resume);
  }

  private static long share(long bytes) {
    return Math.max(0, bytes / ROOM_DIVISOR);
  }

  private long averageReservation(List<StoredLease> leases) {
    Reservations reservations = Reservations.in(reader);
    long sum =
        leases.stream()
            .flatMap(lease -> Stream.ofNullable(reader.job(lease.job())))
            .mapToLong(reservations::of)
            .sum();
    return sum / Math.max(1, leases.size());
  }

  /// Returns by how much the number of jobs has fallen since the last call.
  private long removedJobs() {
    long before = jobs;
    jobs = reader.counts().values().stream().mapToLong(Long::longValue).sum();
    return Math.max(0, before - jobs);
  }

  private void adopt(WriteBudget budget, Headroom room) {
    log(budget.isHeld(), room);
    planned = budget;
    left = budget;
    if (!isClose(reader.writeBudget(), budget)) {
      // The log refuses this until all nodes support it. Calls are limited even then.
      commandSender.sendOnce(new PauseCommand.SetWriteBudget(budget));
    }
  }

  private static boolean isClose(WriteBudget stored, WriteBudget wanted) {
    return stored.stage() == wanted.stage()
        && isClose(stored.startBytes(), wanted.startBytes())
        && isClose(stored.stepBytes(), wanted.stepBytes())
        && isClose(stored.resumeBytes(), wanted.resumeBytes());
  }

  private static boolean isClose(long stored, long wanted) {
    return wanted == 0
        ? stored <= 0
        : Math.abs(stored - wanted) <= Math.abs(wanted) / TOLERANCE_DIVISOR;
  }

  private void log(boolean isHeld, Headroom room) {
    if (isHeld && !isHoldLogged) {
      Event.of("storage-hold-started")
          .with("free_bytes", room.freeBytes())
          .warn(
              "a disk is nearly full, so executions are held until space is freed; delete jobs or enlarge the volume");
    } else if (!isHeld && isHoldLogged) {
      Event.of("storage-hold-ended").info("space was freed, so held executions are resumed");
    }
    isHoldLogged = isHeld;
  }

  /// The dispatcher already spends the budget on the executions that it queues.
  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    return step(now);
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  @Override
  public boolean isPeriodic() {
    return true;
  }
}
