package io.scheduleddb.server.config;

import io.scheduleddb.api.cluster.DiscoveryStrategy;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.tracing.TracingOptions;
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
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// What a node is started with: the settings that were given, and the defaults of the others; every
/// value understood and in range.
///
/// @param node its unique, stable name
/// @param dataDirectory where everything is kept
/// @param publicUrl where clients reach the API; null: where they say
/// @param advertisedHost where the other nodes reach this one
/// @param access who may use the API
/// @param tls null: nodes and clients speak in the clear
/// @param egress which receivers jobs may call, and how
/// @param secrets what jobs may keep secret
/// @param notices who is told how jobs end, where neither they nor their queues say it
/// @param tracing null: no traces
/// @param warnings what the operator is to know about settings that weren't used
public record Configuration(
    String node,
    Address http,
    @Nullable String publicUrl,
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
    JobNotices notices,
    @Nullable TracingOptions tracing,
    Logging logging,
    List<String> warnings) {

  private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_%\\[\\]-]{1,253}");
  private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{8,512}");
  private static final String NO_TOKEN = "none";
  private static final Pattern OTHER_TOKEN = Pattern.compile(NO_TOKEN + "|" + TOKEN.pattern());
  private static final Duration SECOND = Duration.ofSeconds(1);

  /// Where to listen.
  public record Address(String host, int port) {}

  /// By what other nodes are known, and this one to them; null: by nothing.
  public @Nullable SSLContext link() {
    return tls == null ? null : tls.node().context();
  }

  /// By what operators' commands are let in: the cluster's token, or else the administrator's key;
  /// null when there is neither.
  public @Nullable String operatorToken() {
    List<String> adminKeys = access.adminKeys().get();
    String token = cluster.token();
    return token == null && !adminKeys.isEmpty() ? adminKeys.getFirst() : token;
  }

  /// How this node finds and joins its cluster.
  ///
  /// @param token what its nodes prove to each other that they belong together; null: nothing
  /// @param otherTokens what is taken in its place; an empty one: nothing at all
  /// @param expect how many nodes found it together
  /// @param discovery how peers are found
  /// @param electionTimeout silence of the leader after which another is elected, at the least
  public record Cluster(
      String name,
      @Nullable String token,
      Set<String> otherTokens,
      int expect,
      DiscoveryStrategy discovery,
      Finding finding,
      Duration electionTimeout) {}

  /// What the ways to find peers need; null or empty where nothing was said.
  record Finding(
      List<String> peers,
      @Nullable String dnsName,
      @Nullable String namespace,
      @Nullable String service,
      int gossipPort) {}

  /// @param storage how full the disk may get before creation is refused
  /// @param attempts for jobs that say nothing of retries; null: as long as an outage may last
  /// @param shutdown how long a stop lets deliveries under way end
  public record Limits(
      long jobs,
      StorageLimit storage,
      int inFlight,
      int inFlightPerHost,
      int catchUpRate,
      int requestBytes,
      Duration retention,
      EarlyPurge earlyPurge,
      Duration auditRetention,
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

  /// @throws InvalidSettingException naming the setting, its value and what is allowed
  public static Configuration of(SettingSource settings) {
    String host = hostName();
    TracingSettings.Read tracing = TracingSettings.read(settings);
    Cluster cluster = cluster(settings);
    return new Configuration(
        settings.text(Setting.NODE_ID, host, NODE_NAME),
        address(settings, Setting.HTTP_HOST, Setting.HTTP_PORT, 8080),
        PublicUrlParser.of(settings),
        address(settings, Setting.RAFT_HOST, Setting.RAFT_PORT, 7000),
        settings.text(Setting.RAFT_ADVERTISE_HOST, host, HOST),
        directory(settings),
        settings.duration(Setting.SLOT_GAP, Duration.ofSeconds(10), SECOND, Duration.ofHours(1)),
        cluster,
        AccessSettings.of(settings, cluster.token(), cluster.discovery().name().equals("none")),
        TlsSettings.read(settings),
        limits(settings),
        EgressSettings.read(settings),
        SecretSettings.read(settings),
        NoticeSettings.read(settings),
        tracing.options(),
        new Logging(
            settings.choice(Setting.LOG_LEVEL, Level.INFO, Level.class),
            settings.choice(Setting.LOG_FORMAT, Format.TEXT, Format.class)),
        tracing.warnings());
  }

  /// Port 0 stands for any free one.
  private static Address address(SettingSource settings, Setting host, Setting port, int standard) {
    return new Address(
        settings.text(host, "0.0.0.0", HOST), (int) settings.number(port, standard, 0, 65_535));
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
        settings.choice(Setting.EARLY_HISTORY_PURGE, EarlyPurge.AUTO, EarlyPurge.class),
        settings.duration(
            Setting.AUDIT_RETENTION,
            Duration.ofHours(720),
            Duration.ofMinutes(1),
            Duration.ofDays(3660)),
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
