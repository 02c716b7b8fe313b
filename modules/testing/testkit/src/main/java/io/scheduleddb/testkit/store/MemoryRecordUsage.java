package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.store.RecordUsageStore;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The size of request records in one transaction.
record MemoryRecordUsage(Tables tables, MemoryWriter writer) implements RecordUsageStore.Writer {
  record Sum(NamespaceName namespace, RecordUsageStore.Kind kind, Instant minute, long bytes) {
    String key() {
      return minute + " " + namespace + " " + kind;
    }
  }

  static @Nullable Long bytes(Tables tables, NamespaceName namespace) {
    return tables.metered.containsKey(namespace.value())
        ? tables.recordUsage.values().stream()
            .filter(sum -> sum.namespace.equals(namespace))
            .mapToLong(Sum::bytes)
            .sum()
        : null;
  }

  @Override
  public @Nullable Long bytes(NamespaceName namespace) {
    return bytes(tables, namespace);
  }

  @Override
  public void start(NamespaceName namespace) {
    writer.set(tables.metered, namespace.value(), true);
  }

  @Override
  public void stop(NamespaceName namespace) {
    writer.set(tables.metered, namespace.value(), null);
    remove(sum -> sum.namespace.equals(namespace), Integer.MAX_VALUE);
  }

  @Override
  public void add(NamespaceName namespace, RecordUsageStore.Kind kind, Instant minute, long bytes) {
    if (tables.metered.containsKey(namespace.value())) {
      Sum none = new Sum(namespace, kind, minute, 0);
      long before = tables.recordUsage.getOrDefault(none.key(), none).bytes;
      writer.set(tables.recordUsage, none.key(), new Sum(namespace, kind, minute, before + bytes));
    }
  }

  @Override
  public int expire(RecordUsageStore.Kind kind, Instant before, int limit) {
    return remove(sum -> sum.kind == kind && sum.minute.isBefore(before), limit);
  }

  private int remove(Predicate<Sum> which, int limit) {
    List<Sum> sums = tables.recordUsage.values().stream().filter(which).limit(limit).toList();
    sums.forEach(sum -> writer.set(tables.recordUsage, sum.key(), null));
    return sums.size();
  }
}
