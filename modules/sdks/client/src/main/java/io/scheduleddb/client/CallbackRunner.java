package io.scheduleddb.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work of {@code completion: callback} jobs in the background of a receiver. It sends the
 * heartbeats and reports the outcome, as a {@link Worker} does.
 *
 * <pre>{@code
 * CallbackRunner runner = client.callbackRunner().concurrency(4).start();
 *
 * // For each call, respond with the returned status:
 * int status = runner.accept(body, headers, job -> job.progress(0.5, "exporting"));
 * }</pre>
 */
public final class CallbackRunner implements AutoCloseable {
  private static final int ACCEPTED = 202;
  private static final int UNAVAILABLE = 503;

  private final HandlerPool pool;
  private final Semaphore slots;
  private final Duration heartbeatInterval;
  private final Duration shutdownTimeout;
  private final @Nullable WebhookVerifier verifier;

  /** The running handlers, by {@code webhook-id}. */
  private final Map<String, Running> running = new HashMap<>();

  /** A running handler, and the fence of the call whose token it uses. */
  private record Running(LeaseState state, long fence) {}

  private CallbackRunner(Builder builder) {
    slots = new Semaphore(builder.concurrency);
    heartbeatInterval = builder.heartbeatInterval;
    shutdownTimeout = builder.shutdownTimeout;
    verifier = builder.verifier;
    pool =
        new HandlerPool(
            builder.requests.independent(),
            /* origin= */ null,
            builder.concurrency,
            builder.threads,
            builder.interceptors,
            slots::release);
  }

  /**
   * Starts a handler for a call. If the execution's handler is already running here, it continues
   * under the new call's lease and no second one starts.
   *
   * @param body the raw request body
   * @param header a case-insensitive header lookup, such as a servlet's {@code request::getHeader}
   * @return the status to respond with: 202, or 503 if the runner is full or closed
   * @throws WebhookException if the call has no lease or fails verification
   */
  public int accept(byte[] body, Function<String, @Nullable String> header, WorkHandler handler) {
    WebhookCall call =
        verifier == null ? WebhookCall.read(body, header) : verifier.verify(body, header);
    JsonObject lease = CallbackCall.lease(call, body, new WebhookHeaders(header));
    return start(call.id(), lease, handler) ? ACCEPTED : UNAVAILABLE;
  }

  /**
   * Starts a handler for a call, as {@link #accept(byte[], Function, WorkHandler)} does.
   *
   * @param headers maps case-insensitive names to a string or a list of strings
   */
  public int accept(byte[] body, Map<String, ?> headers, WorkHandler handler) {
    return accept(body, WebhookHeaders.of(headers)::find, handler);
  }

  private synchronized boolean start(String id, JsonObject lease, WorkHandler handler) {
    String token = lease.string("token").orElseThrow();
    long fence = lease.integer("fence").orElseThrow();
    Running earlier = running.get(id);
    if (earlier != null && fence < earlier.fence) {
      // This call was delayed. Its token is no longer valid, and would stop the handler.
      return true;
    }
    if (earlier != null) {
      running.put(id, new Running(earlier.state, fence));
      return earlier.state.adopt(token);
    }
    if (pool.holds(token)) {
      // A new leader has repeated the call before it received the outcome.
      return true;
    }
    if (pool.isBackedUp() || !slots.tryAcquire()) {
      return false;
    }
    Duration stopTimeout = handler.stopTimeout().orElse(HandlerPool.DEFAULT_STOP_TIMEOUT);
    LeaseState state = new LeaseState(lease, heartbeatInterval, stopTimeout);
    if (pool.start(lease, state, handler, () -> false, () -> ended(id), () -> {}).isPresent()) {
      slots.release();
      return false;
    }
    running.put(id, new Running(state, fence));
    return true;
  }

  private synchronized void ended(String id) {
    running.remove(id);
  }

  /** Returns the handlers that have ignored their stop signal and are still running. */
  public List<AbandonedHandler> abandonedHandlers() {
    return pool.abandoned().list();
  }

  /** Rejects new calls and waits for the running handlers, as {@link Worker#close} does. */
  @Override
  public void close() {
    try {
      pool.drain(shutdownTimeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    pool.close();
  }

  /** Configures a runner. Each setter returns the same instance. */
  public static final class Builder {
    private final Requests requests;
    private final List<HandlerInterceptor> interceptors = new ArrayList<>();
    private int concurrency = 10;
    private Duration heartbeatInterval = Duration.ofSeconds(2);
    private Duration shutdownTimeout = Duration.ofSeconds(20);
    private ThreadFactory threads = HandlerPool.platformThreads();
    private @Nullable WebhookVerifier verifier;

    Builder(Requests requests) {
      this.requests = requests;
    }

    /** Accepts only calls with a valid signature. */
    public Builder verifier(WebhookVerifier verifier) {
      this.verifier = verifier;
      return this;
    }

    /** Adds an interceptor for all handlers. The first one added is the outermost. */
    public Builder intercept(HandlerInterceptor interceptor) {
      interceptors.add(interceptor);
      return this;
    }

    /** Sets the maximum number of handlers that run at once. The default is 10. */
    public Builder concurrency(int handlers) {
      concurrency = Worker.Builder.checkedConcurrency(handlers);
      return this;
    }

    /**
     * Sets the time between heartbeats. The default is 2 seconds, which suits every {@code
     * heartbeat_timeout}.
     */
    public Builder heartbeatInterval(Duration interval) {
      heartbeatInterval = ScheduledDbClient.Builder.positive(interval);
      return this;
    }

    /** Sets how long {@link CallbackRunner#close} lets handlers run. The default is 20 seconds. */
    public Builder shutdownTimeout(Duration timeout) {
      shutdownTimeout = timeout;
      return this;
    }

    /** Sets the factory for the threads of handlers, such as one for virtual threads. */
    public Builder threadFactory(ThreadFactory factory) {
      threads = factory;
      return this;
    }

    /** Creates the runner. */
    public CallbackRunner start() {
      return new CallbackRunner(this);
    }
  }
}
