package io.scheduleddb.api.namespace;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps one tenant's requests from monopolizing the carriers of virtual threads. Thread-safe.
///
/// Virtual threads aren't preempted, and a carrier prefers the threads that its last one has woken.
/// A line of CPU-bound requests would therefore run to its end before any call, health check or
/// other request that waits for the network. Yielding doesn't help, because it can't leave that
/// line.
///
/// Requests call [#await] before work whose size they control. That starts a *probe*, a virtual
/// thread that is scheduled like one that the network has woken. While the probe is overdue,
/// requests queue up by tenant, and only the first of each queue remains runnable. It pauses, which
/// lets the carriers reach all other threads. Nothing is measured per request, and nothing waits
/// unless the carriers are saturated.
public final class CarrierTurns {
  /// How long a probe may wait for a carrier, and the shortest time between two probes.
  private static final long SLICE_NANOS = Duration.ofMillis(15).toNanos();

  private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  /// Starts threads from a platform thread. Started from a carrier, they would join its own line.
  private static final Executor PROBES =
      CompletableFuture.delayedExecutor(1, TimeUnit.NANOSECONDS, Thread::startVirtualThread);

  private static final ScopedValue<Turn> CURRENT = ScopedValue.newInstance();

  private final TenantShares firstInQueue = new TenantShares(1);
  private final AtomicReference<Probe> probe =
      new AtomicReference<>(new Probe(System.nanoTime(), CompletableFuture.completedFuture(null)));

  private record Probe(long startNanos, CompletableFuture<?> ran) {}

  private record Turn(CarrierTurns turns, String tenant) {}

  /// Creates the queues for one process.
  public CarrierTurns() {}

  /// Runs `request` on the current thread, in the queue of `tenant`.
  public <T extends @Nullable Object> T run(String tenant, Supplier<T> request) {
    return ScopedValue.where(CURRENT, new Turn(this, tenant)).call(request::get);
  }

  /// Waits for the current request's turn if the carriers are saturated. Does nothing outside
  /// [#run]. The caller should hold nothing that other tenants need.
  public static void await() {
    if (CURRENT.isBound()) {
      Turn turn = CURRENT.get();
      turn.turns.awaitTurn(turn.tenant);
    }
  }

  private void awaitTurn(String tenant) {
    if (!isSaturated()) {
      return;
    }
    firstInQueue.acquire(tenant);
    try {
      if (isSaturated()) {
        long end = System.nanoTime() + PAUSE_NANOS;
        for (long left = PAUSE_NANOS; left > 0; left = end - System.nanoTime()) {
          LockSupport.parkNanos(this, left);
        }
      }
    } finally {
      firstInQueue.free(tenant, 1);
    }
  }

  /// Returns whether the probe is overdue, and starts the next one if it is time.
  private boolean isSaturated() {
    Probe last = probe.get();
    long now = System.nanoTime();
    if (now - last.startNanos < SLICE_NANOS) {
      return false;
    }
    if (!last.ran.isDone()) {
      return true;
    }
    Probe next = new Probe(now, new CompletableFuture<>());
    if (probe.compareAndSet(last, next)) {
      PROBES.execute(() -> next.ran.complete(null));
    }
    return false;
  }
}
