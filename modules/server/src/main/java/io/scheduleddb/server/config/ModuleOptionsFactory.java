package io.scheduleddb.server.config;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.delivery.CourierOptions;
import io.scheduleddb.delivery.SigningKey;
import io.scheduleddb.delivery.SigningOptions;
import io.scheduleddb.identity.OidcIdentityProvider;
import io.scheduleddb.identity.OidcOptions;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.server.credentials.SigningKeyFile;
import io.scheduleddb.tracing.OtlpTracing;
import io.scheduleddb.tracing.TracingOptions;
import io.scheduleddb.web.WebOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What each module is told of the configuration of this node.
public record ModuleOptionsFactory(Configuration configuration, String version) {

  /// What it takes of the files that this process may have open, if there are enough.
  private FileDescriptorBudget wanted() {
    return new FileDescriptorBudget(
        WebOptions.Limits.DEFAULT.connections(),
        configuration.limits().inFlight(),
        CourierOptions.MAX_IDLE_CONNECTIONS);
  }

  /// What it may take of them.
  FileDescriptorBudget files() {
    return wanted().within(FileDescriptorBudget.limit());
  }

  /// Says so when there are too few files for what the settings allow.
  public void tellFiles() {
    FileDescriptorBudget files = files();
    if (!files.equals(wanted())) {
      Event.of("few-files")
          .with("limit", FileDescriptorBudget.limit())
          .with("connections", files.connections())
          .with("max_in_flight", files.calls())
          .warn("few files may be open (ulimit -n), so fewer connections and deliveries are");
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
                people()),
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
                standard.readyLag()))
        .over(
            tls == null
                ? null
                : new WebOptions.Tls(tls.node().context(), tls.clients(), tls.node().mutual()))
        .signing(this::publicKeys);
  }

  private @Nullable IdentityProvider people() {
    OidcOptions options = configuration.access().people();
    return options == null ? null : new OidcIdentityProvider(options);
  }

  /// Tells what this node does, if anybody is to be told.
  public Tracing tracing() {
    TracingOptions options = configuration.tracing();
    return options == null
        ? Tracing.NONE
        : OtlpTracing.start(options.of(configuration.node(), version));
  }

  public CourierOptions courier(InstantSource clock) {
    CourierOptions standard = CourierOptions.defaults(version, clock).keeping(files().idleCalls());
    EgressSettings egress = configuration.egress();
    CourierOptions.Network network =
        standard.network().ruledBy(egress.rules()).by(egress.proxies());
    return standard
        .over(egress.tls() == null ? network : network.trusting(egress.tls()))
        .signingBy(new SigningOptions(configuration.publicUrl(), this::signingKeys));
  }

  private List<SigningKey> signingKeys() {
    return configuration.secrets().keys().get().stream().map(SigningKeyFile.Pair::key).toList();
  }

  private List<Map<String, String>> publicKeys() {
    return configuration.secrets().keys().get().stream().map(SigningKeyFile.Pair::shown).toList();
  }

  /// This node as the others know it.
  ///
  /// @param peer its peer id
  /// @param httpPort the port that the API has got
  public Peer self(String peer, int raftPort, int httpPort) {
    return new Peer(peer, address(raftPort), address(httpPort));
  }

  private String address(int port) {
    String host = configuration.advertisedHost();
    boolean bare = host.indexOf(':') >= 0 && !host.startsWith("[");
    return (bare ? "[" + host + "]" : host) + ":" + port;
  }

  /// Where a node listens for the others.
  public static int port(Peer self) {
    String address = self.raftAddress();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }

  public NodeIdentity identity(Peer self) {
    return new NodeIdentity(self, configuration.cluster().name(), configuration.slotGap());
  }

  /// How peers are found.
  ///
  /// @throws InvalidSettingException when a setting of the strategy is missing or wrong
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

  /// @param state of a node that knows its cluster
  /// @param listens whether that has as many voters as it may
  public ConsensusOptions consensus(
      Peer self, MembershipState state, boolean listens, Path raft, ClusterClock clock) {
    Duration election = configuration.cluster().electionTimeout();
    return new ConsensusOptions(
            self,
            Objects.requireNonNull(state.cluster()),
            state.founder(),
            listens,
            configuration.raft().host(),
            port(self),
            raft,
            ConsensusOptions.Limits.DEFAULT,
            ConsensusOptions.Timing.of(election),
            ConsensusOptions.Pace.DEFAULT,
            clock)
        .knownBy(certificates());
  }

  private ConsensusOptions.@Nullable Certificates certificates() {
    TlsSettings tls = configuration.tls();
    return tls == null || !tls.node().mutual()
        ? null
        : new ConsensusOptions.Certificates(tls.node().certificate(), tls.node().authorities());
  }

  public SchedulerOptions scheduler() {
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
            new SchedulerOptions.Notices(configuration.notices(), configuration.publicUrl())),
        limits.earlyPurge());
  }
}
