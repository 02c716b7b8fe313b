package io.scheduleddb.web.body;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.namespace.CarrierTurns;
import io.scheduleddb.api.namespace.TenantShares;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A heap budget that requests share. Each request reserves the memory that its body or response
/// may need before using it. If the pool is exhausted, the request waits and is eventually
/// rejected, so no mix of requests can exhaust the heap. A tenant gets at most half of the pool.
/// Thread-safe.
public final class MemoryPool {
  /// Long enough for earlier requests to finish, but shorter than typical client timeouts.
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /// The unit of accounting, in bytes.
  private static final int UNIT = 1 << 10;

  /// Smaller reservations aren't counted, because the heap has room for that much memory for every
  /// request that can be in flight.
  private static final int MIN_COUNTED_BYTES = 8 << 10;

  private final int units;
  private final Duration timeout;
  private final TenantShares shares;

  /// Fair, so that small requests can't starve a large one.
  private final Semaphore available;

  public MemoryPool(long bytes) {
    this(bytes, DEFAULT_TIMEOUT);
  }

  /// @param timeout how long a request waits for memory
  public MemoryPool(long bytes, Duration timeout) {
    this.units = (int) Math.max(1, Math.min(bytes / UNIT, Integer.MAX_VALUE));
    this.timeout = timeout;
    this.shares = new TenantShares(Math.max(1, units / 2));
    this.available = new Semaphore(units, true);
  }

  /// Returns an empty reservation for one request.
  public Part part() {
    return new Part();
  }

  /// One request's reservation. Not thread-safe.
  public final class Part implements AutoCloseable {
    private int taken;
    private @Nullable String tenant;

    /// Counts this reservation against a tenant's share. Call it before reserving any memory.
    ///
    /// @param tenant null if the request isn't limited to a tenant's share
    public void chargeTo(@Nullable String tenant) {
      Invariant.check(taken == 0, "memory taken before its tenant is known", taken);
      this.tenant = tenant;
    }

    /// Resizes the reservation to `bytes`, or to the whole pool if that is smaller.
    ///
    /// Two requests that grow their reservations can block each other until one times out, so
    /// reserve the largest amount first.
    ///
    /// @throws ProblemException if the memory doesn't become available in time
    public void reserve(long bytes) {
      int before = taken;
      if (!tryResize(units(bytes), timeout)) {
        throw new ProblemException(
            Problem.Kind.UNAVAILABLE,
            "this node's request memory is in use by other large requests");
      }
      if (taken > before) {
        // Work in proportion to the memory follows.
        CarrierTurns.await();
      }
    }

    /// Resizes the reservation without waiting, and returns whether it succeeded.
    public boolean tryReserve(long bytes) {
      return tryResize(units(bytes), Duration.ZERO);
    }

    private int units(long bytes) {
      return bytes < MIN_COUNTED_BYTES ? 0 : (int) Math.min((bytes + UNIT - 1) / UNIT, units);
    }

    private boolean tryResize(int wanted, Duration timeout) {
      // A request that needs more than its tenant's share takes the whole share, so the tenant's
      // other large requests wait for it.
      int moreOfShare = Math.min(wanted, shares.share()) - Math.min(taken, shares.share());
      if (tenant != null && moreOfShare > 0 && !shares.tryAcquire(tenant, moreOfShare, timeout)) {
        return false;
      }
      if (wanted > taken && !tryAcquire(wanted - taken, timeout)) {
        freeShare(moreOfShare);
        return false;
      }
      freeShare(-moreOfShare);
      if (wanted < taken) {
        available.release(taken - wanted);
      }
      taken = wanted;
      return true;
    }

    private void freeShare(int units) {
      if (tenant != null && units > 0) {
        shares.free(tenant, units);
      }
    }

    /// Returns an empty reservation for the same tenant, which another thread may fill.
    public Part sibling() {
      Part sibling = new Part();
      sibling.tenant = tenant;
      return sibling;
    }

    /// Replaces this reservation with that of a [#sibling], which becomes empty. It can't fail.
    public void takeOver(Part sibling) {
      close();
      taken = sibling.taken;
      sibling.taken = 0;
      CarrierTurns.await();
    }

    /// Shrinks the reservation to at most `bytes`.
    public void keep(long bytes) {
      reserve(Math.min(bytes, (long) taken * UNIT));
    }

    private boolean tryAcquire(int more, Duration timeout) {
      try {
        return available.tryAcquire(more, timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    @Override
    public void close() {
      reserve(0);
    }
  }
}
