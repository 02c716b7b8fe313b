package io.scheduleddb.web.http;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.namespace.TenantShares;
import io.scheduleddb.web.connection.ClientConnection;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Limits the client requests in flight. Thread-safe.
///
/// A long poll trades its slot for one under a separate limit when it starts to wait, so idle
/// pollers never keep other requests out. Each tenant gets only a share of either limit.
public final class RequestSlots {
  private final Limit requests;
  private final Limit polls;
  private final Set<Slot> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  /// @param maxRequests the most requests in flight, without long polls
  /// @param maxPolls the most long polls
  public RequestSlots(int maxRequests, int maxPolls) {
    requests = new Limit("requests", maxRequests, maxRequests / 2);
    polls = new Limit("long polls", maxPolls, maxPolls * 2 / 3);
  }

  private record Limit(String name, Semaphore all, TenantShares tenants) {
    Limit(String name, int total, int share) {
      this(name, new Semaphore(total), new TenantShares(Math.max(1, share)));
    }

    void acquire(@Nullable String tenant) {
      if (tenant != null && !tenants.tryAcquire(tenant, 1, Duration.ZERO)) {
        throw unavailable(
            "too many %s for this namespace are in flight; the limit is %d"
                .formatted(name, tenants.share()));
      }
      if (!all.tryAcquire()) {
        releaseShare(tenant);
        throw unavailable("too many " + name + " are in flight");
      }
    }

    void release(@Nullable String tenant) {
      all.release();
      releaseShare(tenant);
    }

    private void releaseShare(@Nullable String tenant) {
      if (tenant != null) {
        tenants.release(tenant, 1);
      }
    }
  }

  private static ProblemException unavailable(String detail) {
    return new ProblemException(Problem.Kind.UNAVAILABLE, detail);
  }

  /// Returns the slot of a new request, which doesn't count against any limit yet.
  Slot slot() {
    return new Slot();
  }

  /// Returns the number of long polls.
  public int longPolls() {
    return waiting.size();
  }

  /// Ends all long polls, and rejects later ones so that their clients move to another node.
  public void stop() {
    stopping = true;
    waiting.forEach(slot -> slot.ended.complete(null));
  }

  /// One request's place. Confined to the request's thread.
  public final class Slot implements AutoCloseable {
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private volatile boolean disconnected;
    private @Nullable Limit limit;
    private @Nullable String tenant;
    private long waitedNanos;

    /// Counts the request against the limit, or throws if the limit has been reached.
    void acquire(@Nullable String tenant) {
      requests.acquire(tenant);
      this.tenant = tenant;
      limit = requests;
    }

    /// Waits until `signal` completes in any way. Returns false if `timeout` passes first, the
    /// client disconnects or the node stops. Call it only after reading the request's body.
    ///
    /// @throws ProblemException if this node can't take another long poll
    boolean await(CompletableFuture<?> signal, Duration timeout) {
      if (!timeout.isPositive()) {
        return false;
      }
      if (!polls.equals(limit)) {
        becomeLongPoll();
      }
      long start = System.nanoTime();
      try {
        CompletableFuture.anyOf(ended, signal).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        // A failure is a signal too.
      } catch (TimeoutException e) {
        return false;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      } finally {
        waitedNanos += System.nanoTime() - start;
      }
      return !ended.isDone();
    }

    private void becomeLongPoll() {
      polls.acquire(tenant);
      close();
      limit = polls;
      // The slot is added before `stopping` is read, so that `stop` can't miss it.
      waiting.add(this);
      if (stopping) {
        throw unavailable("this node is stopping");
      }
      ClientConnection.onDisconnect(() -> {
        disconnected = true;
        ended.complete(null);
      });
    }

    /// Returns whether the client is known to have disconnected since it began to wait.
    public boolean isDisconnected() {
      return disconnected;
    }

    long waitedNanos() {
      return waitedNanos;
    }

    @Override
    public void close() {
      if (polls.equals(limit)) {
        waiting.remove(this);
      }
      if (limit != null) {
        limit.release(tenant);
        limit = null;
      }
    }
  }
}
