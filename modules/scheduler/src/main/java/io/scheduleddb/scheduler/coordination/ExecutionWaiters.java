package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Wakes the requests that wait for an execution to end. Every node applies the log, so this works
/// on any node. Thread-safe.
public final class ExecutionWaiters {
  private record Key(long job, Instant due) {}

  private final Map<Key, Set<CompletableFuture<Void>>> waiting = new ConcurrentHashMap<>();

  /// Returns a future that completes when the execution's entry is next removed: when an attempt
  /// ends, the execution changes its state, or its job is deleted. The caller must cancel the
  /// future if it stops waiting.
  public CompletableFuture<Void> nextChange(long job, Instant due) {
    Key key = new Key(job, due);
    CompletableFuture<Void> change = new CompletableFuture<>();
    waiting.compute(
        key,
        (_, known) -> {
          Set<CompletableFuture<Void>> all = known == null ? ConcurrentHashMap.newKeySet() : known;
          all.add(change);
          return all;
        });
    var _ = change.whenComplete((_, _) -> forget(key, change));
    return change;
  }

  /// Wakes the waiters that the effects of a committed transaction concern.
  public void committed(List<Inbox.Message> effects) {
    if (waiting.isEmpty()) {
      return;
    }
    for (Inbox.Message effect : effects) {
      if (effect instanceof Inbox.Message.Removed(SlotEntry entry)) {
        wake(new Key(entry.job(), entry.due()));
      }
    }
  }

  /// Wakes all waiters, after the whole store was replaced.
  public void wakeAll() {
    waiting.keySet().forEach(this::wake);
  }

  private void wake(Key key) {
    waiting.getOrDefault(key, Set.of()).forEach(change -> change.complete(null));
  }

  @SuppressWarnings("UndefinedEquals") // A future is meant to equal only itself.
  private void forget(Key key, CompletableFuture<Void> change) {
    waiting.computeIfPresent(
        key,
        (_, all) -> {
          all.remove(change);
          return all.isEmpty() ? null : all;
        });
  }
}
