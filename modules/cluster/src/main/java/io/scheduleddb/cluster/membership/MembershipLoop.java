package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.FailStop;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/// The thread that manages this node's own membership and, on the leader, the membership of all
/// nodes. One thread handles both tasks, because a node never needs both at once and only one
/// thread may use [io.scheduleddb.api.cluster.Discovery].
public final class MembershipLoop implements AutoCloseable {
  /// How long `close` waits for a running step. A step that takes longer ends once the log and the
  /// peer link are closed.
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final ClusterJoiner joiner;
  private final MembershipController controller;
  private final Duration interval;
  private final InstantSource clock;
  private final FailStop failStop;
  private final Thread thread;
  private volatile boolean closed;

  public MembershipLoop(
      ClusterJoiner joiner,
      MembershipController controller,
      Duration interval,
      InstantSource clock,
      FailStop failStop) {
    this.joiner = joiner;
    this.controller = controller;
    this.interval = interval;
    this.clock = clock;
    this.failStop = failStop;
    this.thread = Thread.ofPlatform().name("membership").daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /// Wakes the thread when a request has been queued.
  void wake() {
    LockSupport.unpark(thread);
  }

  private void run() {
    try {
      while (!closed) {
        joiner.step(clock.instant());
        controller.step(clock.instant());
        if (!closed && !controller.hasRequests()) {
          LockSupport.parkNanos(this, interval.toNanos());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      if (!closed) {
        failStop.fail("the membership thread failed", e);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    wake();
    try {
      thread.join(CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
