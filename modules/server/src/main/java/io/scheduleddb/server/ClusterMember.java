package io.scheduleddb.server;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.delivery.HttpCourier;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.secret.SecretKeyWatch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// What works in a node from the moment it knows its cluster: log, scheduler and deliveries. Stops
/// them in the order in which that loses no time and no record.
final class ClusterMember implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  /// How long a leader that stops waits for its calls under way before it hands the leadership on:
  /// long enough for receivers that answer, short enough that what falls due isn't late.
  private static final Duration BEFORE_HANDOVER = Duration.ofSeconds(2);

  /// How long the handing over itself may take.
  private static final Duration HANDOVER = Duration.ofSeconds(3);

  /// How long a stop waits, after the last call has ended, for its record in the log.
  private static final Duration RECORDING = Duration.ofSeconds(5);

  private final RatisReplicator replicator;
  private final HttpCourier courier;
  private final Scheduler.Running scheduler;
  private final DispatchLoop loop;
  private final SecretKeyWatch secretKeys;

  ClusterMember(
      RatisReplicator replicator,
      HttpCourier courier,
      Scheduler.Running scheduler,
      DispatchLoop loop,
      SecretKeyWatch secretKeys) {
    this.replicator = replicator;
    this.courier = courier;
    this.scheduler = scheduler;
    this.loop = loop;
    this.secretKeys = secretKeys;
    LoggingSetup.stoppedMembers(replicator::mentionsStoppedMember);
  }

  /// What is wrong with the log of this node; null when nothing is.
  @Nullable String trouble() {
    return replicator.view().trouble();
  }

  /// How many jobs there are.
  long jobs() {
    return scheduler.services().jobs().counts().values().stream().mapToLong(Long::longValue).sum();
  }

  /// Starts no further delivery and gives the leadership to another node, if there is one; lets the
  /// deliveries under way end within `patience`, and records them, or, when another node leads by
  /// then, leaves it to that node to repeat them.
  void retire(Duration patience) {
    CompletableFuture<Void> stopped = scheduler.stop();
    if (replicator.view().leads() && hasSuccessor()) {
      await(stopped, patience.compareTo(BEFORE_HANDOVER) < 0 ? patience : BEFORE_HANDOVER);
      await(scheduler.giveBack(), RECORDING);
      handOver();
    }
    courier.drain(patience);
    if (!await(stopped, RECORDING)) {
      LOG.warning("not every delivery could be recorded; some will be repeated");
    }
  }

  private boolean hasSuccessor() {
    ClusterView view = replicator.view();
    return view.voters() > 1;
  }

  private void handOver() {
    try {
      replicator.membership().transfer(null, HANDOVER);
    } catch (ProblemException e) {
      LOG.log(Level.WARNING, "the leadership was not handed over: {0}", e.problem().detail());
    }
  }

  private static boolean await(CompletableFuture<Void> done, Duration patience) {
    try {
      done.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// To be called after [#retire], when nothing asks any more.
  @Override
  public void close() {
    secretKeys.close();
    loop.close();
    courier.close();
    replicator.close();
  }
}
