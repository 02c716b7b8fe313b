package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Follows the committed log, and passes the starts in each queue to the [OrderPromise]s. Each job
/// must have one execution, and each queue either calls or workers with one handler.
public final class OrderRecorder extends Promise {
  private final LeaseModel model = new LeaseModel();
  private final ReferenceReplica replica;
  private final SimulationTrace trace;
  private final List<OrderPromise> promises =
      List.of(
          new KeysTakeTurns(),
          new KeysUseTheirShares(),
          new PrioritiesAreStrict(),
          new StartsStayWithinRates(),
          new ReportedRateLimitsHold(),
          new QueuesTakeTurns());
  private Map<Long, QueueTicket> tickets = Map.of();

  public OrderRecorder(SimulatedCluster cluster, SimulationTrace trace) {
    this.replica = new ReferenceReplica(cluster);
    this.trace = trace;
  }

  /// Checks the new entries, and returns whether all jobs have ended and all key limits have
  /// expired.
  public boolean isIdle() {
    replica.catchUp(this::applied);
    JobStore.Reader store = replica.reader();
    return model.jobs.values().stream()
        .allMatch(job ->
            store.entries(job.number()).isEmpty()
                && store
                        .queues()
                        .standing(job.spec().placement(), job.number(), Instant.EPOCH)
                        .keyLimit()
                    == null);
  }

  /// Runs the final checks.
  public void finish() {
    check(isIdle(), "an execution or a key limit never ended", tickets);
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    model.now = entry.time();
    List<OrderPromise.Start> starts = new ArrayList<>();
    Set<String> changed = new HashSet<>();
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i).unwrapped();
      Reply reply = replies.get(i);
      trace.note(entry.time(), "log", entry.position(), command, "->", reply);
      promises.forEach(promise -> promise.applied(command, reply, model));
      if (reply instanceof Reply.LeasesTaken(var taken)) {
        taken.stream()
            .filter(each -> each.lease().fence() == entry.position().index())
            .forEach(each -> starts.add(start(each.lease().job(), entry.time())));
      } else if (reply instanceof Reply.QueueSet(Queue queue, _)) {
        changed.add(queue.name());
      }
      model.change(command, reply);
    }
    Map<Long, QueueTicket> before = tickets;
    tickets = readTickets(starts);
    for (Queue queue : model.queues.values()) {
      if (!changed.contains(queue.name())) {
        step(queue, starts, before);
      }
    }
  }

  private void step(Queue queue, List<OrderPromise.Start> starts, Map<Long, QueueTicket> before) {
    List<QueueTicket> own =
        tickets.values().stream().filter(it -> it.placement().name().equals(queue.name())).toList();
    OrderPromise.Step step =
        new OrderPromise.Step(
            queue,
            starts.stream()
                .filter(it -> it.placement().name().equals(queue.name()))
                .distinct()
                .sorted(Comparator.comparing(OrderPromise.Start::at))
                .toList(),
            own.stream()
                .filter(it ->
                    QueueTicket.Stage.WAITING.contains(it.stage())
                        && it.equals(before.get(it.job())))
                .toList(),
            own);
    promises.forEach(promise -> promise.stepped(step, model, replica.reader()));
  }

  /// Returns the current tickets, and adds the calls that have just been admitted to `starts`.
  private Map<Long, QueueTicket> readTickets(List<OrderPromise.Start> starts) {
    Map<Long, QueueTicket> found = new TreeMap<>();
    for (long job : model.jobs.keySet()) {
      for (SlotEntry open : replica.reader().entries(job)) {
        QueueTicket ticket =
            replica.reader().queues().standing(QueuePlacement.NONE, job, open.due()).ticket();
        if (ticket != null) {
          found.put(job, ticket);
          if (ticket.stage() == QueueTicket.Stage.ADMITTED && !ticket.equals(tickets.get(job))) {
            starts.add(start(job, open.at()));
          }
        }
      }
    }
    return found;
  }

  private OrderPromise.Start start(long job, Instant at) {
    return new OrderPromise.Start(job, model.job(job).spec().placement(), at);
  }
}
