package io.scheduleddb.api.namespace;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits how many permits of a shared resource each tenant holds at once. A tenant that is over
/// its share waits in its own queue, and so doesn't delay others. Thread-safe. State is kept only
/// for tenants that are holding or waiting for permits.
public final class TenantShares {
  private final int share;
  private final Map<String, Account> accounts = new ConcurrentHashMap<>();

  /// @param uses the number of permits that the tenant holds, plus one for each of its waiting
  ///   threads
  private record Account(Semaphore left, long uses) {}

  /// @param share the number of permits that each tenant may hold
  public TenantShares(int share) {
    this.share = share;
  }

  /// Returns the number of permits that each tenant may hold.
  public int share() {
    return share;
  }

  /// Takes permits; returns false after the timeout, or if the thread is interrupted.
  public boolean tryAcquire(String tenant, int permits, Duration timeout) {
    Semaphore left = use(tenant, 1).left;
    boolean acquired = false;
    try {
      acquired = left.tryAcquire(permits, timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      decrementUses(tenant, acquired ? 1 - permits : 1);
    }
    return acquired;
  }

  /// Takes one permit, waiting as long as necessary.
  public void acquire(String tenant) {
    use(tenant, 1).left.acquireUninterruptibly();
  }

  /// Frees one or more permits that the tenant holds.
  public void free(String tenant, int permits) {
    Objects.requireNonNull(accounts.get(tenant)).left.release(permits);
    decrementUses(tenant, permits);
  }

  private Account use(String tenant, long uses) {
    return accounts.merge(
        tenant,
        new Account(new Semaphore(share, true), uses),
        (before, _) -> new Account(before.left, before.uses + uses));
  }

  private void decrementUses(String tenant, long uses) {
    accounts.computeIfPresent(
        tenant,
        (_, before) -> before.uses == uses ? null : new Account(before.left, before.uses - uses));
  }
}
