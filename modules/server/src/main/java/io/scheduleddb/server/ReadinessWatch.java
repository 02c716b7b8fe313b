package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Logs one line whenever this node becomes ready or unready, with the reason, and whenever it
/// starts or stops refusing jobs for lack of capacity. Polls every two seconds on the thread
/// `state-watch`, so it can miss a state that lasts less than that.
final class ReadinessWatch implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");
  private static final int PERIOD_MILLIS = 2_000;

  private final Supplier<Readiness> readiness;
  private final Supplier<@Nullable String> shortage;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("state-watch").daemon().unstarted(this::run);
  private @Nullable Readiness lastLogged;
  private boolean full;

  /// @param failing the failing checks of `/health/ready`; empty if the node is ready
  /// @param waitingFor what the node needs to become a member, or null if it is one
  /// @param trouble the problem that keeps the node from working, or null
  record Readiness(List<String> failing, @Nullable String waitingFor, @Nullable String trouble) {
    Readiness {
      failing = List.copyOf(failing);
    }

    boolean ready() {
      return failing.isEmpty();
    }
  }

  /// @param shortage supplies the reason why new jobs are refused, or null if they are accepted
  ReadinessWatch(Supplier<Readiness> readiness, Supplier<@Nullable String> shortage) {
    this.readiness = readiness;
    this.shortage = shortage;
  }

  void start() {
    thread.start();
  }

  private void run() {
    try {
      while (!closed.await(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
        look();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.log(Level.SEVERE, "readiness changes are no longer logged", e);
    }
  }

  /// Logs the changes since the last call.
  void look() {
    Readiness now = readiness.get();
    if (!now.equals(lastLogged)) {
      boolean again = lastLogged == null || !lastLogged.ready();
      lastLogged = now;
      if (!now.ready()) {
        Event.of("not-ready")
            .with("checks", String.join(",", now.failing))
            .with("waiting_for", now.waitingFor)
            .with("trouble", now.trouble)
            .info("this node is not ready");
      } else if (again) {
        Event.of("ready").info("this node is ready");
      }
    }
    logShortageChange(shortage.get());
  }

  /// Logs the start and the end of a shortage. A change in the shortage's description isn't logged,
  /// because the description includes the disk usage, which changes constantly.
  private void logShortageChange(@Nullable String why) {
    boolean now = why != null;
    if (now == full) {
      return;
    }
    full = now;
    if (now) {
      Event.of("full").with("limit", why).warn("refusing new jobs");
    } else {
      Event.of("room-again").info("accepting new jobs again");
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
