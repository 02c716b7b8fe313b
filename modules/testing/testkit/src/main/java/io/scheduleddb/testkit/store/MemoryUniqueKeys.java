package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.store.UniqueKeyStore;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The unique keys of one transaction.
record MemoryUniqueKeys(Tables tables, MemoryWriter writer) implements UniqueKeyStore.Writer {
  @Override
  public @Nullable Long lastHolder(NamespaceName namespace, String key) {
    return tables.uniqueKeys.get(namespace + "/" + key);
  }

  @Override
  public void take(Job job, Uniqueness unique) {
    release(job.number());
    writer.set(tables.uniqueKeys, job.id().namespace() + "/" + unique.key(), job.number());
  }

  @Override
  public void release(long job) {
    new TreeMap<>(tables.uniqueKeys)
        .forEach((key, holder) -> {
          if (holder == job) {
            writer.set(tables.uniqueKeys, key, null);
          }
        });
  }
}
