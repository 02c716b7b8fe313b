package io.scheduleddb.web.body;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.namespace.TenantShares;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A part of the heap that requests share. Each takes from it what its body or its answer may need,
/// before it needs it. When nothing is left it waits, and is refused after a while: whatever is
/// asked for, and by how many, the node goes on. A tenant gets at most half of the pool. Any
/// thread.
public final class MemoryPool {
  /// Longer than the requests before take; shorter than clients wait.
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /// What is counted, in bytes.
  private static final int UNIT = 1 << 10;

  /// What is less isn't counted: as many small requests as may be under way have room besides.
  private static final int FREE = 8 << 10;

  private final int units;
  private final Duration patience;
  private final TenantShares shares;

  /// In the order of coming: else a large request would never have its turn among small ones.
  private final Semaphore left;

  public MemoryPool(long bytes) {
    this(bytes, PATIENCE);
  }

  /// @param patience how long a request waits for its part
  public MemoryPool(long bytes, Duration patience) {
    this.units = (int) Math.max(1, Math.min(bytes / UNIT, Integer.MAX_VALUE));
    this.patience = patience;
    this.shares = new TenantShares(Math.max(1, units / 2));
    this.left = new Semaphore(units, true);
  }

  /// The part of one request; nothing so far.
  public Part part() {
    return new Part();
  }

  /// What one request has. One thread.
  public final class Part implements AutoCloseable {
    private int taken;
    private @Nullable String tenant;

    /// Counts this part against a tenant's share. Call it before taking anything.
    ///
    /// @param tenant null: no share applies
    public void chargeTo(@Nullable String tenant) {
      Invariant.check(taken == 0, "memory taken before its tenant is known", taken);
      this.tenant = tenant;
    }

    /// Has so many bytes from now on, no matter how many it had. One that wants more than there is
    /// in all gets all.
    ///
    /// Who holds a part of a pool and wants more of the same may wait for somebody who does, too:
    /// that ends by a refusal. So take the most first.
    ///
    /// @throws ProblemException when nothing is left for too long
    public void have(long bytes) {
      if (!has(units(bytes), patience)) {
        throw new ProblemException(
            Problem.Kind.UNAVAILABLE, "this node's memory is taken by other large requests");
      }
    }

    /// The same if nobody has to be waited for.
    public boolean isGiven(long bytes) {
      return has(units(bytes), Duration.ZERO);
    }

    private int units(long bytes) {
      return bytes < FREE ? 0 : (int) Math.min((bytes + UNIT - 1) / UNIT, units);
    }

    private boolean has(int wanted, Duration patience) {
      // A request that is larger than a share takes the whole share, and so runs alone.
      int moreOfShare = Math.min(wanted, shares.share()) - Math.min(taken, shares.share());
      if (tenant != null && moreOfShare > 0 && !shares.tryAcquire(tenant, moreOfShare, patience)) {
        return false;
      }
      if (wanted > taken && !isTaken(wanted - taken, patience)) {
        releaseShare(moreOfShare);
        return false;
      }
      releaseShare(-moreOfShare);
      if (wanted < taken) {
        left.release(taken - wanted);
      }
      taken = wanted;
      return true;
    }

    private void releaseShare(int units) {
      if (tenant != null && units > 0) {
        shares.release(tenant, units);
      }
    }

    /// Gives back what it has beyond so many bytes.
    public void keep(long bytes) {
      have(Math.min(bytes, (long) taken * UNIT));
    }

    private boolean isTaken(int more, Duration patience) {
      try {
        return left.tryAcquire(more, patience.toNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    @Override
    public void close() {
      have(0);
    }
  }
}
