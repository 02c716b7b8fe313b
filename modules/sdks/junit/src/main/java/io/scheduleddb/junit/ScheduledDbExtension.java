package io.scheduleddb.junit;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that runs a node with a manually advanced clock, and a receiver for its calls.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ScheduledDbExtension scheduler =
 *     ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");
 *
 * @Test
 * void sendsTheReportEveryWorkday() {
 *   scheduler.client().jobs().create(
 *       NewJob.cron("0 9 * * MON-FRI", ZoneId.of("Europe/Berlin"))
 *           .webhookUrl(scheduler.receiver().url("/report")));
 *   scheduler.advance(Duration.ofDays(30));
 *   scheduler.receiver().assertCalls("/report", 22);
 * }
 * }</pre>
 *
 * <p>In a static field, the extension starts one node for the test class and calls {@link #reset()}
 * before each test. In an instance field, it starts a node for each test. Tests that share a node
 * must not run concurrently. Classes that inherit a static field share its node, so a cached Spring
 * context keeps working.
 *
 * <p>The system property {@code scheduled-db.program} or the environment variable {@code
 * SCHEDULED_DB} can name the executable, the portable jar, or the URL of a running test node.
 * Otherwise, the extension runs the jar in the artifact {@code scheduled-db-test}, or else {@code
 * scheduled-db} from the path or {@code /usr/bin}. A jar needs an installed JDK 25.
 */
public final class ScheduledDbExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  /** This timeout is long because one advance can make many calls, and each may time out. */
  private static final Duration ADVANCE_TIMEOUT = Duration.ofMinutes(10);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
  private static final int DEFAULT_MAX_CALLS = 100_000;
  private static final int MAX_CALLS = 1_000_000;

  private final @Nullable Instant start;
  private final List<String> flags;
  private final Map<String, String> secrets;
  private final PayloadCodec codec;
  private final int maxCalls;
  private final TestNodeLocation location;
  private final TestNodeHolder node;
  private final List<Worker> workers = new CopyOnWriteArrayList<>();

  /** The nesting depth of the running test classes that share the node. */
  private int classes;

  /** Whether an application may have been configured with the node's URL. */
  private volatile boolean isUrlKnown;

  private ScheduledDbExtension(
      @Nullable Instant start,
      List<String> flags,
      Map<String, String> secrets,
      PayloadCodec codec,
      int maxCalls,
      TestNodeLocation location) {
    this.secrets = secrets;
    this.start = start;
    this.flags = flags;
    this.codec = codec;
    this.maxCalls = maxCalls;
    this.location = location;
    this.node = new TestNodeHolder(start, flags, codec, location);
  }

  /** Creates an extension whose clock starts at the time when the node starts. */
  public static ScheduledDbExtension start() {
    return new ScheduledDbExtension(
        null,
        List.of(),
        Map.of(),
        PayloadCodec.plain(),
        DEFAULT_MAX_CALLS,
        TestNodeLocation.DEFAULT);
  }

  /**
   * Creates an extension whose clock starts at a fixed instant in every test, so that weekdays and
   * daylight saving time do not depend on when the test runs.
   *
   * @param instant an ISO 8601 timestamp with an offset, such as {@code 2027-03-01T00:00:00Z}
   */
  public static ScheduledDbExtension startingAt(String instant) {
    return startingAt(OffsetDateTime.parse(instant).toInstant());
  }

  /** Creates an extension whose clock starts at this instant in every test. */
  public static ScheduledDbExtension startingAt(Instant instant) {
    return new ScheduledDbExtension(
        instant,
        List.of(),
        Map.of(),
        PayloadCodec.plain(),
        DEFAULT_MAX_CALLS,
        TestNodeLocation.DEFAULT);
  }

  /**
   * Returns a copy of this extension whose node has another setting. {@code scheduled-db dev
   * --help} lists the supported settings.
   *
   * @param name the setting's name, such as {@code SIGNING_SECRET} or {@code --signing-secret}
   */
  public ScheduledDbExtension withSetting(String name, String value) {
    String flag = name.replaceFirst("^--", "").toLowerCase(Locale.ROOT).replace('_', '-');
    List<String> all = new ArrayList<>(flags);
    all.add("--" + flag + "=" + value);
    return new ScheduledDbExtension(start, List.copyOf(all), secrets, codec, maxCalls, location);
  }

  /** Returns a copy of this extension whose node has this secret in every test. */
  public ScheduledDbExtension withSecret(String name, String value) {
    Map<String, String> all = new HashMap<>(secrets);
    all.put(name, value);
    return new ScheduledDbExtension(start, flags, Map.copyOf(all), codec, maxCalls, location);
  }

  /** Returns a copy of this extension whose {@link #client()} converts payloads with this codec. */
  public ScheduledDbExtension withPayloadCodec(PayloadCodec codec) {
    return new ScheduledDbExtension(start, flags, secrets, codec, maxCalls, location);
  }

  /**
   * Returns a copy of this extension in which an advance of the clock fails after this many calls
   * and leases. The default is 100,000.
   *
   * @throws IllegalArgumentException if the limit is not between 1 and 1,000,000
   */
  public ScheduledDbExtension withMaxCalls(int limit) {
    if (limit < 1 || limit > MAX_CALLS) {
      throw new IllegalArgumentException(
          "the limit on calls is " + limit + "; expected 1 to " + MAX_CALLS);
    }
    return new ScheduledDbExtension(start, flags, secrets, codec, limit, location);
  }

  /**
   * Returns a copy of this extension that uses a running test node instead of starting one. It
   * deletes the node's data before each test, and leaves the node running.
   */
  public ScheduledDbExtension connectTo(String url) {
    return connectTo(() -> url);
  }

  /**
   * Like {@link #connectTo(String)}, for a URL that is known only after a container has started.
   */
  public ScheduledDbExtension connectTo(Supplier<String> url) {
    return at(
        new TestNodeLocation(
            () -> Objects.requireNonNull(url.get(), "the test node's URL is null"),
            location.receiverHost()));
  }

  /**
   * Returns a copy of this extension whose {@link #receiver()} listens on all interfaces, so that a
   * node in a container can call it.
   *
   * @param host the node's name for this machine, such as {@code host.docker.internal}
   * @throws IllegalArgumentException if this is not a host name or an IP address
   */
  public ScheduledDbExtension withReceiverHost(String host) {
    if (!host.matches("[\\w.-]+|\\[[\\p{XDigit}:]+]")) {
      throw new IllegalArgumentException(
          "the receiver's host is \"" + host + "\"; expected a name without a scheme or port");
    }
    return at(new TestNodeLocation(location.url(), host));
  }

  private ScheduledDbExtension at(TestNodeLocation other) {
    return new ScheduledDbExtension(start, flags, secrets, codec, maxCalls, other);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (classes++ == 0) {
      node.open();
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (classes > 0) {
      reset();
    } else {
      node.open();
      storeSecrets();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    workers.forEach(Worker::close);
    workers.clear();
    if (classes == 0) {
      node.close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (--classes > 0) {
      return;
    }
    if (isUrlKnown) {
      node.park();
    } else {
      node.close();
    }
  }

  private TestNodeHolder.Running running() {
    TestNodeHolder.Running running = node.running();
    if (running == null) {
      throw new IllegalStateException(
          "no test is running: register the extension with @RegisterExtension, and use it in tests");
    }
    return running;
  }

  /** Returns a client connected to the node. */
  public ScheduledDbClient client() {
    return running().client();
  }

  /**
   * Returns the node's base URL, for configuring the application under test. This starts the node
   * if necessary. In a static field, the URL stays the same for all test classes that share it.
   */
  public synchronized String url() {
    isUrlKnown = true;
    return (node.running() == null ? node.open() : running()).url();
  }

  /**
   * Starts a worker, and closes it after the test. {@link #advance} waits for its handlers.
   *
   * @param builder a builder from {@code client().worker(queue)}
   */
  public Worker startWorker(Worker.Builder builder) {
    Worker worker =
        builder.heartbeatInterval(Duration.ofMillis(100)).shutdownTimeout(Duration.ZERO).start();
    workers.add(worker);
    if (!worker.pollNow(CONNECT_TIMEOUT)) {
      throw new IllegalStateException(
          "the worker can't poll the node", worker.pollFailure().orElse(null));
    }
    return worker;
  }

  /** Returns a clock that shows the node's time in UTC, for the application under test. */
  public Clock clock() {
    return new TestNodeClock(this::now, ZoneOffset.UTC);
  }

  /** Returns the receiver that records the calls of jobs. */
  public CallReceiver receiver() {
    return running().receiver();
  }

  /** Returns the node's current time, which changes only when the test advances it. */
  public Instant now() {
    return now(client().send(ApiRequest.get("/test/clock")).json());
  }

  private static Instant now(JsonObject clock) {
    return clock.instant("now").orElseThrow();
  }

  /**
   * Advances the clock and waits until every call that became due has been made. Calls happen in
   * scheduled order, and retries and limits apply as in production.
   *
   * @return the calls that the {@link #receiver()} got during that time
   */
  public List<ReceivedCall> advance(Duration span) {
    return move(ApiRequest.post("/test/clock").field("advance", span.toString()));
  }

  /**
   * Advances the clock to an instant, in the same way as {@link #advance}.
   *
   * @return the calls that the {@link #receiver()} got during that time
   */
  public List<ReceivedCall> advanceTo(Instant instant) {
    return move(ApiRequest.post("/test/clock").field("now", instant.toString()));
  }

  /**
   * Advances the clock as if the node had been down. Each job's misfire policy decides which of its
   * overdue executions are delivered.
   *
   * @return the calls that the {@link #receiver()} got after the outage
   */
  public List<ReceivedCall> advanceThroughOutage(Duration span) {
    return move(
        ApiRequest.post("/test/clock").field("advance", span.toString()).field("outage", true));
  }

  /**
   * Sends an event to a one-time job, and waits until its handler has acted on it. The clock stays
   * where it is.
   *
   * @return false if the name already had a value
   */
  public boolean sendEvent(String jobId, String name, @Nullable Object value) {
    return send(jobId, name, value);
  }

  /**
   * Sends an event with an ID, which queues up behind the others of its name.
   *
   * @return false if the job already had an event with this name and ID
   */
  public boolean sendEvent(String jobId, String name, @Nullable Object value, String id) {
    return send(jobId, name, value, RequestOption.eventId(id));
  }

  private boolean send(
      String jobId, String name, @Nullable Object value, RequestOption... options) {
    advance(Duration.ZERO);
    boolean isApplied = client().jobs().sendEvent(jobId, name, value, options);
    advance(Duration.ZERO);
    return isApplied;
  }

  private List<ReceivedCall> move(ApiRequest request) {
    CallReceiver receiver = receiver();
    int before = receiver.calls().size();
    client().send(request.field("max_calls", maxCalls).timeLimit(ADVANCE_TIMEOUT));
    List<ReceivedCall> calls = receiver.calls();
    return calls.subList(before, calls.size());
  }

  /**
   * Makes calls take a given time on the node's clock, even though their receiver responds
   * immediately. Use this to test overlaps and timeouts.
   *
   * @param url a prefix of the URLs that are affected
   * @param duration the simulated duration of each call
   */
  public void callsTake(String url, Duration duration) {
    client()
        .send(
            ApiRequest.put("/test/call-duration")
                .field("url", url)
                .field("duration", duration.toString()));
  }

  /** Deletes all jobs, clears the receiver, and resets the clock to its starting time. */
  public void reset() {
    running().reset();
    storeSecrets();
  }

  private void storeSecrets() {
    secrets.forEach(
        (name, value) -> client().send(ApiRequest.put("/secrets", name).field("value", value)));
  }
}
