package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.log.DependencyCommand;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Asks the log to pass on the outcomes that have more dependents than one command may unblock. It
/// sends one command at a time, so the commands and calls of other jobs get in between.
public final class DependentUnblocker implements LeaderTask {
  private static final Duration RECHECK_DELAY = Duration.ofMillis(10);

  private final DependencyStore.Reader store;
  private final CommandSender commandSender;
  private final Predicate<Instant> crowded;
  private boolean mayHaveSignals;
  private boolean isSent;

  /// @param crowded as in [QueueAdmitter]
  public DependentUnblocker(LeaderContext context, Predicate<Instant> crowded) {
    this.store = context.reader().dependencies();
    this.commandSender = context.commandSender();
    this.crowded = crowded;
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    mayHaveSignals = true;
    isSent = false;
  }

  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    return step(now);
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.SignalsPassed) {
      isSent = false;
      mayHaveSignals = true;
    } else if (message instanceof Inbox.Message.SignalsWait) {
      mayHaveSignals = true;
    }
  }

  /// A parent that is cancelled during a pause must not keep open children.
  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (isSent || !mayHaveSignals) {
      return null;
    }
    if (store.firstSignal() == null) {
      mayHaveSignals = false;
      return null;
    }
    if (crowded.test(now)) {
      return now.plus(RECHECK_DELAY);
    }
    isSent = true;
    commandSender.send(new DependencyCommand.UnblockDependents());
    return null;
  }
}
