package io.scheduleddb.scheduler;

import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.fuzzing.HistoryKind;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs one seed of every kind of history on the SQLite store. The other simulation tests use an
/// in-memory store, which is faster and has the same contract.
///
/// `-Dhistories=5000` sets the total, which is rounded up so that all kinds run the same seeds.
/// `-Dseed=1234` sets the first seed. The default seed draws conditions, and the sample's doesn't.
class SqliteHistoryTest {
  @TempDir Path directory;

  static Stream<Arguments> histories() {
    long first = Long.getLong("seed", 5);
    int kinds = HistoryKind.values().length;
    int seeds = Math.ceilDiv(Integer.getInteger("histories", kinds), kinds);
    return LongStream.range(first, first + seeds)
        .boxed()
        .flatMap(seed -> Stream.of(HistoryKind.values()).map(kind -> Arguments.of(kind, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("histories")
  @Tag("extended")
  void keepsEveryPromise(HistoryKind kind, long seed) {
    kind.run(seed, new TestSchedulers(), this::store, null);
  }

  /// The everyday suite's sample of the simulation.
  @ParameterizedTest
  @EnumSource(names = {"MAIN", "FAILOVERS", "RESUMABLE"})
  void keepsEveryPromiseInASample(HistoryKind kind) {
    keepsEveryPromise(kind, 4);
  }

  private JobStore store(String node) {
    return TestStores.open(directory.resolve(node + ".db"));
  }
}
