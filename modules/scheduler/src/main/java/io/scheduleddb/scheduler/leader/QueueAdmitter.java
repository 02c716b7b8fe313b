package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.queue.QueuePromoter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Asks the log to admit the waiting executions of queues that have capacity: one at a time under a
/// rate limit, and as fast as their calls can start after a queue's limits change.
public final class QueueAdmitter implements LeaderTask {
  /// Admitting stops when this many entries are waiting for their calls to start. The limit applies
  /// both to all due entries and to the entries admitted from one queue. Admitting more would gain
  /// nothing, and the admitted entries would lose their queue order.
  public static final int MAX_WAITING = 2 * QueuePromoter.MAX_ADMITTED;

  private static final Duration RECHECK_DELAY = Duration.ofMillis(50);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final Predicate<Instant> crowded;
  private final IntSupplier inFlight;
  private final Map<String, Instant> next = new HashMap<>();

  /// @param crowded whether [#MAX_WAITING] due entries are still waiting to be evaluated
  /// @param inFlight the number of calls in flight, which don't count as waiting
  public QueueAdmitter(LeaderContext context, Predicate<Instant> crowded, IntSupplier inFlight) {
    this.crowded = crowded;
    this.inFlight = inFlight;
    this.reader = context.reader();
    this.commandSender = context.commandSender();
  }

  /// Schedules a check of every queue with waiting executions, because only earlier leaders were
  /// notified of them.
  @Override
  public void begin(Instant now) {
    next.clear();
    reader.queues().waiting().forEach(queue -> next.put(queue, now));
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.Waiting(String queue, Instant at)) {
      next.merge(queue, at, (one, other) -> one.isBefore(other) ? one : other);
    }
  }

  /// Admits executions from the queues that are ready. Entries that wait for a host count only
  /// against their own queue, so a host that hangs delays no other queue.
  @Override
  public @Nullable Instant step(Instant now) {
    Instant wake = null;
    for (Iterator<Map.Entry<String, Instant>> it = next.entrySet().iterator(); it.hasNext(); ) {
      Map.Entry<String, Instant> waiting = it.next();
      Instant at = waiting.getValue();
      String queue = waiting.getKey();
      if (!at.isAfter(now)
          && !crowded.test(now)
          && !reader.queues().hasAdmitted(queue, MAX_WAITING + inFlight.getAsInt())) {
        commandSender.send(new QueueCommand.Proceed(queue));
        it.remove();
      } else {
        at = at.isAfter(now) ? at : now.plus(RECHECK_DELAY);
        wake = wake == null || at.isBefore(wake) ? at : wake;
      }
    }
    return wake;
  }

  /// Leaves out the queues with waiting calls. They couldn't start yet, and once admitted, the next
  /// grant would make them uncertain. [#begin] finds those queues again.
  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    next.entrySet().removeIf(each -> !each.getValue().isAfter(now) && hasCalls(each.getKey()));
    return step(now);
  }

  private boolean hasCalls(String queue) {
    return Stage.WAITING.stream()
        .map(stage -> reader.queues().first(queue, stage))
        .anyMatch(ticket -> ticket != null && ticket.work() == null);
  }
}
