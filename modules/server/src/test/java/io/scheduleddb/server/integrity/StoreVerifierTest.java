package io.scheduleddb.server.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreVerifierTest {
  private static final FailStop NO_FAILURE =
      (what, cause) -> {
        throw new AssertionError(what, cause);
      };

  @Test
  void aCopyIsMadeOffTheCarrierThreadsAndItsRefusalReachesTheRequest(@TempDir Path directory)
      throws Exception {
    Snapshots refusing =
        new Snapshots() {
          @Override
          public Copy open() {
            throw new ProblemException(
                Problem.Kind.UNAVAILABLE, "virtual: " + Thread.currentThread().isVirtual());
          }

          @Override
          public Copy backup(BackupLabel label) {
            return open();
          }
        };
    StorageOptions options = StorageOptions.of(directory.resolve("scheduled.db"));
    try (SqliteJobStore store = SqliteJobStore.open(options, NO_FAILURE, Telemetry.Store.NONE);
        ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor()) {
      Snapshots guarded = new StoreVerifier(store, NO_FAILURE).guard(refusing);
      ProblemException refusal =
          requests.submit(() -> assertThrows(ProblemException.class, guarded::open)).get();
      assertEquals("virtual: false", refusal.problem().detail());
    }
  }
}
