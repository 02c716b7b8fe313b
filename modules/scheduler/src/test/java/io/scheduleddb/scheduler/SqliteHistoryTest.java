package io.scheduleddb.scheduler;

import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.fuzzing.RandomHistory;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs some of the testkit's random histories on the SQLite store. The others use an in-memory
/// store, which is faster and has the same contract.
///
/// To run more, use `-Dhistories=5000`. To run one, use `-Dhistories=1 -Dseed=1234`.
class SqliteHistoryTest {
  @TempDir Path directory;

  static LongStream seeds() {
    long first = Long.getLong("seed", 1);
    return LongStream.range(first, first + Integer.getInteger("histories", 25));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void keepsEveryPromise(long seed) {
    try (RandomHistory history = new RandomHistory(seed, new TestSchedulers(), this::store, null)) {
      history.run();
    }
  }

  private JobStore store(String node) {
    return SqliteJobStore.open(
        StorageOptions.of(directory.resolve(node + ".db")),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        },
        Telemetry.Store.NONE);
  }
}
