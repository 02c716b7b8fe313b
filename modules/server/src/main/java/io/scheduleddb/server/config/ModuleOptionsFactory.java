package io.scheduleddb.server.config;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.delivery.CallSenderOptions;
import io.scheduleddb.delivery.SigningKey;
import io.scheduleddb.delivery.SigningOptions;
import io.scheduleddb.identity.IdentityOptions;
import io.scheduleddb.identity.OidcIdentityProvider;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.server.credentials.SigningKeyFile;
import io.scheduleddb.tracing.OtlpTracing;
import io.scheduleddb.tracing.TracingOptions;
import io.scheduleddb.web.WebOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Derives each module's options from the node's configuration.
public record ModuleOptionsFactory(Configuration configuration, String version) {

  /// Returns the file descriptors that the settings call for.
  private FileDescriptorBudget wanted() {
    return new FileDescriptorBudget(
        WebOptions.Limits.DEFAULT.connections(),
        configuration.limits().inFlight(),
        CallSenderOptions.MAX_IDLE_CONNECTIONS);
  }

  /// Returns the file descriptors that are available within the process's limit.
  FileDescriptorBudget files() {
    return wanted().within(FileDescriptorBudget.limit());
  }

  /// Logs a warning if the limit on open files is too low for the settings.
  public void warnIfFewFiles() {
    FileDescriptorBudget files = files();
    if (!files.equals(wanted())) {
      Event.of("few-files")
          .with("limit", FileDescriptorBudget.limit())
          .with("connections", files.connections())
          .with("max_in_flight", files.calls())
          .warn(
              "the open file limit (ulimit -n) is low; reducing connections and concurrent calls");
    }
  }

  public WebOptions web() {
    WebOptions.Limits standard = WebOptions.Limits.DEFAULT;
    TlsSettings tls = configuration.tls();
    return new WebOptions(
        configuration.http().host(),
        configuration.http().port(),
        configuration.node(),
        version,
        new WebOptions.Access(
            configuration.cluster().token(),
            configuration.cluster().otherTokens(),
            configuration.access().mode(),
            configuration.access().guardsMetrics(),
            configuration.access().adminKeys(),
            identityProvider()),
        configuration.dataDirectory(),
        configuration.publicUrl(),
        new WebOptions.Limits(
            configuration.limits().requestBytes(),
            standard.headerBytes(),
            files().connections(),
            standard.requests(),
            standard.readTimeout(),
            standard.idleTimeout(),
            standard.stopTimeout(),
            standard.readyLag()),
        tls == null
            ? null
            : new WebOptions.Tls(
                tls.node().api(),
                tls.clients(),
                tls.node().mutual() ? tls.node().apiPeers() : null,
                tls::certificate),
        this::publicKeys,
        configuration.browsers());
  }

  private @Nullable IdentityProvider identityProvider() {
    IdentityOptions options = configuration.access().identity();
    if (options == null) {
      return null;
    }
    OidcIdentityProvider provider = new OidcIdentityProvider(options);
    provider.prefetch();
    return provider;
  }

  /// Starts tracing, if it is configured.
  public Tracing tracing() {
    TracingOptions options = configuration.tracing();
    return options == null
        ? Tracing.NONE
        : OtlpTracing.start(options.of(configuration.node(), version));
  }

  public CallSenderOptions callSender(InstantSource clock) {
    CallSenderOptions standard =
        CallSenderOptions.defaults(version, clock).withMaxIdle(files().idleCalls());
    EgressSettings egress = configuration.egress();
    CallSenderOptions.Network network =
        standard.network().ruledBy(egress.rules()).by(egress.proxies());
    return standard
        .over(egress.tls() == null ? network : network.trusting(egress.tls()))
        .signingBy(
            new SigningOptions(
                configuration.publicUrl(), this::signingKeys, configuration.secrets().audiences()));
  }

  /// Returns the settings that are used to validate requests for jobs and secrets.
  public CallSettings calls() {
    SecretSettings secrets = configuration.secrets();
    return new CallSettings(
        secrets.audiences(),
        secrets.signing(),
        configuration.notifications(),
        configuration.logUrl(),
        configuration.traceUrl());
  }

  private List<SigningKey> signingKeys() {
    return configuration.secrets().keys().get().stream()
        .sorted(Comparator.comparingInt(SigningKeyFile.Pair::rank))
        .map(SigningKeyFile.Pair::key)
        .toList();
  }

  private List<Map<String, String>> publicKeys() {
    return configuration.secrets().keys().get().stream().map(SigningKeyFile.Pair::shown).toList();
  }

  /// Returns this node as the other nodes see it.
  ///
  /// @param peer this node's peer ID
  /// @param httpPort the port that the API is bound to
  public Peer self(String peer, int raftPort, int httpPort) {
    return new Peer(peer, address(raftPort), address(httpPort));
  }

  private String address(int port) {
    String host = configuration.advertisedHost();
    boolean bare = host.indexOf(':') >= 0 && !host.startsWith("[");
    return (bare ? "[" + host + "]" : host) + ":" + port;
  }

  /// Returns a node's Raft port.
  public static int port(Peer self) {
    String address = self.raftAddress();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  public NodeIdentity identity(Peer self) {
    return new NodeIdentity(self, configuration.cluster().name(), configuration.slotGap());
  }

  /// Opens the configured discovery strategy.
  ///
  /// @throws InvalidSettingException if a setting of the strategy is missing or invalid
  public Discovery discovery(Peer self) {
    Configuration.Cluster cluster = configuration.cluster();
    Configuration.Finding finding = cluster.finding();
    try {
      return cluster
          .discovery()
          .open(
              new Discovery.Setup(
                  configuration.node(),
                  self.httpAddress(),
                  finding.peers(),
                  finding.dnsName(),
                  finding.namespace(),
                  finding.service(),
                  finding.gossipPort(),
                  cluster.name(),
                  cluster.token()));
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(String.valueOf(e.getMessage()));
    }
  }

  /// @param state the membership state, which must name a cluster
  public ConsensusOptions consensus(
      Peer self, MembershipState state, Path raft, ClusterClock clock) {
    Duration election = configuration.cluster().electionTimeout();
    return new ConsensusOptions(
        self,
        Objects.requireNonNull(state.cluster()),
        state.founder(),
        configuration.raft().host(),
        port(self),
        raft,
        ConsensusOptions.Limits.DEFAULT,
        ConsensusOptions.Timing.of(election),
        ConsensusOptions.Pace.DEFAULT,
        clock,
        certificates());
  }

  private ConsensusOptions.@Nullable Certificates certificates() {
    TlsSettings tls = configuration.tls();
    return tls == null || !tls.node().mutual()
        ? null
        : new ConsensusOptions.Certificates(tls.node().certificate(), tls.node().raftTrust());
  }

  /// Returns the options of a scheduler that makes no calls.
  public SchedulerOptions scheduler() {
    return scheduler("");
  }

  /// Returns the options of the scheduler of the node `self`. Without `PUBLIC_URL`, receivers reach
  /// the API at the node's advertised address, unless it listens only on the loopback interface.
  public SchedulerOptions scheduler(Peer self) {
    String host = configuration.http().host();
    String address = self.httpAddress();
    if (host.equals("localhost") || host.startsWith("127.")) {
      address = host + address.substring(address.lastIndexOf(':'));
    }
    String own = (configuration.tls() == null ? "http://" : "https://") + address;
    return scheduler(Objects.requireNonNullElse(configuration.publicUrl(), own));
  }

  private SchedulerOptions scheduler(String apiUrl) {
    Configuration.Limits limits = configuration.limits();
    return new SchedulerOptions(
        configuration.node(),
        configuration.slotGap(),
        files().calls(),
        limits.inFlightPerHost(),
        Runtime.getRuntime().maxMemory() / 16,
        50_000,
        limits.catchUpRate(),
        limits.jobs(),
        limits.retention(),
        limits.auditRetention(),
        ConsensusOptions.Pace.DEFAULT.fence(),
        new SchedulerOptions.Defaults(
            limits.attempts(),
            limits.attemptTimeout(),
            configuration.secrets().signing(),
            new SchedulerOptions.Notifications(
                configuration.notifications(), configuration.publicUrl())),
        limits.earlyPurge(),
        limits.auditSummaries(),
        apiUrl);
  }
}
