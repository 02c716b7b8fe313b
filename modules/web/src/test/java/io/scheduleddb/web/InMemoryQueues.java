package io.scheduleddb.web;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.QueueStore;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Stores queue settings in memory. Each queue reports three waiting executions and two in flight.
public final class InMemoryQueues implements QueueService {
  private static final QueueStore.Load LOAD =
      new QueueStore.Load(3, 2, InMemoryScheduling.NOW.minusSeconds(90));

  private final TreeMap<String, Queue> queues = new TreeMap<>();

  @Override
  public void check(Queue queue) {}

  @Override
  public Reply.QueueSet put(Queue queue, @Nullable Boolean paused) {
    Queue wanted = queue.paused(paused != null && paused, null);
    return new Reply.QueueSet(wanted, queues.put(queue.name(), wanted) == null);
  }

  @Override
  public void delete(String name) {
    if (queues.remove(name) == null) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "nothing is set for queue \"" + name + "\"");
    }
  }

  @Override
  public Queue pause(String name, @Nullable String reason) {
    return put(settings(name).paused(true, reason), true).queue().paused(true, reason);
  }

  @Override
  public Queue resume(String name) {
    return put(settings(name), false).queue();
  }

  @Override
  public List<Queue> settings(NamespaceName namespace) {
    return queues.values().stream().filter(queue -> namespace.has(queue.name())).toList();
  }

  @Override
  public Queue settings(String name) {
    return queues.getOrDefault(name, Queue.unlimited(name));
  }

  @Override
  public Details queue(String name, Consistency consistency) {
    return new Details(settings(name), LOAD);
  }

  @Override
  public Page<Details> monitored() {
    return queues("", 2, Consistency.LOCAL);
  }

  @Override
  public Page<Details> queues(String after, int limit, Consistency consistency) {
    List<Details> all =
        queues.tailMap(after, false).values().stream().map(q -> new Details(q, LOAD)).toList();
    return new Page<>(all.subList(0, Math.min(limit, all.size())), all.size() > limit);
  }
}
