package io.scheduleddb.client;

import io.scheduleddb.client.http.ClientCertificate;
import io.scheduleddb.client.http.ConnectionPool;
import io.scheduleddb.client.http.HttpProxy;
import io.scheduleddb.client.http.NodeClient;
import io.scheduleddb.client.http.RetryLimits;
import io.scheduleddb.client.http.ServerTrust;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the Java client.
 *
 * <pre>{@code
 * ScheduledDbClient client = ScheduledDbClient.of("http://localhost:8080");
 *
 * Job job =
 *     client.jobs().create(
 *         NewJob.in(Duration.ofHours(1))
 *             .webhookUrl("http://localhost:9000/remind")
 *             .payload(Map.of("text", "Call Ada")));
 * System.out.println(job.id() + " is due at " + job.nextDue().orElseThrow());
 * }</pre>
 *
 * <p>Create one client and share it: it is thread-safe. It does not need to be closed, because idle
 * connections and threads are released automatically.
 */
public final class ScheduledDbClient {
  /** The namespace of requests that specify none. */
  static final String DEFAULT = "default";

  private final Requests requests;

  /** Sends lease reports, which belong to no namespace and must not wait for other requests. */
  private final Requests clusterWide;

  private final Jobs jobs;
  private final Executions executions;
  private final Queues queues;
  private final Notifications notifications;

  private ScheduledDbClient(Requests requests, Requests clusterWide, boolean combinesCreates) {
    this.clusterWide = clusterWide.independent();
    this.requests = requests;
    jobs = new Jobs(new AsyncJobs(requests, combinesCreates));
    executions = new Executions(new AsyncExecutions(requests));
    queues = new Queues(new AsyncQueues(requests));
    notifications = new Notifications(new AsyncNotifications(requests));
  }

  /**
   * Creates a client with default settings and no API key.
   *
   * @param nodes the base URLs of nodes or proxies, such as {@code http://localhost:8080}. If you
   *     pass several, the client fails over between them.
   * @throws IllegalArgumentException if there is no URL, or one is invalid
   */
  public static ScheduledDbClient of(String... nodes) {
    return builder(nodes).build();
  }

  /**
   * Returns a builder for a client with custom settings.
   *
   * @param nodes the base URLs, as for {@link #of}
   */
  public static Builder builder(String... nodes) {
    return new Builder(nodes);
  }

  /** Creates a job of a task that runs now. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload) {
    return enqueue(task, payload, NewJob.now());
  }

  /** Creates a job of a task that runs after a delay. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload, Duration delay) {
    return enqueue(task, payload, NewJob.in(delay));
  }

  /**
   * Creates a job of a task, like {@link Jobs#enqueue}.
   *
   * @param settings the time and further fields, such as {@code NewJob.now().uniqueKey("order-7")}
   * @throws IllegalArgumentException if neither the task nor the settings have a queue
   */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload, NewJob settings, RequestOption... options) {
    NewJob job = task.job(payload, settings);
    if (job.fields().get("queue") == null) {
      throw new IllegalArgumentException(
          task + " has no queue; define it with withQueue, or in Spring use ScheduledDbJobs");
    }
    EnqueuedJob stored = jobs.enqueue(job, options);
    String queue = String.valueOf(job.fields().get("queue"));
    StoredJobHandle.Duplicate duplicate =
        stored.isDuplicate()
            ? new StoredJobHandle.Duplicate(stored.isKnownAs(queue, task.name()))
            : null;
    return new StoredJobHandle<>(
        requests, jobs, task, stored.id(), duplicate, stored.scheduledAt());
  }

  /** Returns the handle of an existing job of a task. This sends no request. */
  public <R extends @Nullable Object> JobHandle<R> job(Task<?, R> task, String id) {
    return new StoredJobHandle<>(requests, jobs, task, id, /* duplicate= */ null, null);
  }

  /** Returns the operations on jobs. */
  public Jobs jobs() {
    return jobs;
  }

  /** Returns the operations on executions across all jobs. */
  public Executions executions() {
    return executions;
  }

  /** Returns the operations on queues. */
  public Queues queues() {
    return queues;
  }

  /** Returns the operations that send test notifications. */
  public Notifications notifications() {
    return notifications;
  }

  /** Returns the operations on the leases of workers and callback receivers. */
  public Leases leases() {
    return new Leases(requests, clusterWide);
  }

  /**
   * Returns a builder for a worker that runs the jobs of a queue in this process.
   *
   * @throws IllegalArgumentException if the name is not a valid queue name
   */
  public Worker.Builder worker(String queue) {
    return new Worker.Builder(requests, clusterWide, queue);
  }

  /** Returns a builder for a runner of {@code completion: callback} jobs. */
  public CallbackRunner.Builder callbackRunner() {
    return new CallbackRunner.Builder(clusterWide);
  }

  /** Returns the W3C {@code traceparent} that a request from this thread would have now. */
  public Optional<String> currentTraceparent() {
    return requests.currentTraceparent();
  }

  /** Returns the codec that converts payloads, results and checkpoints. */
  public PayloadCodec payloadCodec() {
    return requests.codec();
  }

  /**
   * Sends any request and waits for the response.
   *
   * @throws ApiException if the server rejects the request
   * @throws NoAnswerException if no node responds within the time limit
   */
  public ApiResponse send(ApiRequest request) {
    return Requests.await(sendAsync(request));
  }

  /** Runs {@link #send} asynchronously. */
  public CompletableFuture<ApiResponse> sendAsync(ApiRequest request) {
    // The caller's session belongs to no namespace.
    boolean isSession = request.target().equals("/session");
    return (isSession ? clusterWide : requests).send(request, Function.identity());
  }

  /** Configures a client. Each setter returns the same instance. */
  public static final class Builder {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final List<URI> nodes = new ArrayList<>();
    private final Map<String, String> headers = new LinkedHashMap<>();
    private String namespace = DEFAULT;
    private Duration timeLimit = Duration.ofSeconds(10);
    private @Nullable SSLContext tls;
    private @Nullable Path authorities;
    private @Nullable ClientCertificate certificate;
    private @Nullable HttpProxy proxy;
    private PayloadCodec codec = PayloadCodec.plain();
    private boolean combinesCreates = true;
    private Supplier<@Nullable String> tracer = () -> null;

    private Builder(String... nodes) {
      if (nodes.length == 0) {
        throw new IllegalArgumentException("at least one node URL is required");
      }
      for (String node : nodes) {
        this.nodes.add(address(node));
      }
    }

    private static URI address(String text) {
      String hint = "";
      try {
        URI uri = URI.create(text.replaceFirst("/+$", ""));
        boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        boolean isPlain =
            uri.getUserInfo() == null && uri.getQuery() == null && uri.getFragment() == null;
        if (isHttp && isPlain && uri.getHost() != null) {
          return uri;
        }
        if (String.valueOf(uri.getAuthority()).contains("_")) {
          hint = ". Java's HTTP client does not support host names with an underscore";
        }
      } catch (IllegalArgumentException e) {
        // Reported below.
      }
      throw new IllegalArgumentException(
          "\"" + text + "\" must be a URL such as https://scheduler.example.com" + hint);
    }

    static Duration positive(Duration limit) {
      if (limit.isNegative() || limit.isZero()) {
        throw new IllegalArgumentException("the time limit must be positive, but is " + limit);
      }
      return limit;
    }

    /**
     * Sets the namespace of all requests. The default is {@code default}. The namespace also
     * applies to {@link ScheduledDbClient#send}, so cluster-wide paths such as {@code /namespaces}
     * and {@code /cluster} need a client without a namespace.
     *
     * @throws IllegalArgumentException if the name is not a valid namespace name
     */
    public Builder namespace(String name) {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "invalid namespace \""
                + name
                + "\": expected 1 to 63 lowercase letters, digits and inner hyphens");
      }
      namespace = name;
      return this;
    }

    /** Sends this API key with every request. */
    public Builder apiKey(String key) {
      headers.put("Authorization", "Bearer " + key.strip());
      return this;
    }

    /** Sends this header with every request. */
    public Builder header(String name, String value) {
      headers.put(name, value);
      return this;
    }

    /**
     * Sets the total time limit for a request, over all attempts on all nodes. The default is 10
     * seconds. Batches and bulk actions get twelve times as long.
     */
    public Builder timeLimit(Duration limit) {
      timeLimit = positive(limit);
      return this;
    }

    /**
     * Trusts only the certificate authorities in a PEM file, instead of the JDK's trust store.
     *
     * @throws IllegalArgumentException if the file contains no readable certificate
     */
    public Builder trust(Path authorities) {
      tls = ServerTrust.of(authorities, certificate);
      this.authorities = authorities;
      return this;
    }

    /**
     * Presents a client certificate to servers that ask for one.
     *
     * @param chain a PEM file with the certificate, followed by any intermediate certificates
     * @param key a PEM file with the unencrypted PKCS #8 key, which can be the same file
     * @throws IllegalArgumentException if a file is invalid, or the key belongs to another
     *     certificate
     * @throws IllegalStateException if {@link #sslContext} is set
     */
    public Builder clientCertificate(Path chain, Path key) {
      if (tls != null && authorities == null && certificate == null) {
        throw conflictingTls();
      }
      certificate = ClientCertificate.read(chain, key);
      tls = ServerTrust.of(authorities, certificate);
      return this;
    }

    /**
     * Sets the TLS context, for example one from a key store. It replaces {@link #trust}.
     *
     * @throws IllegalStateException if {@link #clientCertificate} is set
     */
    public Builder sslContext(SSLContext context) {
      if (certificate != null) {
        throw conflictingTls();
      }
      tls = context;
      authorities = null;
      return this;
    }

    private static IllegalStateException conflictingTls() {
      return new IllegalStateException(
          "both sslContext and clientCertificate are set; add the certificate to the context instead");
    }

    /**
     * Sends all requests, including those of workers, through a forward proxy. By default, the
     * JVM's settings such as {@code https.proxyHost} apply.
     *
     * @param url {@code http://HOST:PORT}, optionally with a user and a password. For HTTPS nodes,
     *     a password needs an empty system property {@code jdk.http.auth.tunneling.disabledSchemes}
     * @throws IllegalArgumentException if the URL is invalid
     */
    public Builder proxy(String url) {
      proxy = HttpProxy.of(url);
      return this;
    }

    /**
     * Connects a tracer other than OpenTelemetry, which needs no configuration.
     *
     * @param currentSpan returns the calling thread's span as a W3C {@code traceparent}. If that is
     *     null or invalid, the client uses OpenTelemetry's span, if any
     */
    public Builder traceparent(Supplier<@Nullable String> currentSpan) {
      tracer = currentSpan;
      return this;
    }

    /** Sets the codec that converts payloads, results and checkpoints to and from JSON. */
    public Builder payloadCodec(PayloadCodec codec) {
      this.codec = codec;
      return this;
    }

    /**
     * Sets whether concurrent calls of {@link Jobs#create} are combined into batches. The default
     * is true.
     */
    public Builder combineCreates(boolean isEnabled) {
      combinesCreates = isEnabled;
      return this;
    }

    /** Creates the client. */
    public ScheduledDbClient build() {
      ConnectionPool http = connections(nodes, tls, proxy);
      String path = namespace.equals(DEFAULT) ? "" : "/namespaces/" + namespace;
      List<URI> urls = nodes.stream().map(each -> URI.create(each + path)).toList();
      return new ScheduledDbClient(requests(http, urls), requests(http, nodes), combinesCreates);
    }

    /** Is static, so that later changes to the builder don't reach the client. */
    private static ConnectionPool connections(
        List<URI> nodes, @Nullable SSLContext tls, @Nullable HttpProxy proxy) {
      return new ConnectionPool(() -> NodeClient.newHttpClient(nodes, tls, proxy, CONNECT_TIMEOUT));
    }

    private Requests requests(ConnectionPool http, List<URI> urls) {
      Map<String, String> all = new LinkedHashMap<>(headers);
      if (proxy != null) {
        all.putAll(proxy.headers(urls));
      }
      return new Requests(
          new NodeClient(http, urls, all, RetryLimits.NONE), timeLimit, codec, tracer);
    }
  }
}
