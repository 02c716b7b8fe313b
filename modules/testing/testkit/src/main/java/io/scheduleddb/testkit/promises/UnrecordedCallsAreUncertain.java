package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/// If a call has reached its receiver and its result isn't in the log, the next leader's grant
/// marks its entry as uncertain. Otherwise the execution could be reported as cancelled, skipped or
/// missed although it ran. Other promises detect that too, but only if such an event coincides with
/// the failover.
final class UnrecordedCallsAreUncertain extends Promise {
  private final Map<Attempt, SlotEntry> started = new HashMap<>();
  private final List<Arrival> arrivals = new ArrayList<>();

  private final Map<Long, NavigableSet<Long>> grantIndexes = new HashMap<>();

  private record Attempt(JobHistory history, Instant due, int number, long epoch) {
    Attempt(SeenCall call, JobHistory history) {
      this(history, call.due(), call.attempt(), call.epoch());
    }
  }

  private record Arrival(SeenCall call, SlotEntry entry) {}

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    // A follower that makes a call for the leader may not have stored its entry yet.
    if (history.isStored() && node.id().equals(call.node())) {
      for (SlotEntry entry : node.reader().entries(history.created().number())) {
        if (entry.due().equals(call.due()) && entry.attempt() == call.attempt()) {
          started.put(new Attempt(call, history), entry);
        }
      }
    }
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    SlotEntry entry = started.remove(new Attempt(call, history));
    if (entry != null) {
      arrivals.add(new Arrival(call, entry));
    }
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (var command : entry.commands()) {
      if (command instanceof SlotCommand.GrantSlot granted) {
        for (Grant grant : node.reader().grants()) {
          if (grant.slot() == granted.slot()) {
            grantIndexes.computeIfAbsent(grant.slot(), _ -> new TreeSet<>()).add(grant.fence());
            checkArrivals(node.reader(), grant);
          }
        }
      }
    }
  }

  /// The new holder repeats such a call, so a late result from the earlier one must not count.
  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && logged.reply() instanceof Reply.Done) {
      Long regranted =
          grantIndexes
              .getOrDefault(record.entry().slot(), Collections.emptyNavigableSet())
              .lower(logged.position().index());
      check(
          regranted == null || regranted <= record.attempt().fence(),
          "a call under an earlier grant was recorded",
          record);
    }
  }

  private void checkArrivals(JobStore.Reader reader, Grant grant) {
    for (Arrival arrival : arrivals) {
      SlotEntry entry = arrival.entry;
      if (entry.slot() == grant.slot() && arrival.call.epoch() < grant.epoch()) {
        check(
            grant.leavesUncertain(entry) || !reader.entries(entry.job()).contains(entry),
            "a grant doesn't mark the entry of an earlier leader's call as uncertain",
            arrival,
            grant);
      }
    }
  }
}
