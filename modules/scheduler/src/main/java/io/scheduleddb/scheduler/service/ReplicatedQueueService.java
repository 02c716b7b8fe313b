package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LargestKeys;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.policy.ObstacleRules;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Serves requests for queues.
public final class ReplicatedQueueService implements QueueService {
  /// The maximum number of queues with metrics. Each adds a few time series per node.
  static final int MAX_MONITORED_QUEUES = 100;

  /// How long the metrics of queues are cached. Counting the waiting executions scans their rows,
  /// which takes up to 35 ms for 60,000 of them.
  static final Duration METRICS_INTERVAL = Duration.ofSeconds(5);

  /// The maximum number of queues that are read to find those of one namespace.
  private static final int MAX_SCANNED = 20_000;

  private static final int MAX_SEEN_NAMES = 1_000;

  private final Set<String> seenNames = ConcurrentHashMap.newKeySet();
  private final CommandClient commandClient;
  private final CallSender callSender;
  private final WorkerPolls polls;
  private final InstantSource clock;
  private final Duration retention;
  private final CachedValue<Page<Details>> monitored;

  public ReplicatedQueueService(
      CommandClient commandClient,
      CallSender callSender,
      WorkerPolls polls,
      InstantSource clock,
      Duration retention) {
    this.polls = polls;
    this.retention = retention;
    this.commandClient = commandClient;
    this.callSender = callSender;
    this.clock = clock;
    this.monitored = new CachedValue<>(METRICS_INTERVAL, clock, this::loadMonitored);
  }

  @Override
  public void check(Queue queue) {
    JobAdmission.checkTokenUrl(queue.oauth(), callSender);
    if (queue.keepCompleted() != null && queue.keepCompleted().compareTo(retention) > 0) {
      throw JobAdmission.bad(
          "/keep_completed",
          queue.keepCompleted()
              + " must be at most EXECUTION_HISTORY_RETENTION, which is "
              + retention);
    }
  }

  @Override
  public Reply.QueueSet put(Queue queue, @Nullable Boolean paused, @Nullable Queue expected) {
    check(queue);
    Queue wanted = queue.paused(paused != null && paused, queue.reason());
    try {
      return commandClient.submit(new QueueCommand.PutQueue(wanted, paused == null, expected));
    } catch (ProblemException e) {
      if (e.problem().kind() != Problem.Kind.NOT_UPGRADED
          || queue.keyBackoff() != Queue.KeyBackoff.HOLD) {
        throw e;
      }
      // Release 1.5 stores `hold` as an omitted value, which holds every key until all nodes are
      // upgraded.
      return put(queue.copy(it -> it.keyBackoff = Queue.KeyBackoff.BY_LIMIT), paused, expected);
    }
  }

  @Override
  public boolean hasSettings(String name) {
    return commandClient.reader().queues().queue(name) != null;
  }

  @Override
  public boolean exists(String name) {
    // Names are printable ASCII, so none sorts between this text and `name`.
    int last = name.length() - 1;
    String before = name.substring(0, last) + (char) (name.charAt(last) - 1) + (char) 0x7f;
    return commandClient.reader().queues().queues(before, 1).stream()
        .anyMatch(queue -> queue.name().equals(name));
  }

  @Override
  public boolean hasExisted(String name) {
    if (seenNames.contains(name)) {
      return true;
    }
    if (!exists(name)) {
      return false;
    }
    if (seenNames.size() >= MAX_SEEN_NAMES) {
      seenNames.clear();
    }
    seenNames.add(name);
    return true;
  }

  @Override
  public void delete(String name) {
    commandClient.submit(new QueueCommand.DeleteQueue(name));
  }

  @Override
  public Queue pause(String name, @Nullable String reason) {
    return pause(new QueueCommand.PauseQueue(name, true, reason));
  }

  @Override
  public Queue resume(String name) {
    return pause(new QueueCommand.PauseQueue(name, false, null));
  }

  private Queue pause(QueueCommand.PauseQueue pause) {
    return commandClient.submit(pause).queue();
  }

  @Override
  public Details queue(String name, Consistency consistency) {
    commandClient.catchUp(consistency);
    return shown(settings(name));
  }

  @Override
  public Queue settings(String name) {
    return Objects.requireNonNullElse(
        commandClient.reader().queues().queue(name), Queue.unlimited(name));
  }

  @Override
  public List<String> names(NamespaceName namespace, int limit) {
    return commandClient.reader().queues().queues(namespace.qualify(""), limit).stream()
        .map(Queue::name)
        .filter(namespace::has)
        .toList();
  }

  @Override
  public List<Queue> settings(NamespaceName namespace) {
    return commandClient.reader().queues().queues(namespace.qualify(""), MAX_SCANNED).stream()
        .filter(queue -> namespace.has(queue.name()))
        .toList();
  }

  @Override
  public Page<Details> queues(String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    var found = commandClient.reader().queues().queues(after, limit + 1);
    return CommandClient.page(found.stream().map(this::shown).toList(), limit);
  }

  @Override
  public Page<Details> monitored() {
    return monitored.now();
  }

  @Override
  public LargestKeys largestKeys(String name) {
    return commandClient.reader().queues().largestKeys(name);
  }

  @Override
  public Constraints constraints(String name) {
    JobStore.Reader reader = commandClient.reader();
    WorkerPresence presence = new WorkerPresence(polls, reader);
    Instant now = clock.instant();
    return new Constraints(
        reader.queues().demand(name),
        new ObstacleRules(reader, now).ofQueue(name),
        handler -> presence.isBusy(new LeaseCommand.QueueHandler(name, handler)));
  }

  private Page<Details> loadMonitored() {
    Page<Queue> found =
        CommandClient.page(
            commandClient.reader().queues().monitored(MAX_MONITORED_QUEUES + 1),
            MAX_MONITORED_QUEUES);
    return new Page<>(found.items().stream().map(this::shown).toList(), found.more());
  }

  private Details shown(Queue queue) {
    QueueStore.Load load = commandClient.reader().queues().load(queue.name());
    Instant held = load.heldUntil();
    boolean over = held != null && !held.isAfter(clock.instant());
    return new Details(queue, over ? load.withoutHold() : load);
  }
}
