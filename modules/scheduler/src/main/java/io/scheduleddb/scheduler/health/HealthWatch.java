package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.leader.LeaderTask;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Runs a [HealthCheck] once a minute. It logs only changes, and never resends a command, because
/// the next check repeats a lost finding.
public final class HealthWatch implements LeaderTask {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /// How long work may catch up after an outage or a delivery pause.
  private static final Duration CATCH_UP = Duration.ofMinutes(5);

  /// A leader logs something every minute, so a longer silence is an outage.
  private static final Duration MAX_SILENCE = Duration.ofMinutes(3);

  /// These keep a large check to a small share of the dispatcher's time.
  private static final Duration PAGE_INTERVAL = Duration.ofMillis(20);

  private static final Duration REST_PER_JOB = Duration.ofMillis(1);

  private static final int MAX_SLOW_CHECKS = 8;

  /// How often a test clock repeats a check that keeps finding something.
  private static final int MAX_CHECKS_PER_INSTANT = 8;

  private final LeaderContext context;
  private final WorkerPresence presence;
  private final Sightings sightings = new Sightings();
  private final Map<String, Instant> restingQueues = new HashMap<>();
  private @Nullable HealthCheck check;

  /// The checks that count a large backlog. They continue one at a time between the others, so that
  /// they delay no other queue's report.
  private final Deque<HealthCheck> slowChecks = new ArrayDeque<>();

  private Instant nextSlowPageAt = Instant.MIN;
  private Instant nextAt = Instant.MIN;
  private Instant caughtUpAt = Instant.MIN;

  /// When deliveries were last known to be possible.
  private Instant activeAt = Instant.MIN;

  /// The next page waits for this reply, so that findings never fill the log ahead of other writes.
  private CompletableFuture<?> lastCommand = CompletableFuture.completedFuture(null);

  private int checksAtThisInstant;

  public HealthWatch(LeaderContext context, WorkerPolls polls) {
    this.context = context;
    this.presence = new WorkerPresence(polls, context.reader());
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    abandonChecks();
    lastCommand = CompletableFuture.completedFuture(null);
    nextAt = now.plus(INTERVAL);
    activeAt = epoch.since().equals(Instant.MAX) ? Instant.MIN : epoch.since();
    if (context.reader().counts().values().stream().allMatch(count -> count == 0)) {
      activeAt = now; // A new cluster has nothing to catch up on.
    }
  }

  @Override
  public void begin(Instant now) {
    if (context.reader().deliveryState() instanceof DeliveryState.Active(Instant resumedAt)
        && resumedAt != null) {
      caughtUpAt = OpenExecution.latest(caughtUpAt, resumedAt.plus(CATCH_UP));
      abandonChecks();
    }
  }

  @Override
  public @Nullable Instant step(Instant now) {
    if (now.isAfter(activeAt.plus(MAX_SILENCE)) || now.plus(MAX_SILENCE).isBefore(activeAt)) {
      caughtUpAt = now.plus(CATCH_UP);
      abandonChecks();
      nextAt = now;
    }
    activeAt = now;
    if (!now.isBefore(nextAt)) {
      proceed(check == null ? newCheck(now, now) : check, now);
    }
    if (check == null && !slowChecks.isEmpty()) {
      if (!now.isBefore(nextSlowPageAt)) {
        readPage(slowChecks.element(), now);
        slowChecks.removeIf(HealthCheck::isDone);
        nextSlowPageAt = now.plus(PAGE_INTERVAL);
      }
      return nextSlowPageAt;
    }
    // Between checks, the dispatcher's idle steps are frequent enough.
    return check == null ? null : nextAt;
  }

  private void abandonChecks() {
    if (check != null || !slowChecks.isEmpty()) {
      restingQueues.clear();
    }
    check = null;
    slowChecks.clear();
    nextSlowPageAt = Instant.MIN;
  }

  private void readPage(HealthCheck current, Instant now) {
    if (lastCommand.isDone()) {
      current
          .proceed(now)
          .forEach(command -> lastCommand = context.commandSender().submit(command));
    }
  }

  private void proceed(HealthCheck current, Instant now) {
    readPage(current, now);
    if (!current.isDone() && current.hasLargeBacklog() && slowChecks.size() < MAX_SLOW_CHECKS) {
      slowChecks.add(current);
      check = newCheck(now, now);
    } else {
      check = current.isDone() ? null : current;
    }
    nextAt =
        check != null
            ? now.plus(PAGE_INTERVAL)
            : OpenExecution.latest(
                now.plus(INTERVAL), now.plus(REST_PER_JOB.multipliedBy(current.examined())));
  }

  private HealthCheck newCheck(Instant now, Instant horizon) {
    HealthCheck created =
        new HealthCheck(
            context,
            progress -> new IdleRules(progress, presence, sightings),
            restingQueues,
            now,
            horizon);
    if (now.isBefore(caughtUpAt)) {
      created.skipExecutions(caughtUpAt);
    } else {
      sightings.beginCheck();
    }
    return created;
  }

  /// Runs a whole check, so that the clock stops only where one could find something.
  @Override
  public Instant allowJump(Instant now, Instant target) {
    Instant stop = target;
    if (!target.isBefore(nextAt)
        && context.reader().deliveryState() instanceof DeliveryState.Active) {
      nextAt = check == null ? nextAt : now.plus(INTERVAL);
      abandonChecks();
      HealthCheck whole = newCheck(now, target);
      List<IncidentCommand> commands = new ArrayList<>();
      while (!whole.isDone()) {
        commands.addAll(whole.proceed(now));
      }
      if (!commands.isEmpty() && checksAtThisInstant++ < MAX_CHECKS_PER_INSTANT) {
        commands.forEach(context.commandSender()::sendOnce);
        return now;
      }
      stop = Collections.min(List.of(target, OpenExecution.latest(nextAt, whole.nextDeadline())));
    }
    checksAtThisInstant = 0;
    activeAt = stop;
    return stop;
  }

  @Override
  public boolean isPeriodic() {
    return true;
  }
}
