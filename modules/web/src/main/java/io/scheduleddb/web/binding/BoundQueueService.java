package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.LargestKeys;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// A [QueueService] for a key that is restricted to some queues.
///
/// @param names the queues in which the key covers every job
record BoundQueueService(QueueService all, SortedSet<String> names) implements QueueService {
  private void require(String name) {
    if (!names.contains(name)) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "the API key doesn't allow this: it doesn't cover all jobs of queue \""
              + NamespaceName.local(name)
              + "\"");
    }
  }

  private void requireAllowed(Queue queue) {
    require(queue.name());
    BoundJobs.requireNoSecrets(queue, all.queue(queue.name(), Consistency.LEADER).queue());
  }

  @Override
  public void check(Queue queue) {
    requireAllowed(queue);
    all.check(queue);
  }

  @Override
  public Reply.QueueSet put(Queue queue, @Nullable Boolean paused, @Nullable Queue expected) {
    requireAllowed(queue);
    return all.put(queue, paused, expected);
  }

  @Override
  public boolean hasSettings(String name) {
    require(name);
    return all.hasSettings(name);
  }

  @Override
  public boolean exists(String name) {
    require(name);
    return all.exists(name);
  }

  @Override
  public void delete(String name) {
    require(name);
    all.delete(name);
  }

  @Override
  public Queue pause(String name, @Nullable String reason) {
    require(name);
    return all.pause(name, reason);
  }

  @Override
  public Queue resume(String name) {
    require(name);
    return all.resume(name);
  }

  @Override
  public Details queue(String name, Consistency consistency) {
    require(name);
    return all.queue(name, consistency);
  }

  @Override
  public Page<Details> queues(String after, int limit, Consistency consistency) {
    List<String> remaining = names.stream().filter(name -> name.compareTo(after) > 0).toList();
    List<Details> shown =
        remaining.stream().limit(limit).map(name -> all.queue(name, consistency)).toList();
    return new Page<>(shown, remaining.size() > limit);
  }

  @Override
  public Queue settings(String name) {
    require(name);
    return all.settings(name);
  }

  @Override
  public List<String> names(NamespaceName namespace, int limit) {
    return names.stream().filter(namespace::has).limit(limit).toList();
  }

  @Override
  public List<Queue> settings(NamespaceName namespace) {
    return names.stream().filter(namespace::has).map(all::settings).toList();
  }

  @Override
  public Page<Details> monitored() {
    throw BoundJobs.forbidden("it covers only some jobs, but this request applies to all queues");
  }

  @Override
  public LargestKeys largestKeys(String name) {
    require(name);
    return all.largestKeys(name);
  }

  @Override
  public Constraints constraints(String name) {
    require(name);
    return all.constraints(name);
  }
}
