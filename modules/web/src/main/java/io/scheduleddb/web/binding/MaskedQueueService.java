package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.LargestKeys;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [QueueService] for a key that must not see the credentials in notification rules.
record MaskedQueueService(QueueService all) implements QueueService {
  @Override
  public void check(Queue queue) {
    all.check(queue);
  }

  /// Masks the result of a patch. Otherwise, the rules are the ones that the caller just sent.
  @Override
  public Reply.QueueSet put(Queue queue, @Nullable Boolean paused, @Nullable Queue expected) {
    Reply.QueueSet set = all.put(queue, paused, expected);
    return expected == null
        ? set
        : new Reply.QueueSet(NotificationMask.of(set.queue()), set.created());
  }

  @Override
  public boolean hasSettings(String name) {
    return all.hasSettings(name);
  }

  @Override
  public boolean exists(String name) {
    return all.exists(name);
  }

  @Override
  public boolean hasExisted(String name) {
    return all.hasExisted(name);
  }

  @Override
  public void delete(String name) {
    all.delete(name);
  }

  @Override
  public Queue pause(String name, @Nullable String reason) {
    return NotificationMask.of(all.pause(name, reason));
  }

  @Override
  public Queue resume(String name) {
    return NotificationMask.of(all.resume(name));
  }

  @Override
  public Details queue(String name, Consistency consistency) {
    return masked(all.queue(name, consistency));
  }

  @Override
  public Page<Details> queues(String after, int limit, Consistency consistency) {
    return masked(all.queues(after, limit, consistency));
  }

  @Override
  public Queue settings(String name) {
    return NotificationMask.of(all.settings(name));
  }

  @Override
  public List<String> names(NamespaceName namespace, int limit) {
    return all.names(namespace, limit);
  }

  @Override
  public List<Queue> settings(NamespaceName namespace) {
    return all.settings(namespace).stream().map(NotificationMask::of).toList();
  }

  @Override
  public Page<Details> monitored() {
    return masked(all.monitored());
  }

  @Override
  public LargestKeys largestKeys(String name) {
    return all.largestKeys(name);
  }

  @Override
  public Constraints constraints(String name) {
    return all.constraints(name);
  }

  private static Page<Details> masked(Page<Details> page) {
    return new Page<>(page.items().stream().map(MaskedQueueService::masked).toList(), page.more());
  }

  private static Details masked(Details shown) {
    return new Details(NotificationMask.of(shown.queue()), shown.load());
  }
}
