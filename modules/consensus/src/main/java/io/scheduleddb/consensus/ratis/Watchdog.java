package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.replication.FatalErrors;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.LifeCycle;

/// Checks every second, on the thread `consensus-watchdog`, that Ratis still works. Ratis can fail
/// in three ways without notifying this node: it closes itself after some exceptions, it tries to
/// exit the process after others, and it can deadlock. Ratis also closes itself when this node is
/// removed, which is detected here too.
public final class Watchdog implements AutoCloseable {
  private static final int PERIOD_MILLIS = 1_000;

  /// The interval between attempts to acquire Ratis' lock.
  private static final int PROBE_MILLIS = 5_000;

  /// After Ratis has closed, the number of checks to wait for it to report the reason.
  private static final int MAX_CHECKS_CLOSED = 3;

  /// The number of consecutive checks (about a minute) for which Ratis' lock may be unavailable.
  /// The watchdog counts checks instead of measuring time, because the whole process may have been
  /// paused.
  private static final int MAX_CHECKS_LOCKED = 60;

  private final RaftServer.Division division;
  private final FatalErrors failure;
  private final RemovalSignal removal;
  private final Runnable otherChecks;
  private final AtomicLong lockAcquisitions = new AtomicLong();
  private final CountDownLatch closed = new CountDownLatch(1);
  private long lastLockAcquisitions;
  private int checksLocked;
  private int checksClosed;

  /// @param otherChecks additional checks to run at the same interval
  public Watchdog(
      RaftServer.Division division,
      FatalErrors failure,
      RemovalSignal removal,
      Runnable otherChecks) {
    this.division = division;
    this.failure = failure;
    this.removal = removal;
    this.otherChecks = otherChecks;
    Thread.ofPlatform().name("consensus-watchdog").daemon().start(this::run);
    Thread.ofPlatform().name("consensus-lock-probe").daemon().start(this::probe);
  }

  private void run() {
    try {
      while (!closed.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
        check();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      failure.fail("cannot check the state of Ratis", e);
    }
  }

  private void check() {
    LifeCycle.State state = division.getInfo().getLifeCycleState();
    if (state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION) {
      ended(state);
      return;
    }
    if (ExitUtils.isTerminated()) {
      failure.fail("Ratis tried to exit the process", ExitUtils.getFirstExitException());
    }
    checksLocked = lockAcquisitions.get() == lastLockAcquisitions ? checksLocked + 1 : 0;
    lastLockAcquisitions = lockAcquisitions.get();
    if (checksLocked >= MAX_CHECKS_LOCKED) {
      failure.fail(
          "Ratis is deadlocked", new IllegalStateException("its lock was held for a minute"));
    }
    otherChecks.run();
  }

  /// Handles a closed group. The reason may be reported slightly after the state changes.
  private void ended(LifeCycle.State state) {
    if (removal.isReportedByRatis() || !(votes() || listens())) {
      removal.happened();
    } else if (++checksClosed >= MAX_CHECKS_CLOSED) {
      failure.fail("Ratis has stopped", new IllegalStateException("state " + state));
    }
  }

  private boolean votes() {
    RaftConfiguration now = division.getRaftConf();
    return now.getPeer(division.getId(), RaftPeerRole.FOLLOWER) != null;
  }

  private boolean listens() {
    return division.getRaftConf().getPeer(division.getId(), RaftPeerRole.LISTENER) != null;
  }

  /// Periodically acquires the lock of the Ratis group, which guards all its important operations.
  private void probe() {
    try {
      while (!closed.await(PROBE_MILLIS, TimeUnit.MILLISECONDS)) {
        synchronized (division) {
          lockAcquisitions.incrementAndGet();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
