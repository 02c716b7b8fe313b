package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Distributes calls across the nodes of a cluster. The leader decides when each call starts and
/// records its result, but any node can make it.
public final class CallDelegation {
  /// The leader starts delegating when the number of calls in flight reaches `maxInFlight` divided
  /// by this value.
  private static final int LOCAL_SHARE_DIVISOR = 64;

  private final CallExchange exchange;
  private final String node;
  private final CallPool pool;
  private final DelegatingCallSender callSender;
  private final DelegatedCallRunner runner;
  private boolean leads;

  /// @param own makes this node's calls
  /// @param cipher encrypts secrets that are sent to another node
  public CallDelegation(
      SchedulerOptions options,
      CallExchange exchange,
      CallSender own,
      SecretCipher cipher,
      InstantSource clock,
      RandomGenerator random) {
    this.exchange = exchange;
    this.node = options.node();
    pool = new CallPool(exchange, cipher, clock);
    callSender = new DelegatingCallSender(own, pool, options.maxInFlight() / LOCAL_SHARE_DIVISOR);
    long process = random.nextLong(1, Long.MAX_VALUE);
    runner =
        new DelegatedCallRunner(
            exchange,
            own,
            cipher,
            clock,
            new DelegatedCallRunner.Self(node, process, options.maxInFlight()));
  }

  /// Returns the thread-safe call sender that makes each call on this node or on a delegate.
  public CallSender callSender() {
    return callSender;
  }

  /// Returns the nodes that may make calls while this node is the leader, starting with this node.
  public List<String> owners() {
    List<String> owners = new ArrayList<>();
    owners.add(node);
    owners.addAll(exchange.others());
    return owners;
  }

  /// Returns how long delegates may still start calls from this node's previous term as leader.
  public Duration stillStarting() {
    return Duration.ofNanos(pool.stillStarting());
  }

  public void lead(long epoch) {
    leads = true;
    pool.lead(epoch);
  }

  public void becomeFollower() {
    leads = false;
    pool.end();
  }

  /// Stops delegation in both directions: this node starts no more calls for the leader, and
  /// delegates start no more calls for this node.
  public void stop() {
    pool.stop();
    runner.stop();
  }

  /// Returns whether a delegate may still start a call that it already has.
  public boolean isStarting() {
    return pool.isStarting();
  }

  /// Returns whether this node has reported the results of all its delegated calls to the leader.
  public boolean isDone() {
    return runner.isDone();
  }

  /// Returns the number of calls that this node is making for the leader.
  public int forLeader() {
    return runner.calls();
  }

  /// Does the work that is ready, and returns the latest time to call again.
  public Instant step(Instant now) {
    long idleNanos;
    if (leads) {
      pool.step().forEach(callSender::runLocally);
      idleNanos = pool.idleNanos();
    } else {
      runner.step();
      idleNanos = runner.idleNanos();
    }
    return idleNanos == Long.MAX_VALUE ? Instant.MAX : now.plusNanos(idleNanos);
  }

  /// Handles a delegate's request. Thread-safe.
  public CompletableFuture<byte[]> respond(byte[] message) {
    try {
      return pool.respond(CallMessages.readAsk(message));
    } catch (UnreadableMessageException e) {
      return CompletableFuture.failedFuture(
          new ProblemException(
              Problem.Kind.INVALID_REQUEST, "malformed request: " + e.getMessage()));
    }
  }
}
