package io.scheduleddb.storage;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.Writer;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// The base class for [JobStore] contract tests. Each test starts with an empty store and runs on
/// both SQLite and the in-memory store, because simulations are valid only if the in-memory store
/// behaves like the real one.
@ParameterizedClass
@EnumSource(StoreContract.Adapter.class)
abstract class StoreContract {
  /// The implementations under test.
  enum Adapter {
    SQLITE,
    MEMORY
  }

  @Parameter Adapter adapter;

  @TempDir Path directory;

  JobStore store;

  @BeforeEach
  void openStore() {
    store =
        switch (adapter) {
          case SQLITE -> StoreSamples.open(directory.resolve("state/scheduled.db"));
          case MEMORY -> new MemoryJobStore(new MemoryJobStore.Files());
        };
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  final void write(Consumer<Writer> work) {
    store.write(writer -> {
      work.accept(writer);
      return true;
    });
  }

  final void insert(Job... jobs) {
    write(writer -> {
      for (Job job : jobs) {
        writer.insert(job, null);
      }
    });
  }
}
