package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The planned start times of a queue's attempts are spaced according to its rate, even across
/// failovers. A late attempt keeps its planned time. In addition, receivers see no more calls in
/// any period than the rate allows, in real time or by the calling node's clock. Attempts that were
/// released before the rate was set are ignored.
final class RatesHold extends Promise {
  /// How far in advance start times are assigned, plus a margin.
  private static final Duration AHEAD = Duration.ofMillis(510);

  /// A tolerance for rounding: start times are truncated to milliseconds, and the first start is at
  /// least 1 ms after the command.
  private static final Duration ROUNDING = Duration.ofMillis(2);

  private final Map<String, Rated> queues = new HashMap<>();

  /// Arrivals by queue, node and epoch. Each leader is checked separately, because it doesn't know
  /// exactly when another leader's calls were made.
  private final Map<String, List<SeenCall>> seen = new HashMap<>();

  /// The rate-limited calls that have started but not arrived.
  private final Map<String, Started> inFlight = new HashMap<>();

  private long newest = -1;

  /// A queue with a rate limit.
  ///
  /// @param since when the rate was set
  /// @param starts the executions that started, by planned start time
  private record Rated(Queue queue, Duration gap, Instant since, TreeMap<Instant, String> starts) {}

  /// A call of a rate-limited queue, and the node's clock when it started.
  private record Started(Rated queue, Instant clock) {}

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    boolean first = entry.position().index() > newest;
    newest = Math.max(newest, entry.position().index());
    for (int i = 0; first && i < replies.size(); i++) {
      if (replies.get(i) instanceof Reply.QueueSet set) {
        set(set.queue(), entry.time());
      } else if (entry.commands().get(i) instanceof QueueCommand.DeleteQueue delete) {
        queues.remove(delete.name());
      }
    }
  }

  private void set(Queue queue, Instant now) {
    Rated before = queues.get(queue.name());
    if (queue.rate() == null) {
      queues.remove(queue.name());
    } else if (before == null || !before.since.isAfter(now)) {
      queues.put(queue.name(), new Rated(queue, queue.rate().gap(), now, new TreeMap<>()));
    }
  }

  @Override
  void startedOn(SimulatedNode node, SeenCall call, JobHistory history) {
    // An earlier attempt may have ended without arriving, and in another queue.
    inFlight.remove(name(call));
    Job job = node.reader().job(history.id());
    Rated queue = job == null ? null : queues.get(job.spec().placement().name());
    // The leader may not have applied the rate yet.
    if (job == null
        || queue == null
        || !queue.queue.equals(node.reader().queues().queue(queue.queue.name()))) {
      return;
    }
    for (SlotEntry entry : node.reader().entries(job.number())) {
      if (entry.due().equals(call.due()) && entry.at().isAfter(queue.since.plus(AHEAD))) {
        String name = job.number() + " " + entry.due();
        Duration least = queue.gap.minus(ROUNDING);
        queue
            .starts
            .subMap(entry.at().minus(least), false, entry.at().plus(least), false)
            .forEach((at, other) ->
                check(
                    other.equals(name),
                    "two start times are closer than the rate allows",
                    at,
                    other,
                    call));
        queue.starts.put(entry.at(), name);
        inFlight.put(name(call), new Started(queue, call.clock()));
      }
    }
  }

  private static String name(SeenCall call) {
    return call.node() + " " + call.epoch() + " " + call.delivery().job() + " " + call.due();
  }

  @Override
  void arrived(SeenCall call, JobHistory history) {
    Started started = inFlight.remove(name(call));
    if (started == null) {
      return;
    }
    Rated queue = started.queue;
    Queue.Rate rate = queue.queue.rate();
    if (rate == null || !queue.equals(queues.get(queue.queue.name()))) {
      return;
    }
    String line = queue.queue.name() + " " + queue.since + " " + call.node() + " " + call.epoch();
    List<SeenCall> before = seen.computeIfAbsent(line, _ -> new ArrayList<>());
    if (!before.isEmpty() && call.clock().isBefore(before.getLast().clock())) {
      // The clock was set back.
      before.clear();
    }
    if (before.size() >= rate.starts()) {
      SeenCall other = before.get(before.size() - rate.starts());
      // The clock may have been set back while the call was connecting.
      Instant latest = call.clock().isBefore(started.clock) ? started.clock : call.clock();
      Duration span = Duration.between(other.clock(), latest);
      Duration real = Duration.between(other.now(), call.now());
      check(
          span.compareTo(rate.period()) >= 0 || real.compareTo(rate.period()) >= 0,
          "more calls arrived in one period than the rate allows",
          span,
          queue.queue,
          call);
    }
    before.add(call);
  }
}
