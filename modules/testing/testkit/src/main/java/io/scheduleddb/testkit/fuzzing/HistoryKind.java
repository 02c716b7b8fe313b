package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.fuzzing.LeaseUsers.Limits;
import io.scheduleddb.testkit.simulation.ExemptionCounts;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The kinds of histories. Every seed runs the main one, and a fraction of the seeds run each of
/// the others. To add a kind, write a class that starts from a [HistorySetup], and list it here.
///
/// Choose a kind's share of the seeds by its CPU time: about one in 10 for 30 ms per history, one
/// in 20 for 100 ms, one in 40 for 200 ms, and one in 80 beyond that. No divisor may be a multiple
/// of 7, or the kind would get [Conditions] always or never.
public enum HistoryKind {
  MAIN(1, 0, null),
  FAILOVERS(20, 11, null),
  LOST_CALLS(20, 11, null),
  CLOCK_CHANGES(10, 9, null),
  CANCELLED_BACKLOG(20, 14, null),
  DISK_PRESSURE(20, 0, setup -> new DiskPressureHistory(setup).play()),
  QUOTAS(4, 0, setup -> new QuotaHistory(setup).play()),
  DEPENDENCIES(20, 3, setup -> new DependenciesHistory(setup).play()),
  HELD_CALLS(10, 1, setup -> new HeldCallsHistory(setup).play()),
  LEASES(8, 3, setup -> new LeaseHistory(setup, Limits.QUEUES).play()),
  ORDERED_LEASES(20, 9, setup -> new LeaseHistory(setup, Limits.ORDERED_QUEUES).play()),
  NAMESPACE_LEASES(20, 5, setup -> new LeaseHistory(setup, Limits.NAMESPACE).play()),
  STANDBY_POLLS(
      20,
      17,
      setup ->
          new LeaseHistory(
                  setup, setup.random.nextBoolean() ? Limits.ORDERED_QUEUES : Limits.QUEUES)
              .playWithStandby()),
  QUEUE_ORDER(20, 13, setup -> new QueueOrderHistory(setup).play()),
  REPAIRS(20, 17, setup -> new RepairsHistory(setup).play()),
  RESUMABLE(20, 14, setup -> new ResumableHistory(setup).play()),
  PARENTS(40, 22, setup -> new ParentsHistory(setup).play()),
  GROUP_REPAIRS(40, 18, setup -> new GroupRepairsHistory(setup).play()),
  EARLY_EVENTS(10, 8, setup -> new EarlyEventsHistory(setup).play()),
  STUCK_GROUPS(80, 58, setup -> new StuckGroupsHistory(setup).play()),
  UNIQUE_RELEASE(20, 6, setup -> new UniqueReleaseHistory(setup).play()),
  MOVED_TIMES(10, 8, setup -> new MovedTimesHistory(setup).play()),
  STEADY_STATE(40, 5, setup -> new SteadyStateHistory(setup).play()),

  /// The order of early purging, and outbox rows that are resent after it.
  PURGE_ORDER(40, 25, setup -> new PurgeOrderHistory(setup).play()),
  JOB_LIMIT(20, 10, setup -> new JobLimitHistory(setup).play()),
  DECLARATIONS(10, 4, setup -> new DeclarationsHistory(setup).play()),
  RETENTION(20, 16, setup -> new RetentionHistory(setup).play()),
  STEP_BACKLOG(40, 31, setup -> new StepBacklogHistory(setup).play()),
  RELATIVE_TIMES(20, 7, setup -> new RelativeTimesHistory(setup).play()),
  LATE_CALLS(10, 2, setup -> new LateCallsHistory(setup).play()),
  LATE_POLLS(10, 0, setup -> new LatePollsHistory(setup).play()),
  LEASES_AHEAD(40, 13, setup -> new LeasesAheadHistory(setup).play()),
  LATE_WAKES(20, 2, setup -> new LateWakesHistory(setup).play()),
  FAILING_PIPELINE(20, 18, setup -> new FailingPipelineHistory(setup).play()),
  MAX_AGE(10, 4, setup -> new MaxAgeHistory(setup).play()),
  RETRY_DEADLINES(10, 8, setup -> new RetryDeadlinesHistory(setup).play()),
  BAD_JOBS(10, 6, setup -> new BadJobsHistory(setup).play()),
  HEALTH(80, 26, setup -> new HealthHistory(setup).play()),
  UNQUEUED_WORK(10, 6, setup -> new UnqueuedWorkHistory(setup).play());

  private final int everyNthSeed;
  private final int remainder;

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas capture nothing.
  private final @Nullable Consumer<HistorySetup> history;

  HistoryKind(int everyNthSeed, int remainder, @Nullable Consumer<HistorySetup> history) {
    this.everyNthSeed = everyNthSeed;
    this.remainder = remainder;
    this.history = history;
  }

  /// Returns the kinds that a seed runs.
  ///
  /// @param only the one kind that every seed runs instead, if any
  static List<HistoryKind> of(long seed, @Nullable HistoryKind only) {
    return only != null
        ? List.of(only)
        : Arrays.stream(values()).filter(it -> seed % it.everyNthSeed == it.remainder).toList();
  }

  /// Returns the kind with this [#text].
  ///
  /// @throws IllegalArgumentException if there is none
  static HistoryKind named(String text) {
    return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /// Returns the name on the command line.
  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Runs this kind of history for a seed, with in-memory stores.
  ExemptionCounts run(long seed, SchedulerFactory schedulers, @Nullable Consumer<String> reader) {
    MemoryJobStore.Files files = new MemoryJobStore.Files();
    return run(seed, schedulers, _ -> new MemoryJobStore(files), reader);
  }

  /// Runs this kind of history for a seed.
  ///
  /// @param stores opens the store of a node, given its name
  /// @param reader receives each line of the trace; null for no trace
  /// @throws FailedHistoryException if a promise is broken or an invariant of the product fails
  public ExemptionCounts run(
      long seed,
      SchedulerFactory schedulers,
      Function<String, JobStore> stores,
      @Nullable Consumer<String> reader) {
    if (history == null) {
      try (RandomHistory main = new RandomHistory(this, seed, schedulers, stores, reader)) {
        return main.run();
      }
    }
    HistorySetup setup = new HistorySetup(seed, schedulers, stores, reader);
    try (setup) {
      history.accept(setup);
      setup.awaitExecutions();
      return ExemptionCounts.NONE;
    } catch (RuntimeException | AssertionError failure) {
      throw new FailedHistoryException(this, seed, setup.now(), failure, setup.trace.last());
    }
  }
}
