package io.scheduleddb.web.http;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.namespace.CarrierTurns;
import io.scheduleddb.api.namespace.TenantShares;
import io.scheduleddb.web.connection.ClientConnection;
import io.scheduleddb.web.connection.ConnectionMemory;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Limits the client requests in flight. Thread-safe.
///
/// A long poll trades its slot for one under a separate limit when it starts to wait, so idle
/// pollers never keep other requests out. That limit depends on the heap, in which each waiting
/// request keeps its connection's buffers and its stack. Each tenant gets only a share of either
/// limit. Callers that wait for results get only a part of the limit for long polls, because they
/// would otherwise keep out the workers that they wait for.
public final class RequestSlots {
  /// The tenant of the requests that neither need nor have an API key, whichever namespace their
  /// path names. Anyone can send them, so they must use neither the whole node nor a team's share.
  static final String WITHOUT_KEY = "routes that need no API key";

  /// The part of [ConnectionMemory#connectionKib] that is for the request's own headers and values.
  private static final int INCLUDED_KIB = 3;

  private final Limit requests;
  private final Limit polls;
  private final Limit results;
  private final CarrierTurns turns = new CarrierTurns();
  private final Set<Slot> waiting = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  /// @param maxRequests the most requests in flight, without long polls
  /// @param heapBytes the maximum heap, two thirds of which long polls may take
  /// @param tls whether connections use TLS
  public RequestSlots(int maxRequests, long heapBytes, boolean tls) {
    int kib = ConnectionMemory.connectionKib(tls);
    int maxPolls = (int) Math.min(2L * maxRequests, heapBytes / 1024 * 2 / 3 / kib);
    int share = Math.min(maxRequests, maxPolls * 7 / 8);
    requests = new Limit("requests", 1, maxRequests, maxRequests / 2, null);
    polls = new Limit("long polls", kib, maxPolls, share, null);
    results = new Limit("waits for results", kib, forResults(maxPolls), forResults(share), polls);
  }

  private static int forResults(int polls) {
    return Math.max(1, polls * 7 / 8);
  }

  /// @param cost the permits that an ordinary request takes
  /// @param outer a limit that the requests also count against, or null
  private record Limit(
      String name, int cost, Semaphore all, TenantShares tenants, @Nullable Limit outer) {
    Limit(String name, int cost, int total, int share, @Nullable Limit outer) {
      this(
          name,
          cost,
          new Semaphore(total * cost),
          new TenantShares(Math.max(1, share) * cost),
          outer);
    }

    void acquire(@Nullable String tenant, int permits) {
      acquireOwn(tenant, permits);
      if (outer != null) {
        try {
          outer.acquire(tenant, permits);
        } catch (ProblemException refusal) {
          freeOwn(tenant, permits);
          throw refusal;
        }
      }
    }

    private void acquireOwn(@Nullable String tenant, int permits) {
      if (tenant != null && !tenants.tryAcquire(tenant, permits, Duration.ZERO)) {
        throw unavailable(
            "too many %s for %s are in flight; the limit is %d"
                .formatted(
                    name,
                    tenant.equals(WITHOUT_KEY) ? tenant : "this namespace",
                    tenants.share() / cost));
      }
      if (!all.tryAcquire(permits)) {
        freeShare(tenant, permits);
        throw unavailable("too many " + name + " are in flight");
      }
    }

    void free(@Nullable String tenant, int permits) {
      if (outer != null) {
        outer.free(tenant, permits);
      }
      freeOwn(tenant, permits);
    }

    private void freeOwn(@Nullable String tenant, int permits) {
      all.release(permits);
      freeShare(tenant, permits);
    }

    private void freeShare(@Nullable String tenant, int permits) {
      if (tenant != null) {
        tenants.free(tenant, permits);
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
    endLongPolls();
  }

  /// Ends the long polls that are waiting now.
  public void endLongPolls() {
    waiting.forEach(slot -> slot.ended.complete(null));
  }

  /// Fails the long polls that are waiting now, so that their clients move to another node.
  public void refuseLongPolls(String reason) {
    waiting.forEach(slot -> slot.ended.complete(reason));
  }

  /// One request's place. Confined to the request's thread.
  public final class Slot implements AutoCloseable {
    /// Ends a long poll early, with the reason if it is refused.
    private final CompletableFuture<@Nullable String> ended = new CompletableFuture<>();

    private @Nullable Limit limit;
    private @Nullable String tenant;
    private int permits;
    private boolean isOfClient;
    private boolean rejectedLongPoll;
    private long waitedNanos;

    /// Counts the request against the limit, or throws if the limit has been reached.
    void acquire(@Nullable String tenant) {
      requests.acquire(tenant, 1);
      permits = 1;
      this.tenant = tenant;
      limit = requests;
      isOfClient = true;
    }

    /// Runs a part of the request, in which a client's request takes turns with other tenants.
    <T extends @Nullable Object> T inTurn(Supplier<T> part) {
      return isOfClient ? turns.run(Objects.requireNonNullElse(tenant, ""), part) : part.get();
    }

    /// Waits until `signal` completes in any way. Returns false if `timeout` passes first, the
    /// client disconnects or the node stops. Call it only after reading the request's body.
    ///
    /// @param keptBytes the heap that the request's headers and values take
    /// @param isWorker whether the request waits for work instead of a result
    /// @throws ProblemException if this node can't take another long poll, or has lost its leader
    boolean await(CompletableFuture<?> signal, Duration timeout, long keptBytes, boolean isWorker) {
      if (!timeout.isPositive()) {
        return false;
      }
      if (!isLongPoll()) {
        becomeLongPoll(
            isWorker ? polls : results,
            polls.cost + (int) Math.max(0, keptBytes / 1024 - INCLUDED_KIB));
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
      String refusal = ended.getNow(null);
      if (refusal != null) {
        throw unavailable(refusal);
      }
      return !ended.isDone();
    }

    private boolean isLongPoll() {
      return polls.equals(limit) || results.equals(limit);
    }

    private void becomeLongPoll(Limit kind, int cost) {
      rejectedLongPoll = true;
      kind.acquire(tenant, cost);
      rejectedLongPoll = false;
      close();
      permits = cost;
      limit = kind;
      // The slot is added before `stopping` is read, so that `stop` can't miss it.
      waiting.add(this);
      if (stopping) {
        throw unavailable("this node is stopping");
      }
      ClientConnection.keeps((cost - polls.cost) * 1024L);
      ClientConnection.onDisconnect(() -> ended.complete(null));
    }

    /// Returns whether there was no room for this long poll. Its connection must then be closed,
    /// because an idle connection takes most of that room too.
    boolean isRejectedLongPoll() {
      return rejectedLongPoll;
    }

    long waitedNanos() {
      return waitedNanos;
    }

    @Override
    public void close() {
      if (isLongPoll()) {
        waiting.remove(this);
      }
      if (limit != null) {
        limit.free(tenant, permits);
        limit = null;
      }
    }
  }
}
