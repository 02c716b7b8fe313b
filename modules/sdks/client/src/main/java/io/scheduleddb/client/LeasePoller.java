package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One thread of a worker that long-polls a queue and starts the handlers of the leased jobs.
 *
 * <p>A poll keeps its {@code request_id} until it has been answered, so the leases of a lost
 * response are returned by the repeat. For the same reason, a poll that may have reached a node is
 * not abandoned when the worker closes: the node might lease a job that no handler runs.
 */
final class LeasePoller {
  /** This is short, because only the end of a poll shows whether its node still responds. */
  private static final Duration WAIT = Duration.ofSeconds(4);

  /**
   * How long a poll waits at the leader. An idle worker returns to its own node, so a frozen leader
   * doesn't hold it.
   */
  private static final Duration LEADER_WAIT = Duration.ofSeconds(1);

  /** How long a poll that leases ahead waits. Any later, its leases would be too old to start. */
  private static final Duration PREFETCH_WAIT = Duration.ofMillis(500);

  private static final long RETRY_PAUSE_MS = 1000;
  private static final long BACKLOG_PAUSE_MS = 10;
  private static final long END_TIMEOUT_MS = 2000;
  private static final long OVERTAKEN_MS = 100;

  private final Requests requests;
  private final WorkerSettings settings;
  private final PollSlots slots;
  private final HandlerPool pool;
  private final WorkerLanes.Lane lane;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final LeaseStarter starter;
  private final Thread thread;
  private volatile @Nullable Poll open;
  private boolean isAnswered;
  private CompletableFuture<Boolean> cutShort = new CompletableFuture<>();
  private CompletableFuture<Boolean> requested = CompletableFuture.completedFuture(true);
  private CompletableFuture<?> repeat = CompletableFuture.completedFuture(null);

  private record Poll(
      String requestId, LeaseStarter.Plan plan, Set<String> handlers, boolean prefersLeader) {
    Duration maxWait() {
      if (plan.prefetch() > 0) {
        return PREFETCH_WAIT;
      }
      return prefersLeader ? LEADER_WAIT : WAIT;
    }
  }

  LeasePoller(
      Requests requests,
      WorkerSettings settings,
      PollSlots slots,
      HandlerPool pool,
      WorkerLanes.Lane lane) {
    this.requests = requests;
    this.settings = settings;
    this.slots = slots;
    this.pool = pool;
    this.lane = lane;
    starter = new LeaseStarter(settings, slots, pool, () -> closed.getCount() == 0);
    thread = new Thread(this::run, "scheduled-db-poll-" + lane.queue());
  }

  void start() {
    // This thread keeps the JVM alive while the worker runs.
    thread.setDaemon(false);
    thread.start();
  }

  private void run() {
    boolean isBusy = false;
    try {
      for (int free = slots.take(); free > 0; free = slots.take()) {
        Set<String> names = names();
        if (names.isEmpty()) {
          slots.pollFailed();
          if (closed.await(RETRY_PAUSE_MS, TimeUnit.MILLISECONDS)) {
            return;
          }
          continue;
        }
        LeaseStarter.Plan plan = starter.plan(free);
        boolean prefersLeader = isBusy && requests.knowsLeader();
        long sentAt = System.nanoTime();
        List<JsonObject> leases =
            poll(new Poll(UUID.randomUUID().toString(), plan, names, prefersLeader));
        // A poll that leases ahead waits too briefly to show that the queue is idle.
        isBusy = !leases.isEmpty() || plan.prefetch() > 0;
        starter.start(plan, sentAt, leases);
      }
    } catch (InterruptedException abandoned) {
      Thread.currentThread().interrupt();
    }
  }

  /** Repeats a poll until it has been answered or the worker closes. */
  private List<JsonObject> poll(Poll poll) throws InterruptedException {
    open = poll;
    try {
      for (long pause = 0; !closed.await(pause, TimeUnit.MILLISECONDS); pause = RETRY_PAUSE_MS) {
        while (pool.isBackedUp()) {
          if (closed.await(BACKLOG_PAUSE_MS, TimeUnit.MILLISECONDS)) {
            return List.of();
          }
        }
        try {
          return ask(poll);
        } catch (RuntimeException e) {
          slots.pollFailed();
          failed(e);
        }
      }
      return List.of();
    } finally {
      open = null;
    }
  }

  private List<JsonObject> ask(Poll poll) {
    CompletableFuture<Boolean> confirmation = requested();
    // A poll that doesn't wait finds out sooner whether the connection works.
    Duration wait =
        isAnswered && confirmation.isDone() ? slots.maxWait(poll.maxWait()) : Duration.ZERO;
    CompletableFuture<List<JsonObject>> response = send(poll, wait);
    isAnswered = false;
    List<JsonObject> leases =
        wait.isZero() ? Requests.await(response) : awaitOrRepeat(poll, response);
    isAnswered = true;
    lane.status().succeeded();
    confirmation.complete(true);
    return leases;
  }

  /**
   * Awaits a waiting poll, and repeats it for each {@link #pollNow}. The original response is read
   * in any case, because a repeat on another node can miss leases that aren't committed yet.
   */
  private List<JsonObject> awaitOrRepeat(Poll poll, CompletableFuture<List<JsonObject>> original) {
    try {
      while (true) {
        Requests.await(CompletableFuture.anyOf(original, nextCut()));
        if (original.isDone()) {
          break;
        }
        CompletableFuture<Boolean> confirmation = requested();
        List<JsonObject> leases = Requests.await(send(poll, Duration.ZERO));
        confirmation.complete(true);
        if (!leases.isEmpty()) {
          var _ = original.thenAccept(late -> releaseExcept(leases, late));
          return leases;
        }
      }
    } catch (RuntimeException e) {
      BackgroundLog.log(Level.DEBUG, "A poll or its repeat failed", e);
    }
    return Requests.await(original);
  }

  private void releaseExcept(List<JsonObject> kept, List<JsonObject> leases) {
    Set<Optional<String>> tokens =
        kept.stream().map(lease -> lease.string("token")).collect(Collectors.toSet());
    leases.stream().filter(lease -> !tokens.contains(lease.string("token"))).forEach(pool::release);
  }

  private synchronized CompletableFuture<Boolean> requested() {
    return requested;
  }

  /** Returns a future that completes once a call of {@link #pollNow} awaits an answer. */
  private synchronized CompletableFuture<Boolean> nextCut() {
    cutShort =
        requested.isDone() ? new CompletableFuture<>() : CompletableFuture.completedFuture(true);
    return cutShort;
  }

  /** Cuts a waiting poll short, and returns a future that the next answered poll completes. */
  synchronized CompletableFuture<Boolean> pollNow() {
    if (names().isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    if (requested.isDone()) {
      requested = new CompletableFuture<>();
    }
    cutShort.complete(true);
    return requested;
  }

  private CompletableFuture<List<JsonObject>> send(Poll poll, Duration wait) {
    ApiRequest request = ApiRequest.post("/queues", lane.queue(), "leases");
    if (poll.plan.prefetch() > 0) {
      request.header("Scheduled-Db-Prefetch", Integer.toString(poll.plan.prefetch()));
    }
    return requests.send(
        request
            .field("resumable", true)
            .field("worker", settings.name())
            .field("handlers", poll.handlers)
            .field("max", poll.plan.max())
            .field("wait", wait.toString())
            .field("request_id", poll.requestId)
            .longPoll(wait)
            .waitsAtLeader(poll.prefersLeader)
            .repeatable(),
        response -> response.json().objects("leases"));
  }

  private void failed(RuntimeException e) {
    if (closed.getCount() > 0) {
      lane.status().failed(e);
      try {
        settings.onPollFailure().accept(e);
      } catch (RuntimeException thrown) {
        BackgroundLog.log(Level.WARNING, "onPollFailure failed", thrown);
      }
    }
  }

  /** Returns the lane's handlers. One of several lanes can have none. */
  private Set<String> names() {
    return settings.currentHandlers().keySet().stream()
        .filter(lane.handlers())
        .collect(Collectors.toSet());
  }

  /**
   * Stops polling. Repeating the open poll without a wait tells its node to answer it now.
   *
   * <p>From here on, the leases of both responses are released. None of them can be running: {@code
   * open} is cleared before the thread checks {@code closed} and starts a handler.
   */
  void close() {
    slots.close();
    closed.countDown();
    Poll poll = open;
    if (poll != null) {
      repeat = send(poll, Duration.ZERO).thenAccept(leases -> leases.forEach(pool::release));
    }
  }

  /** Waits until the open poll has ended, unless the cluster is unreachable. */
  void awaitEnd() throws InterruptedException {
    try {
      repeat.get(END_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      thread.join(OVERTAKEN_MS);
      if (open != null) {
        // The repeat may have reached the server before the poll that it was meant to end.
        close();
        repeat.get(END_TIMEOUT_MS, TimeUnit.MILLISECONDS);
      }
      thread.join(WAIT.toMillis() + END_TIMEOUT_MS);
    } catch (ExecutionException | TimeoutException e) {
      BackgroundLog.log(Level.DEBUG, "The last poll was not answered", e);
    } finally {
      abandon();
    }
  }

  void abandon() {
    repeat.cancel(true);
    thread.interrupt();
  }
}
