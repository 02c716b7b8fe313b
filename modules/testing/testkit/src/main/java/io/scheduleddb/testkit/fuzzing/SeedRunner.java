package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.simulation.ExemptionCounts;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs the histories of many seeds on all CPUs. Each history runs on one thread.
public final class SeedRunner {
  /// A strong reference, so that the logger keeps its level.
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  private final SchedulerFactory schedulers;
  private final LongFunction<List<HistoryKind>> kindsOfSeed;
  private final long to;
  private final int enough;
  private final AtomicLong next;
  private final ConcurrentSkipListMap<Long, FailedHistoryException> failed =
      new ConcurrentSkipListMap<>();

  private ExemptionCounts exemptions = ExemptionCounts.NONE;

  /// The result of a range of seeds.
  ///
  /// @param failures lowest seed first
  /// @param exemptions the sum over the histories that passed
  public record Result(List<FailedHistoryException> failures, ExemptionCounts exemptions) {}

  private SeedRunner(
      SchedulerFactory schedulers,
      LongFunction<List<HistoryKind>> kindsOfSeed,
      long from,
      long to,
      int enough) {
    this.kindsOfSeed = kindsOfSeed;
    this.schedulers = schedulers;
    this.next = new AtomicLong(from);
    this.to = to;
    this.enough = enough;
  }

  /// Runs the seeds from `from` to `to`, inclusive, and stops once `enough` have failed. The
  /// product's log is discarded, except for [BugEvents].
  public static Result play(SchedulerFactory schedulers, long from, long to, int enough) {
    return play(schedulers, null, from, to, enough);
  }

  /// Runs the same histories as [#play(SchedulerFactory, long, long, int)], except the main one.
  public static Result playWithoutMain(
      SchedulerFactory schedulers, long from, long to, int enough) {
    return playKinds(
        schedulers,
        seed ->
            HistoryKind.of(seed, null).stream().filter(kind -> kind != HistoryKind.MAIN).toList(),
        from,
        to,
        enough);
  }

  /// Runs only one kind of history for each of the seeds, unless `only` is null.
  static Result play(
      SchedulerFactory schedulers, @Nullable HistoryKind only, long from, long to, int enough) {
    return playKinds(schedulers, seed -> HistoryKind.of(seed, only), from, to, enough);
  }

  private static Result playKinds(
      SchedulerFactory schedulers,
      LongFunction<List<HistoryKind>> kindsOfSeed,
      long from,
      long to,
      int enough) {
    Level before = LOG.getLevel();
    boolean usedParentHandlers = LOG.getUseParentHandlers();
    BugEvents bugs = new BugEvents();
    LOG.setLevel(Level.WARNING);
    LOG.setUseParentHandlers(false);
    LOG.addHandler(bugs);
    try {
      return new SeedRunner(schedulers, kindsOfSeed, from, to, enough).play();
    } finally {
      LOG.removeHandler(bugs);
      LOG.setUseParentHandlers(usedParentHandlers);
      LOG.setLevel(before);
    }
  }

  private Result play() {
    int threads = Runtime.getRuntime().availableProcessors();
    try (var executor = Executors.newFixedThreadPool(threads)) {
      List<Future<?>> done =
          IntStream.range(0, threads)
              .<Future<?>>mapToObj(_ -> executor.submit(this::work))
              .toList();
      for (Future<?> each : done) {
        each.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a history couldn't be run", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
    return new Result(List.copyOf(failed.values()), exemptions());
  }

  private void work() {
    for (long seed = next.getAndIncrement();
        seed <= to && failed.size() < enough;
        seed = next.getAndIncrement()) {
      try {
        for (HistoryKind kind : kindsOfSeed.apply(seed)) {
          add(kind.run(seed, schedulers, null));
        }
      } catch (FailedHistoryException failure) {
        failed.put(seed, failure);
      } catch (RuntimeException | Error e) {
        throw new IllegalStateException("seed " + seed, e);
      }
    }
  }

  private synchronized void add(ExemptionCounts counts) {
    exemptions = exemptions.plus(counts);
  }

  private synchronized ExemptionCounts exemptions() {
    return exemptions;
  }
}
