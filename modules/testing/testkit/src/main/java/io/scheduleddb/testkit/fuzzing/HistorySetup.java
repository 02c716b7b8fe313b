package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.promises.EveryExecutionFinishes;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What every [HistoryKind] other than the main one starts from: a random generator, a trace, the
/// [Conditions] and a cluster.
final class HistorySetup implements AutoCloseable {
  final Random random;
  final SimulationTrace trace;
  final Conditions conditions;

  private final Function<String, JobStore> stores;
  private SchedulerFactory schedulers;
  private @Nullable SimulatedCluster cluster;
  private @Nullable RandomOperator operator;

  HistorySetup(
      long seed,
      SchedulerFactory schedulers,
      Function<String, JobStore> stores,
      @Nullable Consumer<String> reader) {
    // The first values of `Random` are similar for consecutive seeds.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.trace = new SimulationTrace(reader);
    this.conditions = new Conditions(seed);
    this.stores = stores;
    this.schedulers = schedulers;
  }

  /// Changes the schedulers that the cluster will run.
  HistorySetup adapt(UnaryOperator<SchedulerFactory> change) {
    schedulers = change.apply(schedulers);
    return this;
  }

  /// Starts three nodes with skewed clocks.
  ///
  /// @param delegation whether followers make calls for the leader
  SimulatedCluster start(boolean delegation) {
    return start(3, true, delegation);
  }

  SimulatedCluster start(int nodes, boolean skewed, boolean delegation) {
    SimulatedCluster started =
        startWithoutOperator(nodes, skewed, delegation, Duration.ofSeconds(10));
    operator = new RandomOperator(started, conditions, trace);
    return started;
  }

  /// Starts a cluster that has background faults, but no [Conditions].
  SimulatedCluster startWithoutOperator(
      int nodes, boolean skewed, boolean delegation, Duration slotGap) {
    List<Duration> clocks =
        Stream.generate(() -> skewed ? SimulationSettings.drawClock(random) : Duration.ZERO)
            .limit(nodes)
            .toList();
    cluster =
        new SimulatedCluster(
            new SimulationSettings(
                random, SimulatedCluster.START, slotGap, clocks, stores, schedulers, delegation));
    return cluster;
  }

  RandomOperator operator() {
    return Objects.requireNonNull(operator);
  }

  /// Runs the cluster until [EveryExecutionFinishes]. Every history ends with this, and calls it
  /// earlier if its own checks need an idle cluster.
  void awaitExecutions() {
    EveryExecutionFinishes.await(Objects.requireNonNull(cluster));
  }

  Instant now() {
    return cluster == null ? SimulatedCluster.START : cluster.now();
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
    }
  }
}
