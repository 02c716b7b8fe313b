package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.search.DeferredSearches;

/// The leader's background tasks, in addition to granting slots and starting calls.
public record LeaderTasks(
    CalendarRescheduler rescheduler,
    QueueReleaser queues,
    PauseTimer pauseEnds,
    NoticeSender notices,
    DeliveryPauseWatch deliveryPause) {
  public static LeaderTasks of(
      SchedulerOptions options,
      JobStore.Reader reader,
      DueTimes dueTimes,
      DeferredSearches searches,
      CommandSender commandSender,
      Capacity capacity) {
    return new LeaderTasks(
        new CalendarRescheduler(reader, dueTimes, searches, commandSender),
        new QueueReleaser(reader, commandSender),
        new PauseTimer(reader, commandSender),
        new NoticeSender(reader, commandSender, options, capacity),
        new DeliveryPauseWatch(reader));
  }
}
