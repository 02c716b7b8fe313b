package io.scheduleddb.client;

import io.scheduleddb.client.replay.HistoryProofs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the jobs of a queue and runs them in this process. A worker only connects outward.
 *
 * <pre>{@code
 * Worker worker =
 *     client.worker("mail")
 *         .handle("welcome", job -> System.out.println("Welcome, " + job.payload()))
 *         .start();
 * client.jobs().create(NewJob.in(Duration.ZERO).queue("mail").handler("welcome").payload("Ada"));
 * Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
 * }</pre>
 *
 * <p>The worker sends heartbeats while a handler runs, and interrupts the handler if its job is
 * cancelled or its {@code work_timeout} has passed. It keeps trying all of the client's nodes while
 * none is reachable, and keeps the JVM alive until it is closed.
 */
public final class Worker implements AutoCloseable {

  private final WorkerSettings settings;
  private final int reservedSlots;
  private final HandlerPool pool;
  private final WorkerLanes lanes;
  private final List<List<LeasePoller>> pollersByLane = new ArrayList<>();
  private final List<LeasePoller> pollers = new ArrayList<>();
  private final Duration shutdownTimeout;
  private boolean isClosed;

  private Worker(Builder builder, WorkerSettings settings) {
    this.settings = settings;
    int concurrency = builder.concurrency;
    reservedSlots = builder.reservedSlots;
    lanes =
        new WorkerLanes(
            builder.queue, concurrency, builder.options, reservedSlots, builder.reservedFor);
    pool =
        new HandlerPool(
            builder.clusterWide.independent(),
            new StepOrigin(
                builder.clusterWide.independent(),
                builder.requests.independent(),
                builder.queue,
                new HandlerLimits(builder.options, builder.requests.independent()),
                new HandlerWarnings(),
                new HistoryProofs()),
            concurrency,
            builder.threads,
            builder.interceptors,
            lanes::freeSlot);
    shutdownTimeout = builder.shutdownTimeout;
    for (WorkerLanes.Lane lane : lanes.all()) {
      Requests requests = builder.requests.independent();
      List<LeasePoller> own =
          lane.pollers().stream()
              .map(slots -> new LeasePoller(requests, settings, slots, pool, lane))
              .toList();
      pollersByLane.add(own);
      pollers.addAll(own);
    }
  }

  /** Returns the number of handlers that are running, including abandoned ones. */
  public int running() {
    return pool.running();
  }

  /**
   * Returns the handlers that have ignored their stop signal and are still running, oldest first.
   */
  public List<AbandonedHandler> abandonedHandlers() {
    return pool.abandoned().list();
  }

  /**
   * Returns whether abandoned handlers occupy all unreserved slots. The worker then fetches no jobs
   * until one of them ends, so a liveness check should fail.
   */
  public boolean isExhausted() {
    return pool.abandoned().occupyAllSlotsBut(reservedSlots);
  }

  /**
   * Replaces all handlers, without affecting running attempts. Jobs for a new name are fetched from
   * the next poll on, within five seconds. A name keeps its {@link HandlerOptions}.
   *
   * @throws IllegalArgumentException if a name is invalid
   * @throws IllegalStateException if there is no handler, or more than 100
   */
  public void replaceHandlers(Map<String, ? extends WorkHandler> handlers) {
    settings.handlers().set(Builder.checkedHandlers(handlers));
  }

  /**
   * Polls now, and waits until a node has answered. A test calls this before it advances the clock,
   * so that the node knows about the worker. A worker whose handlers are all busy does not poll.
   *
   * @return whether a poll was answered within the timeout
   */
  public boolean pollNow(Duration timeout) {
    CompletableFuture<Boolean> answered =
        CompletableFuture.allOf(
                pollersByLane.stream().map(Worker::pollLane).toArray(CompletableFuture[]::new))
            .thenApply(all -> true);
    return Requests.await(
        answered.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS));
  }

  private static CompletableFuture<Object> pollLane(List<LeasePoller> lane) {
    return CompletableFuture.anyOf(
        lane.stream().map(LeasePoller::pollNow).toArray(CompletableFuture[]::new));
  }

  /** Returns why the latest poll failed, or empty if it succeeded. */
  public Optional<RuntimeException> pollFailure() {
    return lanes.all().stream().flatMap(lane -> lane.status().failure().stream()).findFirst();
  }

  /**
   * Stops fetching jobs and waits until the running handlers have ended and their outcomes are
   * reported. A resumable job returns to its queue before its next step. Handlers that still run
   * after the shutdown timeout are interrupted. Their executions return to the queue with their
   * last checkpoints. That uses up no attempt if the job and the server allow it.
   */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    pollers.forEach(LeasePoller::close);
    try {
      pool.drain(shutdownTimeout);
      for (LeasePoller poller : pollers) {
        poller.awaitEnd();
      }
    } catch (InterruptedException e) {
      pollers.forEach(LeasePoller::abandon);
      Thread.currentThread().interrupt();
    }
    pool.close();
  }

  /** Configures a worker. Each setter returns the same instance. */
  public static final class Builder {

    private static final int MAX_HANDLERS = 100;
    private static final int MAX_NAME_LENGTH = 128;

    private final Requests requests;
    private final Requests clusterWide;
    private final String queue;
    private final Map<String, WorkHandler> handlers = new LinkedHashMap<>();
    private final List<HandlerInterceptor> interceptors = new ArrayList<>();
    private final Map<String, HandlerOptions> options = new LinkedHashMap<>();
    private Set<String> reservedFor = Set.of();
    private int reservedSlots;
    private String name = defaultName();
    private int concurrency = 10;
    private int prefetch = PrefetchLimit.MAX_LEASES;
    private Duration heartbeatInterval = Duration.ofSeconds(5);
    private Duration shutdownTimeout = Duration.ofSeconds(20);
    private Duration stopTimeout = HandlerPool.DEFAULT_STOP_TIMEOUT;
    private ThreadFactory threads = HandlerPool.platformThreads();
    private Consumer<RuntimeException> onPollFailure = failure -> {};

    Builder(Requests requests, Requests clusterWide, String queue) {
      this.requests = requests;
      this.clusterWide = clusterWide;
      this.queue = Names.queue(queue);
    }

    private static String defaultName() {
      String host = Objects.requireNonNullElse(System.getenv("HOSTNAME"), "java");
      return host.substring(0, Math.min(host.length(), 100)) + "-" + ProcessHandle.current().pid();
    }

    private static Map<String, WorkHandler> checkedHandlers(
        Map<String, ? extends WorkHandler> handlers) {
      if (handlers.isEmpty() || handlers.size() > MAX_HANDLERS) {
        throw new IllegalStateException(
            "a worker needs 1 to " + MAX_HANDLERS + " handlers, but has " + handlers.size());
      }
      handlers.keySet().forEach(name -> Names.handler(name));
      return Map.copyOf(handlers);
    }

    static int checkedConcurrency(int handlers) {
      if (handlers < 1) {
        throw new IllegalArgumentException("concurrency must be at least 1, but is " + handlers);
      }
      return handlers;
    }

    /**
     * Adds a handler. The worker receives only the jobs whose {@code handler} it has.
     *
     * @throws IllegalArgumentException if the name is invalid or already has a handler
     */
    public Builder handle(String name, WorkHandler handler) {
      return handle(name, HandlerOptions.none(), handler);
    }

    /** Adds a handler with its own queue or limits. */
    public Builder handle(String name, HandlerOptions options, WorkHandler handler) {
      if (handlers.putIfAbsent(Names.handler(name), handler) != null) {
        throw new IllegalArgumentException("the worker already has a handler \"" + name + "\"");
      }
      this.options.put(name, options);
      return this;
    }

    /** Adds a handler that receives the payload as an object; see {@link WorkHandler#of}. */
    public <T> Builder handle(String name, Class<T> payloadType, WorkHandler.Typed<T> handler) {
      return handle(name, WorkHandler.of(payloadType, handler));
    }

    /** Adds the handler of a task. If the task has another queue, the worker polls that one too. */
    public <P extends @Nullable Object, R extends @Nullable Object> Builder handle(
        Task<P, R> task, TaskFunction<P, R> handler) {
      return handle(task, HandlerOptions.none(), handler);
    }

    /** Adds the handler of a task, with its own limits. */
    public <P extends @Nullable Object, R extends @Nullable Object> Builder handle(
        Task<P, R> task, HandlerOptions options, TaskFunction<P, R> handler) {
      return handle(task.name(), options.forTask(task), task.handler(handler));
    }

    /** Adds the handler of a task that has no result. */
    public <P> Builder consume(Task<P, @Nullable Void> task, WorkHandler.Typed<P> handler) {
      return handle(
          task.name(),
          HandlerOptions.none().forTask(task),
          job -> handler.handle(task.payloadOf(job), job));
    }

    /**
     * Fetches the jobs of some handlers separately, so that they don't wait behind the backlog of
     * the others.
     *
     * @param slots how many of the {@link #concurrency} slots the other handlers must leave to
     *     them, which can be zero
     */
    public Builder reserve(int slots, Set<String> handlers) {
      reservedSlots = slots;
      reservedFor = Set.copyOf(handlers);
      return this;
    }

    /** Adds an interceptor for all handlers. The first one added is the outermost. */
    public Builder intercept(HandlerInterceptor interceptor) {
      interceptors.add(interceptor);
      return this;
    }

    /** Sets the maximum number of handlers that run at once. The default is 10. */
    public Builder concurrency(int handlers) {
      concurrency = checkedConcurrency(handlers);
      return this;
    }

    /**
     * Sets the most leases to hold beyond the slots, which speeds up a backlog of quick jobs. The
     * default is 100. With 0, the worker leases jobs only for its free slots.
     *
     * @throws IllegalArgumentException unless the number is from 0 to 100
     */
    public Builder prefetch(int leases) {
      prefetch = PrefetchLimit.checked(leases);
      return this;
    }

    /** Sets the worker's name. The default is the host name and the process ID. */
    public Builder name(String name) {
      if (name.isBlank() || name.length() > MAX_NAME_LENGTH) {
        throw new IllegalArgumentException(
            "invalid worker name \"" + name + "\": expected 1 to 128 characters");
      }
      this.name = name;
      return this;
    }

    /**
     * Sets the longest time between heartbeats, and thus how soon a handler learns of a
     * cancellation. The default is 5 seconds. A job's {@code heartbeat_timeout} can shorten it.
     */
    public Builder heartbeatInterval(Duration interval) {
      heartbeatInterval = ScheduledDbClient.Builder.positive(interval);
      return this;
    }

    /** Sets how long {@link Worker#close} lets handlers run. The default is 20 seconds. */
    public Builder shutdownTimeout(Duration timeout) {
      shutdownTimeout = timeout;
      return this;
    }

    /**
     * Sets how long an interrupted handler has to end before it is {@linkplain
     * Worker#abandonedHandlers() abandoned}. The default is 5 seconds.
     */
    public Builder stopTimeout(Duration timeout) {
      stopTimeout = ScheduledDbClient.Builder.positive(timeout);
      return this;
    }

    /** Sets the factory for the threads of handlers, such as one for virtual threads. */
    public Builder threadFactory(ThreadFactory factory) {
      threads = factory;
      return this;
    }

    /**
     * Sets a listener for failed polls, which are retried in any case. It runs on a polling thread,
     * so it must not block or close the worker.
     */
    public Builder onPollFailure(Consumer<RuntimeException> listener) {
      onPollFailure = listener;
      return this;
    }

    /**
     * Starts the worker. This does not wait for the cluster.
     *
     * @throws IllegalStateException if there is no handler, or more than 100
     */
    public Worker start() {
      if (reservedSlots < 0
          || reservedSlots >= concurrency
          || !handlers.keySet().containsAll(reservedFor)) {
        throw new IllegalStateException(
            "%d slots are reserved for %s; expected 0 to %d slots for some of %s"
                .formatted(reservedSlots, reservedFor, concurrency - 1, handlers.keySet()));
      }
      Worker worker =
          new Worker(
              this,
              new WorkerSettings(
                  name,
                  new AtomicReference<>(checkedHandlers(handlers)),
                  new PrefetchLimit(prefetch),
                  stopTimeout,
                  heartbeatInterval,
                  onPollFailure));
      worker.pollers.forEach(LeasePoller::start);
      return worker;
    }
  }
}
