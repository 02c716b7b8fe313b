package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Has the nodes of a cluster make calls together: the leader decides of each when it starts, and
/// records what came of it; who makes it is open.
public final class CallSharing {
  /// Of all places for calls, the part that a leader uses before others help it.
  private static final int FEW = 64;

  private final CallExchange exchange;
  private final String node;
  private final CallPool pool;
  private final SharedCourier courier;
  private final DelegatedCallRunner helping;
  private boolean leads;

  /// @param own makes the calls of this node
  /// @param cipher seals what is secret on its way to another node
  public CallSharing(
      SchedulerOptions options,
      CallExchange exchange,
      Courier own,
      SecretCipher cipher,
      InstantSource clock,
      RandomGenerator random) {
    this.exchange = exchange;
    this.node = options.node();
    pool = new CallPool(exchange, cipher, clock);
    courier = new SharedCourier(own, pool, options.maxInFlight() / FEW);
    long process = random.nextLong(1, Long.MAX_VALUE);
    helping =
        new DelegatedCallRunner(
            exchange,
            own,
            cipher,
            clock,
            new DelegatedCallRunner.Self(node, process, options.maxInFlight()));
  }

  /// Has each call made by this node or by another one. Any thread.
  public Courier courier() {
    return courier;
  }

  /// Who may make calls while this node leads: itself first.
  public List<String> owners() {
    List<String> owners = new ArrayList<>();
    owners.add(node);
    owners.addAll(exchange.others());
    return owners;
  }

  /// For how long other nodes may still start calls that this one gave them when it led last.
  public Duration stillStarting() {
    return Duration.ofNanos(pool.stillStarting());
  }

  public void lead(long epoch) {
    leads = true;
    pool.lead(epoch);
  }

  public void follow() {
    leads = false;
    pool.end();
  }

  /// This node starts no more calls, neither its own nor those of others, and has none started.
  public void stop() {
    pool.stop();
    helping.stop();
  }

  /// Whether another node may still start a call that it was given before.
  public boolean isStarting() {
    return pool.isStarting();
  }

  /// Whether this node has told the leader what came of all that it was to do for it.
  public boolean isDone() {
    return helping.isDone();
  }

  /// How many calls this node makes for the leader.
  public int forLeader() {
    return helping.calls();
  }

  /// Does what can be done now; returns when to call again at the latest.
  public Instant step(Instant now) {
    long quiet;
    if (leads) {
      pool.step().forEach(courier::takeBack);
      quiet = pool.quiet();
    } else {
      helping.step();
      quiet = helping.quiet();
    }
    return quiet == Long.MAX_VALUE ? Instant.MAX : now.plusNanos(quiet);
  }

  /// Answers another node that makes calls for this one. Any thread.
  public CompletableFuture<byte[]> answer(byte[] message) {
    try {
      return pool.answer(CallMessages.readAsk(message));
    } catch (UnreadableMessageException e) {
      return CompletableFuture.failedFuture(
          new ProblemException(Problem.Kind.INVALID_REQUEST, "not understood: " + e.getMessage()));
    }
  }
}
