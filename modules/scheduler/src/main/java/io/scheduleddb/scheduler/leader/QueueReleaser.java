package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.statemachine.QueuePromoter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Asks the log to release the waiting occurrences of queues that have capacity: one at a time
/// under a rate limit, and as fast as their calls can start after a queue's limits change.
public final class QueueReleaser {
  /// Releasing stops when this many entries are waiting for their calls to start. The limit applies
  /// both to all due entries and to the entries released from one queue. Releasing more would gain
  /// nothing, and the released entries would lose their queue order.
  public static final int MAX_WAITING = 2 * QueuePromoter.MAX_RELEASED;

  private static final Duration RECHECK_DELAY = Duration.ofMillis(50);

  /// The longest time for which a receiver can throttle a queue with `Retry-After`.
  private static final Duration LONGEST_HOLD = Duration.ofHours(1);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Map<String, Instant> next = new HashMap<>();

  public QueueReleaser(JobStore.Reader reader, CommandSender commandSender) {
    this.reader = reader;
    this.commandSender = commandSender;
  }

  /// Schedules a check of every queue with waiting occurrences, because only earlier leaders were
  /// notified of them.
  public void begin(Instant now) {
    next.clear();
    reader.queues().waiting().forEach(queue -> next.put(queue, now));
  }

  public void waiting(String queue, Instant at) {
    next.merge(queue, at, (one, other) -> one.isBefore(other) ? one : other);
  }

  /// Throttles the job's whole queue if the receiver responded with `Retry-After`, because the
  /// receiver would reject the queue's other calls, too.
  public void ended(JobSpec spec, Attempt.Result result) {
    String queue = spec.placement().isNamed() ? spec.placement().queue() : null;
    Duration requestedDelay = result.retryAfter();
    boolean isThrottled =
        result.httpStatus() == TOO_MANY_REQUESTS || result.httpStatus() == UNAVAILABLE;
    if (queue != null && requestedDelay != null && requestedDelay.isPositive() && isThrottled) {
      Duration hold = requestedDelay.compareTo(LONGEST_HOLD) < 0 ? requestedDelay : LONGEST_HOLD;
      // The log rejects this command until all nodes support it. Until then, `Retry-After` delays
      // only this attempt's retry.
      commandSender.sendOnce(new QueueCommand.HoldQueue(queue, result.endedAt().plus(hold)));
    }
  }

  /// Releases occurrences from the queues that are ready. Entries that wait for a host count only
  /// against their own queue, so a host that hangs delays no other queue.
  ///
  /// @param crowded whether [#MAX_WAITING] due entries are still waiting to be evaluated
  /// @param inFlight the number of calls in flight, which don't count as waiting
  /// @return when to call again, or null if no queue is waiting
  public @Nullable Instant step(Instant now, BooleanSupplier crowded, int inFlight) {
    Instant wake = null;
    for (Iterator<Map.Entry<String, Instant>> it = next.entrySet().iterator(); it.hasNext(); ) {
      Map.Entry<String, Instant> waiting = it.next();
      Instant at = waiting.getValue();
      String queue = waiting.getKey();
      if (!at.isAfter(now)
          && !crowded.getAsBoolean()
          && !reader.queues().hasAdmitted(queue, MAX_WAITING + inFlight)) {
        commandSender.send(new QueueCommand.Proceed(queue));
        it.remove();
      } else {
        at = at.isAfter(now) ? at : now.plus(RECHECK_DELAY);
        wake = wake == null || at.isBefore(wake) ? at : wake;
      }
    }
    return wake;
  }
}
