package io.scheduleddb.server.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreVerifierTest {
  private static final FailStop NO_FAILURE =
      (what, cause) -> {
        throw new AssertionError(what, cause);
      };

  @ParameterizedTest
  @CsvSource({"PT9S, PT0S, 2", "PT20M, PT0S, 1", "PT20M, PT19M, 1", "PT20M, PT20M, 2"})
  void onlyALongScanIsReusedAndOnlyForAsLongAsItTook(
      Duration scan, Duration pause, int expectedScans, @TempDir Path directory) {
    AtomicLong nanos = new AtomicLong();
    AtomicInteger scans = new AtomicInteger();
    StorageOptions options = StorageOptions.of(directory.resolve("scheduled.db"));
    try (SqliteJobStore store = SqliteJobStore.open(options, NO_FAILURE, Telemetry.Store.NONE)) {
      StoreVerifier verifier =
          new StoreVerifier(
              () -> {
                scans.incrementAndGet();
                nanos.addAndGet(scan.toNanos());
                return store.freeze();
              },
              NO_FAILURE,
              nanos::get);
      verifier.verify();
      nanos.addAndGet(pause.toNanos());
      verifier.verify();
    }
    assertEquals(expectedScans, scans.get());
  }
}
