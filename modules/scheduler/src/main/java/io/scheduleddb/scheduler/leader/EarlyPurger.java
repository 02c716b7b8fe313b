package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Purges history while a voter's disk is under pressure, or for the [SpaceShortages] of the
/// cluster and its namespaces.
///
/// A *round* goes through the [PurgeStage]s in order, and within each through the namespaces that
/// need room, largest first. Its cutoff is fixed, so that it ends even while jobs keep completing.
///
/// No index orders history by namespace and age. Instead, each [Sweep] has its own cursor into the
/// history of all namespaces, and each step scans a bounded window from there. The purge command
/// lists the executions to remove, so the work of applying it is bounded, too.
public final class EarlyPurger implements LeaderTask {
  /// History is kept for at least this long, so that a client can still read the result of its job.
  public static final Duration MIN_AGE = Duration.ofMinutes(1);

  /// Replaces [#MIN_AGE] once the storage limit is reached, or a quota refuses children.
  public static final Duration URGENT_MIN_AGE = Duration.ofSeconds(5);

  /// How long bytes must have been short before anything more valuable than a success goes. By
  /// then, the successes that may have caused the shortage are gone, and the disk was measured
  /// again.
  private static final Duration PATIENCE = MIN_AGE.plusSeconds(15);

  private static final int WINDOW_ROWS = 500;

  /// The delay after a purge under disk pressure. It limits purging to 5,000 executions per second,
  /// so that it doesn't remove far too much before the next measurement of disk usage.
  private static final Duration AFTER_COMMAND = Duration.ofMillis(100);

  private static final Duration AFTER_EMPTY_WINDOW = Duration.ofMillis(10);
  private static final Duration IDLE = Duration.ofSeconds(5);
  private static final Duration URGENT_IDLE = Duration.ofSeconds(1);
  private static final Duration REPORT_EVERY = Duration.ofMinutes(1);

  /// How often the cursors restart from the beginning, to find executions that couldn't be purged
  /// during the previous scan.
  private static final Duration RESCAN_EVERY = Duration.ofHours(1);

  /// Attempts aren't ordered by age, so each sweep of earlier output rereads all of them, and then
  /// rests for this long per window.
  private static final Duration REST_PER_WINDOW = Duration.ofMillis(100);

  private final SchedulerOptions options;
  private final JobStore.Reader reader;
  private final Replicator replicator;
  private final Capacity capacity;
  private final SpaceShortages shortages;
  private final Map<Sweep, Cursor> cursors = new HashMap<>();
  private final Map<NamespaceName, Instant> outputRestsUntil = new HashMap<>();
  private final Map<NamespaceName, Instant> nearQuotaSince = new HashMap<>();
  private final Map<Sweep, Long> unreported = new LinkedHashMap<>();
  private @Nullable Instant pressureSince;
  private @Nullable Round round;
  private @Nullable Batch inFlight;
  private Instant stepAt = Instant.MIN;
  private Instant rescanAt = Instant.MIN;
  private Instant reportAt = Instant.MIN;
  private Instant wokenAt = Instant.MIN;

  /// @param forJobs whether only jobs are short, so that the history of jobs that stay is spared
  private record Sweep(PurgeStage stage, NamespaceName namespace, boolean forJobs) {}

  private record Cursor(Recorded last, int windows) {}

  private record Batch(Sweep sweep, Recorded last, CompletableFuture<Reply> reply) {}

  private static final class Round {
    final Instant began;
    final List<NamespaceName> nearQuota;
    final Set<NamespaceName> swept = new HashSet<>();
    PurgeStage stage = PurgeStage.EARLIER_OUTPUT;

    /// When the round gives way to one that begins with the first stage again.
    Instant yieldsAt = Instant.MAX;

    Round(Instant began, List<NamespaceName> nearQuota) {
      this.began = began;
      this.nearQuota = nearQuota;
    }

    /// Moves to the next stage, and returns false if there is none.
    boolean advance() {
      if (stage == PurgeStage.LAST_TRACES) {
        return false;
      }
      stage = PurgeStage.values()[stage.ordinal() + 1];
      swept.clear();
      return true;
    }
  }

  public EarlyPurger(
      SchedulerOptions options, JobStore.Reader reader, Replicator replicator, Capacity capacity) {
    this.capacity = capacity;
    this.options = options;
    this.reader = reader;
    this.replicator = replicator;
    this.shortages = new SpaceShortages(reader, options.jobLimit());
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    round = null;
    inFlight = null;
    pressureSince = null;
    // Earlier requests may come from the replay of an old log.
    shortages.forgetAll();
    stepAt = now;
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.BytesOverdrawn(NamespaceName namespace)) {
      shortages.noteOverdraft(namespace, now);
    } else if (message instanceof Inbox.Message.RoomWanted request) {
      shortages.note(request, now);
      if (round == null && !now.isBefore(wokenAt.plus(URGENT_IDLE))) {
        wokenAt = now;
        stepAt = now;
      }
    }
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (inFlight != null && !inFlight.reply.isDone()) {
      return now.plus(AFTER_EMPTY_WINDOW);
    }
    if (inFlight != null) {
      settle(inFlight, now);
    }
    boolean clockMovedBackward = now.plus(IDLE).isBefore(stepAt);
    if (!now.isBefore(stepAt) || clockMovedBackward) {
      stepAt = now.plus(purge(now));
      report(now);
    }
    // Between rounds, the dispatcher's own wake-ups are frequent enough.
    return round == null ? null : stepAt;
  }

  private void settle(Batch batch, Instant now) {
    inFlight = null;
    if (batch.reply.isCompletedExceptionally()
        || !(batch.reply.join() instanceof Reply.Purged purged)) {
      // The next round retries the window. A stage whose command needs a newer log format must not
      // hold up the others.
      if (round != null && isBeforeUpgrade(batch.reply)) {
        round.swept.add(batch.sweep.namespace);
      } else {
        round = null;
        stepAt = now.plus(IDLE);
      }
      return;
    }
    moveCursor(batch.sweep, batch.last);
    if (purged.count() > 0) {
      unreported.merge(
          new Sweep(batch.sweep.stage, batch.sweep.namespace, false),
          (long) purged.count(),
          Long::sum);
      if (round != null && isValuable(batch.sweep.stage) && round.yieldsAt.equals(Instant.MAX)) {
        round.yieldsAt = now.plus(IDLE);
      }
    }
  }

  private static boolean isBeforeUpgrade(CompletableFuture<Reply> reply) {
    return reply.state() == Future.State.FAILED
        && reply.exceptionNow() instanceof ProblemException refusal
        && refusal.problem().kind() == Problem.Kind.NOT_UPGRADED;
  }

  private void moveCursor(Sweep sweep, Recorded last) {
    cursors.merge(sweep, new Cursor(last, 1), (before, _) -> new Cursor(last, before.windows + 1));
  }

  /// Does a bounded amount of work, and returns the delay until the next step.
  private Duration purge(Instant now) {
    notePressure(now);
    if (round == null || now.isAfter(round.yieldsAt) || now.isBefore(round.began)) {
      round = newRound(now);
    }
    if (round == null) {
      shortages.forgetRequests(now);
      return IDLE;
    }
    Sweep sweep = next(round, now);
    while (sweep == null && round.advance()) {
      sweep = next(round, now);
    }
    if (sweep != null) {
      return purgeWindow(sweep, round, now);
    }
    shortages.forgetRequests(now);
    Duration idle = isUrgent() ? URGENT_IDLE : IDLE;
    round = null;
    return idle;
  }

  private void notePressure(Instant now) {
    if (!replicator.isUnderDiskPressure()) {
      pressureSince = null;
    } else if (pressureSince == null) {
      pressureSince = now;
      if (!options.earlyPurge().isEnabled()) {
        Event.of("disk-pressure")
            .warn("a disk is close to its limit; EARLY_HISTORY_PURGE=on would purge old history");
      }
    }
  }

  /// Returns a new round, or null if there is no need for one.
  private @Nullable Round newRound(Instant now) {
    if (!now.isBefore(rescanAt)) {
      rescanAt = now.plus(RESCAN_EVERY);
      cursors.clear();
    }
    outputRestsUntil.values().removeIf(end -> !end.isAfter(now));
    if (!options.earlyPurge().isEnabled()) {
      return null;
    }
    List<NamespaceName> nearQuota = shortages.nearQuota();
    List<NamespaceName> shortOfBytes =
        nearQuota.stream().filter(shortages::isNearByteQuota).toList();
    nearQuotaSince.keySet().retainAll(Set.copyOf(shortOfBytes));
    shortOfBytes.forEach(each -> nearQuotaSince.putIfAbsent(each, now));
    return nearQuota.isEmpty() && !isClusterShort() ? null : new Round(now, nearQuota);
  }

  private boolean isClusterShort() {
    return pressureSince != null || shortages.excessJobs() > 0;
  }

  private boolean isUrgent() {
    return pressureSince != null
        && (capacity.shortage() != null || replicator.headroom().isInUse());
  }

  private static boolean isValuable(PurgeStage stage) {
    return stage.compareTo(PurgeStage.SUCCESSES) > 0;
  }

  /// Returns the sweep to continue in the round's stage, or null if all have ended.
  private @Nullable Sweep next(Round current, Instant now) {
    PurgeStage stage = current.stage;
    while (true) {
      List<NamespaceName> candidates =
          isClusterShort()
              ? reader.namespaces().largest(null, 2 * current.swept.size() + 1)
              : current.nearQuota;
      List<NamespaceName> unswept =
          candidates.stream().filter(each -> !current.swept.contains(each)).toList();
      if (unswept.isEmpty()) {
        return null;
      }
      for (NamespaceName namespace : unswept) {
        if (needsBytes(current, namespace, now)) {
          return new Sweep(stage, namespace, false);
        }
        if (stage.removesExecutions() && shortages.excessJobs(namespace) > 0) {
          return new Sweep(stage, namespace, true);
        }
        current.swept.add(namespace);
      }
    }
  }

  private boolean needsBytes(Round current, NamespaceName namespace, Instant now) {
    if (current.stage == PurgeStage.EARLIER_OUTPUT && outputRestsUntil.containsKey(namespace)) {
      return false;
    }
    if (!isValuable(current.stage)) {
      return pressureSince != null || shortages.isNearByteQuota(namespace);
    }
    Instant patient = current.began.minus(PATIENCE);
    return isUrgent()
        || (pressureSince != null && pressureSince.isBefore(patient))
        || (nearQuotaSince.getOrDefault(namespace, now).isBefore(patient)
            && shortages.isNearByteQuota(namespace));
  }

  private Duration purgeWindow(Sweep sweep, Round current, Instant now) {
    Cursor cursor = cursors.get(sweep);
    boolean isUrgent = isUrgent() || shortages.isBeyondQuota(sweep.namespace);
    Instant before = current.began.minus(isUrgent ? URGENT_MIN_AGE : MIN_AGE);
    // A stack trace frees as much as many executions.
    int rows = sweep.stage == PurgeStage.LAST_TRACES ? WINDOW_ROWS / 5 : WINDOW_ROWS;
    EarlyPurgeStore.Scan scan =
        reader
            .earlyPurge()
            .scan(sweep.stage, sweep.namespace, cursor == null ? null : cursor.last, before, rows);
    Recorded last = scan.last();
    if (last == null) {
      current.swept.add(sweep.namespace);
      if (sweep.stage == PurgeStage.EARLIER_OUTPUT && cursor != null) {
        cursors.remove(sweep);
        outputRestsUntil.put(
            sweep.namespace, now.plus(REST_PER_WINDOW.multipliedBy(cursor.windows)));
      }
      return Duration.ZERO;
    }
    List<Recorded> selected = scan.executions();
    if (sweep.forJobs) {
      long excess = shortages.excessJobs(sweep.namespace);
      selected = selected.stream().filter(this::freesJob).limit(excess).toList();
      last = selected.size() == excess && excess > 0 ? selected.getLast() : last;
    }
    if (selected.isEmpty()) {
      moveCursor(sweep, last);
      return AFTER_EMPTY_WINDOW;
    }
    HistoryCommand command =
        sweep.stage == PurgeStage.SUCCESSES
            ? new HistoryCommand.PurgeSuccesses(selected)
            : new HistoryCommand.PurgeEarly(sweep.stage, selected);
    inFlight = new Batch(sweep, last, replicator.submit(command));
    return pressureSince == null ? AFTER_EMPTY_WINDOW : AFTER_COMMAND;
  }

  private boolean freesJob(Recorded execution) {
    Job job = reader.job(execution.job());
    return job != null
        && !job.spec().schedule().recurring()
        && (job.status() == JobStatus.COMPLETED || job.status() == JobStatus.CANCELLED);
  }

  private void report(Instant now) {
    if (unreported.isEmpty() || now.isBefore(reportAt)) {
      return;
    }
    reportAt = now.plus(REPORT_EVERY);
    unreported.forEach((sweep, executions) ->
        Event.of("history-purged-early")
            .with("namespace", sweep.namespace.value())
            .with("stage", sweep.stage.name().toLowerCase(Locale.ROOT))
            .with("executions", executions)
            .warn("history was purged before its retention ended, to free space"));
    unreported.clear();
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
