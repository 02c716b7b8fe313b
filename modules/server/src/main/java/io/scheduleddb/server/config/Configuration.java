package io.scheduleddb.server.config;

import io.scheduleddb.api.cluster.DiscoveryStrategy;
import io.scheduleddb.api.delivery.LogUrlTemplate;
import io.scheduleddb.api.delivery.TraceUrlTemplate;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.tracing.TracingOptions;
import io.scheduleddb.web.WebOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// A node's validated settings, with defaults applied.
///
/// @param node the node's unique, stable name
/// @param dataDirectory the directory for all data
/// @param publicUrl the base URL of the API, or null to derive it from each request
/// @param browsers the hosts and origins from which browsers may use the API
/// @param advertisedHost the host at which other nodes reach this node
/// @param access the authentication settings
/// @param tls the TLS settings, or null for plaintext connections
/// @param egress which receivers jobs may call, and how
/// @param secrets the keys for secrets and signatures
/// @param notifications the default notification rules, which a job or queue can override
/// @param tracing the tracing options, or null if tracing is off
/// @param warnings messages for the operator about ignored settings
public record Configuration(
    String node,
    Address http,
    @Nullable String publicUrl,
    @Nullable LogUrlTemplate logUrl,
    @Nullable TraceUrlTemplate traceUrl,
    WebOptions.Browsers browsers,
    Address raft,
    String advertisedHost,
    Path dataDirectory,
    Duration slotGap,
    Cluster cluster,
    AccessSettings access,
    @Nullable TlsSettings tls,
    Limits limits,
    EgressSettings egress,
    SecretSettings secrets,
    JobNotifications notifications,
    @Nullable TracingOptions tracing,
    Logging logging,
    List<String> warnings) {

  private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_%\\[\\]-]{1,253}");
  private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{8,512}");
  private static final String NO_TOKEN = "none";
  private static final Pattern OTHER_TOKEN = Pattern.compile(NO_TOKEN + "|" + TOKEN.pattern());
  private static final Duration SECOND = Duration.ofSeconds(1);

  /// An address to listen on.
  public record Address(String host, int port) {}

  /// Returns the TLS context for connections between nodes, or null if TLS is off.
  public @Nullable SSLContext link() {
    return tls == null ? null : tls.node().link();
  }

  /// Returns the credential for operator commands: the cluster token, otherwise the administrator's
  /// key, otherwise null.
  public @Nullable String operatorToken() {
    List<String> adminKeys = access.adminKeys().get();
    String token = cluster.token();
    return token == null && !adminKeys.isEmpty() ? adminKeys.getFirst() : token;
  }

  /// How this node finds and joins its cluster.
  ///
  /// @param token the shared secret that authenticates nodes to each other, or null
  /// @param otherTokens additional accepted tokens; an empty string means that nodes without a
  ///   token are accepted
  /// @param expect the number of nodes that form the cluster initially
  /// @param discovery how peers are found
  /// @param electionTimeout the minimum time without a message from the leader before an election
  public record Cluster(
      String name,
      @Nullable String token,
      Set<String> otherTokens,
      int expect,
      DiscoveryStrategy discovery,
      Finding finding,
      Duration electionTimeout) {}

  /// The settings of the discovery strategies. Unset values are null or empty.
  record Finding(
      List<String> peers,
      @Nullable String dnsName,
      @Nullable String namespace,
      @Nullable String service,
      int gossipPort) {}

  /// @param storage the disk usage at which new jobs are refused
  /// @param backupMaxAge zero if no backup is expected
  /// @param attempts the maximum attempts for jobs without retry settings, or null for the default
  ///   retry policy
  /// @param shutdown how long a shutdown waits for in-flight calls
  public record Limits(
      long jobs,
      StorageLimit storage,
      int inFlight,
      int inFlightPerHost,
      int catchUpRate,
      int requestBytes,
      Duration retention,
      EarlyPurge earlyPurge,
      AuditSummaries auditSummaries,
      Duration auditRetention,
      Duration backupMaxAge,
      @Nullable Integer attempts,
      Duration attemptTimeout,
      Duration shutdown) {}

  public record Logging(Level level, Format format) {}

  public enum Level {
    ERROR,
    WARN,
    INFO,
    DEBUG,
    TRACE
  }

  public enum Format {
    TEXT,
    JSON
  }

  /// @throws InvalidSettingException if a setting is invalid
  public static Configuration of(SettingSource settings) {
    String host = hostName();
    TracingSettings.Read tracing = TracingSettings.read(settings);
    Cluster cluster = cluster(settings);
    String publicUrl = PublicUrlParser.of(settings);
    String advertisedHost = settings.text(Setting.RAFT_ADVERTISE_HOST, host, HOST);
    List<String> ownHosts =
        Stream.concat(Stream.of(advertisedHost), cluster.finding().peers().stream()).toList();
    EgressSettings egress = EgressSettings.read(settings);
    return new Configuration(
        settings.text(Setting.NODE_ID, host, NODE_NAME),
        address(settings, Setting.HTTP_HOST, Setting.HTTP_PORT, 8080),
        publicUrl,
        logUrl(settings),
        traceUrl(settings),
        BrowserSettings.read(settings, publicUrl, ownHosts),
        address(settings, Setting.RAFT_HOST, Setting.RAFT_PORT, 7000),
        advertisedHost,
        directory(settings),
        settings.duration(Setting.SLOT_GAP, Duration.ofSeconds(10), SECOND, Duration.ofHours(1)),
        cluster,
        AccessSettings.of(settings, cluster.token(), cluster.discovery().name().equals("none")),
        TlsSettings.read(settings, advertisedHost, cluster),
        limits(settings),
        egress,
        SecretSettings.read(settings),
        NotificationSettings.read(settings),
        tracing.options(),
        new Logging(
            settings.choice(Setting.LOG_LEVEL, Level.INFO, Level.class),
            settings.choice(Setting.LOG_FORMAT, Format.TEXT, Format.class)),
        Stream.of(settings.warnings(), tracing.warnings(), egress.warnings())
            .flatMap(List::stream)
            .toList());
  }

  /// Port 0 selects any free port.
  private static Address address(
      SettingSource settings, Setting host, Setting port, int defaultPort) {
    return new Address(
        settings.text(host, "0.0.0.0", HOST), (int) settings.number(port, defaultPort, 0, 65_535));
  }

  private static @Nullable LogUrlTemplate logUrl(SettingSource settings) {
    String text = settings.get(Setting.LOG_URL_TEMPLATE);
    if (text != null && !LogUrlTemplate.isValid(text)) {
      throw InvalidSettingException.of(
          Setting.LOG_URL_TEMPLATE,
          text,
          "an http or https URL with only these placeholders after its host: {"
              + String.join("}, {", LogUrlTemplate.PLACEHOLDERS)
              + "}");
    }
    return text == null ? null : new LogUrlTemplate(text);
  }

  private static @Nullable TraceUrlTemplate traceUrl(SettingSource settings) {
    String text = settings.get(Setting.TRACE_URL_TEMPLATE);
    if (text != null && !TraceUrlTemplate.isValid(text)) {
      throw InvalidSettingException.of(
          Setting.TRACE_URL_TEMPLATE,
          text,
          "an http or https URL with the placeholder {trace_id} after its host");
    }
    return text == null ? null : new TraceUrlTemplate(text);
  }

  private static Cluster cluster(SettingSource settings) {
    DiscoveryStrategy discovery = discovery(settings);
    int alone = discovery.name().equals("none") ? 1 : 3;
    String token =
        settings.secret(Setting.CLUSTER_TOKEN, TOKEN, "8 to 512 visible ASCII characters");
    return new Cluster(
        settings.text(Setting.CLUSTER_NAME, "scheduled-db", NODE_NAME),
        token,
        otherTokens(settings, token),
        (int) settings.number(Setting.BOOTSTRAP_EXPECT, alone, 1, 7),
        discovery,
        new Finding(
            peers(settings.get(Setting.PEERS)),
            settings.get(Setting.DNS_NAME),
            settings.get(Setting.KUBERNETES_NAMESPACE),
            settings.get(Setting.KUBERNETES_SERVICE_NAME),
            (int) settings.number(Setting.GOSSIP_PORT, 7946, 1, 65_535)),
        settings.duration(
            Setting.ELECTION_TIMEOUT,
            Duration.ofMillis(500),
            Duration.ofMillis(100),
            Duration.ofMinutes(1)));
  }

  private static Set<String> otherTokens(SettingSource settings, @Nullable String token) {
    String other =
        settings.secret(
            Setting.CLUSTER_TOKEN_ALSO, OTHER_TOKEN, "none, or 8 to 512 visible ASCII characters");
    if (other == null) {
      return Set.of();
    }
    if (token == null) {
      throw new InvalidSettingException("CLUSTER_TOKEN_ALSO needs CLUSTER_TOKEN");
    }
    return Set.of(other.equals(NO_TOKEN) ? "" : other);
  }

  private static List<String> peers(@Nullable String value) {
    return value == null
        ? List.of()
        : Arrays.stream(value.split(",")).map(String::strip).filter(s -> !s.isEmpty()).toList();
  }

  private static DiscoveryStrategy discovery(SettingSource settings) {
    String value = settings.get(Setting.DISCOVERY_STRATEGY);
    String strategy = value == null ? "none" : value.toLowerCase(Locale.ROOT);
    List<DiscoveryStrategy> known =
        ServiceLoader.load(DiscoveryStrategy.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();
    return known.stream()
        .filter(each -> each.name().equals(strategy))
        .findFirst()
        .orElseThrow(() ->
            InvalidSettingException.of(
                Setting.DISCOVERY_STRATEGY,
                strategy,
                "one of " + known.stream().map(DiscoveryStrategy::name).toList()));
  }

  private static Path directory(SettingSource settings) {
    String value = settings.get(Setting.DATA_DIR);
    return settings.path(Setting.DATA_DIR, value == null ? "data" : value);
  }

  private static Limits limits(SettingSource settings) {
    return new Limits(
        settings.number(Setting.QUEUE_JOB_LIMIT, 10_000_000, 1, 1_000_000_000),
        storageLimit(settings),
        (int) settings.number(Setting.MAX_IN_FLIGHT, 1024, 1, 100_000),
        (int) settings.number(Setting.MAX_IN_FLIGHT_PER_HOST, 128, 1, 100_000),
        (int) settings.number(Setting.CATCH_UP_RATE, 500, 1, 100_000),
        settings.bytes(Setting.MAX_REQUEST_BODY_SIZE, 1 << 20, 1 << 10, 32 << 20),
        settings.duration(
            Setting.EXECUTION_HISTORY_RETENTION,
            Duration.ofHours(720),
            Duration.ofMinutes(1),
            Duration.ofDays(3660)),
        settings.choice(Setting.EARLY_HISTORY_PURGE, EarlyPurge.ON, EarlyPurge.class),
        settings.choice(Setting.AUDIT_SUMMARIES, AuditSummaries.ON, AuditSummaries.class),
        settings.duration(
            Setting.AUDIT_RETENTION,
            Duration.ofHours(720),
            Duration.ofMinutes(1),
            Duration.ofDays(3660)),
        settings.duration(
            Setting.BACKUP_MAX_AGE, Duration.ZERO, Duration.ZERO, Duration.ofDays(366)),
        settings.get(Setting.MAX_EXECUTION_ATTEMPTS) == null
            ? null
            : (int) settings.number(Setting.MAX_EXECUTION_ATTEMPTS, 5, 1, 100),
        settings.duration(
            Setting.JOB_EXECUTION_TIMEOUT,
            Duration.ofSeconds(30),
            Duration.ofMillis(1),
            Duration.ofHours(1)),
        settings.duration(
            Setting.SHUTDOWN_TIMEOUT, Duration.ofSeconds(20), Duration.ZERO, Duration.ofHours(1)));
  }

  private static StorageLimit storageLimit(SettingSource settings) {
    String value = settings.get(Setting.QUEUE_STORAGE_LIMIT);
    StorageLimit limit = value == null ? StorageLimit.DEFAULT : StorageLimit.parse(value);
    if (limit == null) {
      throw InvalidSettingException.of(
          Setting.QUEUE_STORAGE_LIMIT, String.valueOf(value), StorageLimit.SHAPE);
    }
    return limit;
  }

  private static String hostName() {
    String name = System.getenv("HOSTNAME");
    if (name != null && NODE_NAME.matcher(name).matches()) {
      return name;
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
