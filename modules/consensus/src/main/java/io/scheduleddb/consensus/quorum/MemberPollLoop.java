package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.replication.FatalErrors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Runs the [MemberPoll] and other periodic tasks twice a second on the thread `pulse`. When this
/// node wins an election, the tasks run immediately, because a new leader can't log commands or
/// start calls before its first poll.
public final class MemberPollLoop implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final List<Runnable> tasks;
  private final FatalErrors failure;
  private final BlockingQueue<Signal> signals = new LinkedBlockingQueue<>();

  private enum Signal {
    LEADS,
    CLOSE
  }

  /// @param tasks run in order; they must not block
  public MemberPollLoop(Leadership leadership, List<Runnable> tasks, FatalErrors failure) {
    this.tasks = List.copyOf(tasks);
    this.failure = failure;
    leadership.onWin(() -> signals.add(Signal.LEADS));
    Thread.ofPlatform().name("pulse").daemon().start(this::run);
  }

  private void run() {
    try {
      while (signals.poll(PERIOD.toMillis(), TimeUnit.MILLISECONDS) != Signal.CLOSE) {
        tasks.forEach(Runnable::run);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      failure.fail("the member poll failed, so this node cannot make calls", e);
    }
  }

  @Override
  public void close() {
    signals.add(Signal.CLOSE);
  }
}
