package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/// Connects [ExecutionEvents] to the transitions that react to them, so that a transition doesn't
/// depend on those that follow from it.
final class EventProcessing {
  private static final List<BiConsumer<ExecutionEvents.Ended, ApplyContext>> SUBSCRIBERS =
      List.of(
          RedeliveryPacing::ended,
          DroppedTimeTransitions::ended,
          NotificationTransitions::ended,
          HealthTransitions::ended,
          DependencyTransitions::ended,
          StepTransitions::ended,
          FollowerOutcomes::ended);

  private EventProcessing() {}

  /// Returns the events of a new log entry.
  static ExecutionEvents beginEntry() {
    return new ExecutionEvents(SUBSCRIBERS, SignalTransitions.UNITS_PER_ENTRY);
  }

  /// Publishes the remaining events of a command, and frees queue capacity.
  static void finishCommand(ApplyContext context) {
    do {
      context.events().publish(context);
      SignalTransitions.passRaised(context);
      QueueTicketTransitions.removeEndedTickets(context);
    } while (!context.events().ended.isEmpty());
    DroppedTimeTransitions.finishCommand(context);
  }

  /// Wakes the pollers and the lease timer after the last command of a log entry.
  static void finishEntry(ApplyContext context) {
    context.queues().flush();
    ExecutionEvents events = context.events();
    context.effects().addAll(events.activeWorkers);
    if (!events.offered.isEmpty()) {
      WorkerTransitions.announce(events.offered, context);
    }
    if (!events.earliestDeadline().equals(Instant.MAX)) {
      context
          .effects()
          .add(new Inbox.Message.LeaseDeadline(events.earliestDeadline(), context.now()));
    }
  }
}
