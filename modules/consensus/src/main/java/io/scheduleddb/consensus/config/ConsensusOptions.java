package io.scheduleddb.consensus.config;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Peer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The settings with which a node participates in the replicated log.
///
/// @param self this node. Its peer ID stays the same for as long as `raftDirectory` exists, and its
///   addresses are stable across restarts
/// @param cluster the cluster ID; nodes of different clusters reject each other
/// @param founder whether a node without a log starts a single-node cluster. Otherwise it stays
///   passive until it is added
/// @param bindHost the address to which the Raft port is bound
/// @param raftDirectory `<DATA_DIR>/raft`, which holds this node's log, term and vote
/// @param clock the source of entry timestamps
/// @param certificates the certificates for mutual TLS, or null for unauthenticated plaintext
public record ConsensusOptions(
    Peer self,
    UUID cluster,
    boolean founder,
    String bindHost,
    int port,
    Path raftDirectory,
    Limits limits,
    Timing timing,
    Pace pace,
    ClusterClock clock,
    @Nullable Certificates certificates) {

  /// The maximum size of an entry. Never lower it: existing larger entries would become unreadable.
  public static final int ENTRY_BYTES = 4 << 20;

  private static final int MAX_SEGMENT_MIB = 8;
  private static final int SEGMENTS_PER_VOLUME = 120;

  /// @param own this node's certificate and key
  /// @param trusted verifies the certificates of other nodes
  public record Certificates(KeyManager own, TrustManager trusted) {}

  public ConsensusOptions {
    Invariant.check(port > 0 && port < 65_536, "raft port", port);
  }

  /// Derives a cluster ID from a name, for clusters that were created before IDs were random.
  public static UUID clusterNamed(String name) {
    return UUID.nameUUIDFromBytes(("scheduled-db/" + name).getBytes(StandardCharsets.UTF_8));
  }

  /// Returns the directory in which Ratis keeps the log segments.
  public Path segments() {
    return raftDirectory.resolve(cluster.toString()).resolve("current");
  }

  /// Returns the size at which a log segment is closed. Only closed segments can be dropped, so on
  /// a volume under 960 MiB they are smaller, and the log can't take most of the headroom.
  public long segmentBytes() {
    Path existing = raftDirectory.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    long volumeBytes = existing.toFile().getTotalSpace(); // Some file systems report 0.
    long mebibytes = volumeBytes == 0 ? MAX_SEGMENT_MIB : (volumeBytes >> 20) / SEGMENTS_PER_VOLUME;
    return (long) Math.clamp(mebibytes, 1, MAX_SEGMENT_MIB) << 20;
  }

  /// Limits on queues, batches and the size of the log.
  ///
  /// @param waitingCommands the maximum number of client commands waiting to be proposed. It
  ///   amounts to about a second of work, so that clients get a response before they time out
  /// @param waitingBytes the maximum memory that those commands may use
  /// @param batchCommands the maximum number of commands in an entry
  /// @param batchBytes the size at which an entry stops accepting commands. The last command may
  ///   take the entry past this size, but the entry still stays below the 4 MB that Ratis can
  ///   append
  /// @param commandBytes the maximum size of a command
  /// @param batchesInFlight the maximum number of entries that are appended but not yet applied.
  ///   Only the newest of these entries can be uncommitted. The limit is small, so that waiting
  ///   commands accumulate and share an entry
  /// @param checkpointEntries the number of applied entries after which the log is compacted
  /// @param checkpointBytes the number of applied bytes after which the log is compacted, so that
  ///   it stays small even with large entries
  /// @param keptEntries the number of entries that compaction keeps for nodes that were briefly
  ///   down
  public record Limits(
      int waitingCommands,
      long waitingBytes,
      int batchCommands,
      int batchBytes,
      int commandBytes,
      int batchesInFlight,
      int checkpointEntries,
      long checkpointBytes,
      int keptEntries) {
    public static final Limits DEFAULT =
        new Limits(
            8_192, 32L << 20, 1_024, 1 << 20, Command.MAX_BYTES, 2, 10_000, 64L << 20, 1_000);

    public Limits {
      Invariant.check(waitingCommands > 0, "waiting commands", waitingCommands);
      Invariant.check(waitingBytes > 0, "waiting bytes", waitingBytes);
      Invariant.check(batchCommands > 0, "commands in a batch", batchCommands);
      Invariant.check(batchBytes > 0 && commandBytes > 0, "bytes in a batch", batchBytes);
      Invariant.check(batchBytes + commandBytes < 4 << 20, "entry above 4 MB", commandBytes);
      Invariant.check(batchesInFlight > 0, "batches in flight", batchesInFlight);
      Invariant.check(checkpointEntries > 0, "entries to a checkpoint", checkpointEntries);
      Invariant.check(checkpointBytes > 0, "bytes to a checkpoint", checkpointBytes);
      Invariant.check(keptEntries >= 0, "kept entries", keptEntries);
    }
  }

  /// Timeouts and intervals.
  ///
  /// @param request the timeout for a client command: longer than an election, shorter than the
  ///   clients' own timeouts
  /// @param fence the length of the fence window, measured from when the leader polled a majority
  /// @param check the interval between replica comparisons
  public record Pace(Duration request, Duration fence, Duration check) {
    public static final Pace DEFAULT =
        new Pace(Duration.ofSeconds(10), Duration.ofSeconds(2), Duration.ofHours(1));

    public Pace {
      Invariant.check(request.isPositive(), "request timeout", request);
      Invariant.check(fence.isPositive(), "fence window", fence);
      Invariant.check(check.isPositive(), "time between checks", check);
    }
  }

  /// Election timeouts. Each is chosen at random between its minimum and maximum.
  ///
  /// @param firstMin the minimum timeout from startup until a leader is seen. A node that knows
  ///   that it is the only voter doesn't wait
  /// @param min the minimum timeout once a leader has been seen. The heartbeat interval is half of
  ///   this value
  public record Timing(Duration firstMin, Duration firstMax, Duration min, Duration max) {
    /// Elects a new leader within a second or two, and tolerates nodes that are short of CPU.
    public static final Timing DEFAULT = of(Duration.ofMillis(500));

    /// Returns timeouts with which a node starts an election when it hasn't heard from a leader for
    /// between `election` and twice `election`.
    public static Timing of(Duration election) {
      return new Timing(election.dividedBy(2), election, election, election.multipliedBy(2));
    }

    public Timing {
      Invariant.check(firstMin.isPositive(), "first election timeout", firstMin);
      Invariant.check(firstMax.compareTo(firstMin) >= 0, "first election timeout", firstMax);
      Invariant.check(min.compareTo(Duration.ofMillis(50)) >= 0, "election timeout", min);
      Invariant.check(max.compareTo(min) > 0, "election timeout", max);
    }
  }
}
