package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.QueueStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Takes users' requests about queues.
public final class ReplicatedQueueService implements QueueService {
  /// Each queue costs a few series of metrics for each node.
  static final int MOST_WATCHED = 100;

  /// Those that wait are counted one by one: with 60 000 of them a scrape took up to 35 ms.
  static final Duration WATCHED_EVERY = Duration.ofSeconds(5);

  private final CommandClient requests;
  private final InstantSource clock;
  private final CachedValue<Page<Shown>> watched;

  public ReplicatedQueueService(CommandClient requests, InstantSource clock) {
    this.requests = requests;
    this.clock = clock;
    this.watched = new CachedValue<>(WATCHED_EVERY, clock, this::watch);
  }

  @Override
  public Reply.QueueSet put(Queue queue, @Nullable Boolean paused) {
    Queue wanted = queue.paused(paused != null && paused, queue.reason());
    return (Reply.QueueSet) requests.submit(new Command.PutQueue(wanted, paused == null));
  }

  @Override
  public void delete(String name) {
    requests.submit(new Command.DeleteQueue(name));
  }

  @Override
  public Queue pause(String name, @Nullable String reason) {
    return pause(new Command.PauseQueue(name, true, reason));
  }

  @Override
  public Queue resume(String name) {
    return pause(new Command.PauseQueue(name, false, null));
  }

  private Queue pause(Command.PauseQueue pause) {
    return ((Reply.QueueSet) requests.submit(pause)).queue();
  }

  @Override
  public Shown queue(String name, Consistency consistency) {
    requests.catchUp(consistency);
    JobStore.Reader reader = requests.reader();
    Queue known = Objects.requireNonNullElse(reader.queues().queue(name), Queue.unlimited(name));
    return shown(known);
  }

  @Override
  public Page<Shown> queues(String after, int limit, Consistency consistency) {
    requests.catchUp(consistency);
    var found = requests.reader().queues().queues(after, limit + 1);
    return CommandClient.page(found.stream().map(this::shown).toList(), limit);
  }

  @Override
  public Page<Shown> watched() {
    return watched.now();
  }

  private Page<Shown> watch() {
    Page<Queue> found =
        CommandClient.page(requests.reader().queues().watched(MOST_WATCHED + 1), MOST_WATCHED);
    return new Page<>(found.items().stream().map(this::shown).toList(), found.more());
  }

  private Shown shown(Queue queue) {
    QueueStore.Load load = requests.reader().queues().load(queue.name());
    Instant held = load.heldUntil();
    boolean over = held != null && !held.isAfter(clock.instant());
    return new Shown(
        queue, over ? new QueueStore.Load(load.waiting(), load.inFlight(), load.oldest()) : load);
  }
}
