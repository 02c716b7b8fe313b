package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.store.TurnStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The states of queues, the limits of keys and the lines of namespaces in a store's tables.
///
/// @param writer null if the tables are only read
record MemoryTurns(Tables tables, @Nullable MemoryWriter writer) implements TurnStore {
  private <V> void set(Map<String, V> table, String key, @Nullable V value) {
    Objects.requireNonNull(writer).set(table, key, value);
  }

  private static String name(String queue, String key) {
    return queue + " " + key;
  }

  private Stream<KeyLimit> keyLimits(String queue) {
    return tables.keyLimits.values().stream().filter(limit -> limit.queue().equals(queue));
  }

  @Override
  public QueueState state(String queue) {
    return tables.queueStates.getOrDefault(queue, QueueState.NONE);
  }

  @Override
  public void put(String queue, QueueState state) {
    set(tables.queueStates, queue, state.equals(QueueState.NONE) ? null : state);
  }

  @Override
  public @Nullable KeyLimit keyLimit(String queue, String key) {
    return tables.keyLimits.get(name(queue, key));
  }

  @Override
  public List<KeyLimit> keyLimits(String queue, int limit) {
    return keyLimits(queue).sorted(Comparator.comparing(KeyLimit::checkAt)).limit(limit).toList();
  }

  @Override
  public List<KeyLimit> keyLimits(NamespaceName namespace, int limit) {
    return tables.keyLimits.values().stream()
        .filter(each -> namespace.has(each.queue()))
        .limit(limit)
        .toList();
  }

  @Override
  public List<KeyLimit> heldKeys(String queue, String after, Instant now, int limit) {
    return keyLimits(queue)
        .filter(each -> each.key().compareTo(after) > 0 && each.heldUntil().isAfter(now))
        .limit(limit)
        .toList();
  }

  @Override
  public boolean put(KeyLimit limit) {
    boolean isNew = keyLimit(limit.queue(), limit.key()) == null;
    set(tables.keyLimits, name(limit.queue(), limit.key()), limit);
    return isNew;
  }

  @Override
  public void remove(KeyLimit limit) {
    set(tables.keyLimits, name(limit.queue(), limit.key()), null);
  }

  @Override
  public List<QuotaWait> line(NamespaceName namespace) {
    return tables.quotaWaits.values().stream()
        .filter(wait -> namespace.has(wait.queue()))
        .sorted(Comparator.comparingLong(QuotaWait::number))
        .toList();
  }

  @Override
  public void put(QuotaWait wait) {
    set(tables.quotaWaits, wait.queue(), wait);
  }

  @Override
  public void remove(QuotaWait wait) {
    set(tables.quotaWaits, wait.queue(), null);
  }
}
