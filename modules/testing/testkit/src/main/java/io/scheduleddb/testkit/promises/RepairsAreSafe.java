package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Emptying a queue stops no running attempt and ends no schedule, and a bulk redelivery doesn't
/// repeat the work of a one-time job. Assumes that only failures are redelivered, and only in bulk.
public final class RepairsAreSafe extends Promise {
  private record Key(JobId job, Instant due) {}

  private final Set<Key> emptied = new HashSet<>();

  /// The state after the previous entry: the open redeliveries, and the latest completed one of
  /// each job.
  private final Set<Key> open = new HashSet<>();

  private final Map<JobId, Instant> completed = new HashMap<>();

  /// Checks a call that is being made.
  public void called(CallSender.Delivery call) {
    check(
        !emptied.contains(new Key(call.job(), call.due())),
        "called after its queue was emptied",
        call);
  }

  /// Checks an entry that `store` has just applied.
  public void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    for (int i = 0; i < replies.size(); i++) {
      if (entry.commands().get(i).unwrapped() instanceof ManualRunCommand.CancelExecution cancel
          && replies.get(i) instanceof Reply.Done) {
        Job job = Objects.requireNonNull(store.job(cancel.id()));
        check(
            store.outcome(job.number(), cancel.due()) == Outcome.CANCELLED,
            "emptying stopped a running attempt",
            cancel);
        emptied.add(new Key(cancel.id(), cancel.due()));
      }
    }
    Set<Key> before = Set.copyOf(open);
    open.clear();
    for (Job job : store.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE)) {
      if (job.spec().schedule().recurring()) {
        check(
            !job.status().isFinal() && !store.entries(job.number()).isEmpty(),
            "a schedule has ended",
            job);
      } else {
        checkOneTime(job, before, store);
      }
    }
  }

  private void checkOneTime(Job job, Set<Key> before, JobStore.Reader store) {
    List<SlotEntry> redelivered =
        store.entries(job.number()).stream()
            .filter(each -> each.cause().origin() == SlotEntry.Origin.REDELIVERED)
            .toList();
    check(redelivered.size() <= 1, "a one-time job was redelivered twice at once", redelivered);
    for (SlotEntry entry : redelivered) {
      Key key = new Key(job.id(), entry.due());
      check(
          before.contains(key)
              || completed.getOrDefault(job.id(), Instant.MIN).isBefore(entry.due()),
          "redelivered although its job has completed since",
          entry);
      check(
          before.contains(key)
              || store.entries(job.number()).stream()
                  .noneMatch(each -> each.cause().origin() == SlotEntry.Origin.SCHEDULED),
          "redelivered although its job is scheduled",
          entry);
      open.add(key);
    }
    // Once a success is purged, a job that has failed again looks as if it had never completed.
    if (job.status() == JobStatus.FAILED || job.status() == JobStatus.TIMEOUT) {
      completed.remove(job.id());
    }
    store.executions(job.number(), null, 100).stream()
        .filter(each -> each.outcome() == Outcome.COMPLETED)
        .findFirst()
        .ifPresent(latest -> completed.put(job.id(), latest.due()));
  }
}
