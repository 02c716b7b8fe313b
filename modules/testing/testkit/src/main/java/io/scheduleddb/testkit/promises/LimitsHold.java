package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Under one leader, the calls in flight never exceed their queue's concurrency. The calls with one
/// concurrency key never exceed that key's highest limit so far, on any node. No call starts while
/// the node's store shows its queue as paused or throttled by a receiver.
///
/// The check ignores calls that started before the limit was set. It also ignores executions whose
/// job was moved or deleted while they were open.
final class LimitsHold extends Promise {
  private final Map<String, Setting> settings = new HashMap<>();
  private final Map<String, Set<Queue>> allSettings = new HashMap<>();
  private final Map<String, Instant> starts = new HashMap<>();
  private final Map<String, Integer> redeliveriesAtStart = new HashMap<>();
  private final Set<JobHistory> histories = new HashSet<>();

  /// A node's view of a queue. `since` is simulation time, because node clocks can be set back.
  private record Setting(Queue queue, Instant since) {}

  private static String name(SeenCall call) {
    return call.delivery().job() + " " + call.due() + " " + call.attempt() + " " + call.epoch();
  }

  private static boolean counts(SeenCall call, JobHistory history) {
    return !history
        .exemptions()
        .covers(call.due(), Exemption.PLACEMENT_CHANGED, Exemption.JOB_DELETED);
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (int i = 0; i < replies.size(); i++) {
      @Nullable Queue queue =
          switch (entry.commands().get(i)) {
            case QueueCommand.DeleteQueue delete -> Queue.unlimited(delete.name());
            default -> replies.get(i) instanceof Reply.QueueSet set ? set.queue() : null;
          };
      if (queue != null) {
        settings.put(node + " " + queue.name(), new Setting(queue, node.now()));
        allSettings.computeIfAbsent(queue.name(), _ -> new HashSet<>()).add(queue);
      }
    }
  }

  @Override
  void started(SeenCall call, JobHistory history) {
    starts.put(name(call), call.now());
    redeliveriesAtStart.put(name(call), history.redeliveries().times(call.due()));
    histories.add(history);
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    Job job = node.reader().job(history.id());
    if (job == null) {
      return;
    }
    String name = job.spec().placement().name();
    Queue queue =
        Objects.requireNonNullElse(node.reader().queues().queue(name), Queue.unlimited(name));
    // A node that installed a snapshot never applied the commands that changed or deleted the
    // queue, so take the current setting from its store.
    settings.compute(
        node + " " + name,
        (_, known) ->
            known != null && known.queue.equals(queue) ? known : new Setting(queue, node.now()));
    check(!queue.paused(), "a call started while its queue was paused", queue, call);
    Instant held = node.reader().queues().load(name).heldUntil();
    boolean early = held != null && call.clock().isBefore(held);
    check(!early, "a call started while a receiver was throttling its queue", held, call);
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    QueuePlacement placement = history.specOf(call).placement();
    if (!counts(call, history)) {
      return;
    }
    Setting setting = settings.get(call.node() + " " + placement.name());
    int limit = setting == null ? 0 : setting.queue.concurrency();
    int withKey = 1;
    int inFlight = 1;
    for (JobHistory other : histories) {
      for (SeenCall busy : other.calls().busy(call.now())) {
        QueuePlacement otherPlacement = other.specOf(busy).placement();
        boolean same = other == history && busy.due().equals(call.due());
        boolean sameQueue =
            !same
                && counts(busy, other)
                && !wasAborted(busy, other)
                && otherPlacement.name().equals(placement.name());
        withKey +=
            sameQueue && placement.key() != null && placement.key().equals(otherPlacement.key())
                ? 1
                : 0;
        boolean counted = sameQueue && !other.calls().isLost(busy);
        inFlight += counted && setting != null && isUnder(setting, busy, call) ? 1 : 0;
      }
    }
    int keyLimit =
        allSettings.getOrDefault(placement.name(), Set.of()).stream()
            .mapToInt(queue -> queue.concurrencyOf(placement.key()))
            .max()
            .orElse(1);
    check(
        placement.key() == null || withKey <= keyLimit,
        "calls exceed the limit of their concurrency key",
        call,
        history);
    boolean old = setting != null && startedBefore(setting, call);
    check(
        limit == 0 || old || inFlight <= limit,
        "calls exceed the queue's concurrency",
        call,
        setting);
  }

  /// Cancelling or replacing an execution aborts its call, which the receiver may not notice.
  private boolean wasAborted(SeenCall call, JobHistory history) {
    Instant due = call.due();
    boolean reopened =
        history.redeliveries().times(due) > redeliveriesAtStart.getOrDefault(name(call), 0);
    return (history.wasCancelled(due)
            || history.spec().policies().overlap() == Overlap.REPLACE
            || history.exemptions().covers(due, Exemption.REPLACED_BY_TRIGGER))
        && (reopened
            || history.attempts().outcomes().containsKey(due)
            || history.attempts().wasAborted(due, call.attempt()));
  }

  private boolean isUnder(Setting setting, SeenCall busy, SeenCall call) {
    return busy.epoch() == call.epoch() && !startedBefore(setting, busy);
  }

  private boolean startedBefore(Setting setting, SeenCall call) {
    return !starts.getOrDefault(name(call), Instant.MIN).isAfter(setting.since);
  }
}
