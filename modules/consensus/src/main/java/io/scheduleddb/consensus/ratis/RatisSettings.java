package io.scheduleddb.consensus.ratis;

import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// Overrides the Ratis defaults that don't suit a database that must not lose data.
public final class RatisSettings {
  /// The free disk space that Ratis requires at startup. It is enough to preallocate a segment.
  public static final long FREE_BYTES = 2 << 20;

  /// The write buffer holds the largest entry, plus four bytes each for its length and checksum.
  /// Ratis needs no more, and the whole buffer is allocated at startup.
  private static final int WRITE_BYTES = ConsensusOptions.ENTRY_BYTES + 8;

  /// The first election timeout of a single voter, which has no other node to wait for.
  private static final Duration SINGLE_VOTER_TIMEOUT = Duration.ofMillis(10);

  private static final Duration FOREVER = Duration.ofDays(3_650);

  private RatisSettings() {}

  static RaftProperties of(ConsensusOptions options) {
    RaftProperties properties = new RaftProperties();
    storage(properties, options);
    pauses(properties);
    elections(properties, options);
    log(properties, options);
    memory(properties);
    network(properties, options);
    return properties;
  }

  private static void storage(RaftProperties properties, ConsensusOptions options) {
    var directory = options.raftDirectory().toAbsolutePath();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(
        properties, directory.resolveSibling("raft-removed").toFile());
    RaftServerConfigKeys.setStorageFreeSpaceMin(properties, SizeInBytes.valueOf(FREE_BYTES));
    // How long a node that is being added may be unresponsive. A node keeps responding while it
    // downloads a snapshot, so this doesn't limit the download.
    RaftServerConfigKeys.setStagingTimeout(properties, seconds(20));
  }

  /// Keeps Ratis from reacting to the length of a process pause (SIGSTOP, suspension, swapping). A
  /// leader that resumes either learns of a newer term or fails to reach a majority. A single voter
  /// continues, because no other node can have taken over, and stepping down would only make it
  /// repeat the calls that it couldn't record.
  private static void pauses(RaftProperties properties) {
    RaftServerConfigKeys.setSleepDeviationThreshold(properties, millis(Duration.ofMillis(1_500)));
    // Otherwise Ratis would silently and permanently close the server.
    RaftServerConfigKeys.setCloseThreshold(properties, millis(FOREVER));
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(FOREVER));
  }

  /// Changes a setting that Ratis uses for two purposes. The Ratis server reads it first, as the
  /// length of a process pause after which a leader steps down. The Ratis group reads it later, as
  /// the delay before a leader that lost its majority starts an election. The two need different
  /// values, so this method must be called between the two reads.
  static void betweenServerAndGroup(RaftProperties properties, ConsensusOptions.Timing timing) {
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(timing.max()));
  }

  private static void elections(RaftProperties properties, ConsensusOptions options) {
    ConsensusOptions.Timing timing = options.timing();
    GroupDirectory group = GroupDirectory.of(options);
    boolean alone = group.isAlone() || (group.isBlank() && options.founder());
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
        properties, millis(alone ? SINGLE_VOTER_TIMEOUT : timing.firstMin()));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, millis(alone ? SINGLE_VOTER_TIMEOUT.multipliedBy(2) : timing.firstMax()));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(timing.min()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(timing.max()));
    RaftServerConfigKeys.Rpc.setRequestTimeout(properties, seconds(5));
  }

  private static void log(RaftProperties properties, ConsensusOptions options) {
    RaftServerConfigKeys.Log.setSegmentSizeMax(
        properties, SizeInBytes.valueOf(options.segmentBytes()));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
    // A torn tail must not prevent startup; LogVerifier distinguishes it from real damage.
    RaftServerConfigKeys.Log.setCorruptionPolicy(properties, CorruptionPolicy.WARN_AND_RETURN);
    // Both options would acknowledge entries that aren't on disk yet.
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    // If enabled, this option would chain a follower's appends, so that one failed append would
    // fail all later ones. It would also append on another thread, without LeaderRequests' lock.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // If enabled, this option would add an entry, with its own syncs and messages, after each
    // commit. Our entries record the commit index instead (see SegmentScan).
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // By default, a leader backs off to one attempt every five seconds while a follower is down.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "1ms,10, 200ms,1000000000");
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
        properties, SizeInBytes.valueOf(ConsensusOptions.ENTRY_BYTES));
    // A lagging node downloads the database from the leader directly, not through Ratis.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    // The applier triggers compaction by entries and by bytes; Ratis counts only entries.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    // RaftNode#cut decides what is kept, because Ratis can limit the kept entries only by count,
    // not by size.
    RaftServerConfigKeys.Log.setPurgePreservationLogNum(properties, 0);
  }

  private static void memory(RaftProperties properties) {
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(WRITE_BYTES));
    RaftServerConfigKeys.Log.setQueueByteLimit(properties, SizeInBytes.valueOf("16MB"));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("32MB"));
    RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("32MB"));
    // Requests are never resubmitted to Ratis, so the cache would only retain replies.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, seconds(5));
  }

  private static void network(RaftProperties properties, ConsensusOptions options) {
    RaftConfigKeys.Rpc.setType(properties, new PromptGrpc());
    GrpcConfigKeys.Server.setHost(properties, options.bindHost());
    GrpcConfigKeys.Server.setPort(properties, options.port());
    // These ports must differ from the Raft port, but are never opened: see #parameters.
    GrpcConfigKeys.Admin.setPort(properties, options.port() == 1 ? 2 : 1);
    GrpcConfigKeys.Client.setPort(properties, options.port() == 3 ? 4 : 3);
    GrpcConfigKeys.setUseEpoll(properties, false);
    // Leave Ratis' own thread groups (boss-group.size and so on) unset: closing them takes two
    // seconds.
  }

  /// Returns the TLS and gRPC parameters. The Raft server accepts only requests addressed to this
  /// node ([MisdirectedRequestFilter]). Ratis' admin and client services would let any caller
  /// change the membership or write entries, and they can't be disabled, so they are replaced with
  /// gRPC servers that have no services and listen on ephemeral loopback ports.
  ///
  /// @param applied supplies this node's applied index
  /// @param requests runs the incoming requests
  static Parameters parameters(
      ConsensusOptions options,
      LongSupplier applied,
      PromptGrpc.Pacing pacing,
      Executor requests,
      Predicate<String> isMember) {
    String self = options.self().id();
    Parameters parameters = new Parameters();
    parameters.put(PromptGrpc.PACING, pacing, PromptGrpc.Pacing.class);
    ConsensusOptions.Certificates certificates = options.certificates();
    if (certificates != null) {
      GrpcConfigKeys.TLS.setConf(parameters, tls(certificates));
    }
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            types.contains(GrpcServices.Type.SERVER)
                ? builder
                    .executor(requests)
                    .intercept(new LostReplyFilter())
                    .intercept(new ShutdownReplyFilter(isMember))
                    .intercept(
                        new CatchUpSpaceFilter(
                            options.raftDirectory().toFile()::getUsableSpace, applied))
                    .intercept(new MisdirectedRequestFilter(self))
                : withoutServices());
    return parameters;
  }

  /// Uses the JDK's TLS provider. Ratis defaults to OpenSSL, which isn't in the image.
  private static GrpcTlsConfig tls(ConsensusOptions.Certificates certificates) {
    GrpcTlsConfig.Builder tls = GrpcTlsConfig.newBuilder();
    tls.setKeyManager(certificates.own());
    tls.setTrustManager(certificates.trusted());
    tls.setMutualTls(true);
    tls.setSslProvider(SslProvider.JDK);
    return tls.build();
  }

  private static NettyServerBuilder withoutServices() {
    return NettyServerBuilder.forAddress(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  private static TimeDuration seconds(int seconds) {
    return TimeDuration.valueOf(seconds, TimeUnit.SECONDS);
  }

  private static TimeDuration millis(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
