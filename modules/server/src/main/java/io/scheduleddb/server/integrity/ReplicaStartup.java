package io.scheduleddb.server.integrity;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cluster.OutdatedMemberSearch;
import io.scheduleddb.cluster.RebuildSourceSearch;
import io.scheduleddb.cluster.RebuildSourceSearch.Result;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.StoredLog;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.ObsoleteData;
import io.scheduleddb.server.data.Quarantine;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Opens a node's data at startup, and replaces it if it is damaged.
///
/// This runs before the log starts and before the node serves anything but its health probes, so a
/// damaged node never votes, leads, responds with data or sends a copy of its store to another
/// node. A cluster member moves its data to the [Quarantine] once the [RebuildSourceSearch] has
/// found a verified copy to rebuild from, and continues as a new, empty peer. Any other node keeps
/// its data and exits with an error that explains how to recover.
public final class ReplicaStartup {
  /// How long to search for a node to rebuild from, which is long enough for the other nodes to
  /// start and elect a leader. After this timeout the process exits, and the supervisor restarts
  /// it.
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

  /// A store up to this size is verified before the node starts. Verifying a larger one would delay
  /// the start by seconds, so that is done in the background.
  private static final long VERIFIED_BEFORE_START_BYTES = 64 << 20;

  /// The free space that a rebuild needs for the log, in addition to the space for the new store.
  private static final long SPARE_BYTES = 64 << 20;

  private static final String SALVAGE =
      "run `scheduled-db restore FILE` with a backup, or `scheduled-db recover --discard-damaged`"
          + " to keep everything that is intact";

  private final ModuleOptionsFactory options;
  private final PeerLink link;
  private final int httpPort;
  private final FailStop failStop;
  private final Telemetry.Store telemetry;
  private final MigrationProgress migration;

  /// The data that a node runs with.
  ///
  /// @param verified whether the whole store has been verified
  /// @param leader the HTTP address through which a rebuilt node joins; null for other nodes
  public record Replica(
      DataDirectory directory, SqliteJobStore store, boolean verified, @Nullable String leader) {}

  public ReplicaStartup(
      ModuleOptionsFactory options,
      PeerLink link,
      int httpPort,
      FailStop failStop,
      Telemetry.Store telemetry,
      MigrationProgress migration) {
    this.options = options;
    this.link = link;
    this.httpPort = httpPort;
    this.failStop = failStop;
    this.telemetry = telemetry;
    this.migration = migration;
  }

  /// Returns data that the node may run with. Blocks while a damaged node searches for a node to
  /// rebuild from.
  ///
  /// @throws IllegalStateException if the data is damaged and can't be replaced; the message
  ///   explains how to recover
  public Replica open(DataDirectory directory) {
    Quarantine quarantine = directory.quarantine();
    try {
      ObsoleteData obsolete = new ObsoleteData(directory.path());
      if (obsolete.finishDiscarding() || quarantine.finishMove()) {
        return verified(directory.reopen(options.configuration()));
      }
      directory.requireLog();
      if (obsolete.isRequested()) {
        if (!quarantine.isDamaged()
            && search(directory) instanceof Result.Source source
            && obsolete.discard(directory.standing().standing().cluster(), source.cluster())) {
          Replica empty = verified(directory.reopen(options.configuration()));
          return new Replica(empty.directory(), empty.store(), true, source.address());
        }
        obsolete.keep();
      }
      // A single node verifies its data again instead of trusting the record of damage, because the
      // operator may have replaced the damaged file.
      boolean alone = isAlone(directory);
      if (alone || !quarantine.isDamaged()) {
        try {
          return verified(directory);
        } catch (RuntimeException e) {
          String finding = DamageRecorder.finding(e);
          if (finding == null) {
            throw e;
          }
          quarantine.recordDamage(finding);
          if (alone) {
            throw refusal(finding, "No other node has a copy", "To recover, " + SALVAGE);
          }
        }
      }
      return rebuilt(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("DATA_DIR " + directory.path() + " can't be used: " + e, e);
    }
  }

  private Replica verified(DataDirectory directory) throws IOException {
    Quarantine quarantine = directory.quarantine();
    StorageOptions storage = StorageOptions.of(directory.database());
    SqliteJobStore store =
        migration.withPrecondition(
            () -> requireNoOutdatedMember(directory),
            () -> SqliteJobStore.open(storage, failStop, telemetry, migration));
    try {
      boolean now =
          quarantine.isDamaged() || store.reader().size().total() <= VERIFIED_BEFORE_START_BYTES;
      if (now) {
        try (FrozenState frozen = store.freeze()) {
          frozen.verify();
        }
      }
      MembershipState state = directory.standing().standing();
      UUID cluster = state.cluster();
      if (cluster != null && !state.removed()) {
        new StoredLog(directory.raft(), cluster).verify(store.applied());
      }
      if (quarantine.isDamaged()) {
        quarantine.clearDamage();
      }
      return new Replica(directory, store, now, state.member() ? null : quarantine.latestSource());
    } catch (RuntimeException | IOException e) {
      store.close();
      throw e;
    }
  }

  private Replica rebuilt(DataDirectory directory) throws IOException {
    Quarantine quarantine = directory.quarantine();
    String finding = quarantine.reason();
    Event.of("rebuilding")
        .with("reason", finding)
        .warn("this node's data is damaged; searching for a verified copy");
    long needed = directory.database().toFile().length() + SPARE_BYTES;
    long free = directory.path().toFile().getUsableSpace();
    if (free < needed) {
      throw refusal(
          finding,
          "A rebuild needs %d MB next to the damaged data, but only %d MB are free"
              .formatted(needed >> 20, free >> 20),
          "Enlarge the volume, or move %s to another volume, and start this node again"
              .formatted(directory.path().resolve("state")));
    }
    switch (search(directory)) {
      case Result.Source source ->
          quarantine.quarantineAndRejoin(source.address(), source.cluster());
      case Result.None none ->
          throw refusal(
              finding,
              "There is no verified copy to rebuild from: " + none.reason(),
              "Start the other nodes, then this one. If a majority is damaged or lost, stop an"
                  + " intact node, run `scheduled-db recover` on it and start it; damaged nodes"
                  + " then rebuild from it. If no node is intact, on one node "
                  + SALVAGE);
    }
    return verified(directory.reopen(options.configuration()));
  }

  private void requireNoOutdatedMember(DataDirectory directory) {
    MembershipState state = directory.standing().standing();
    UUID cluster = state.cluster();
    if (cluster == null || state.removed()) {
      return;
    }
    Peer self = self(directory);
    try (Discovery discovery = options.discovery(self)) {
      Set<String> addresses = new HashSet<>(voterAddresses(directory));
      addresses.addAll(discovery.peers());
      addresses.remove(self.httpAddress());
      new OutdatedMemberSearch(cluster, link, ClusterOptions.DEFAULT).requireNone(addresses);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while asking the members for their release", e);
    }
  }

  private Peer self(DataDirectory directory) {
    return options.self(
        directory.peer(), RaftPort.of(options.configuration(), directory), httpPort);
  }

  private static List<String> voterAddresses(DataDirectory directory) {
    return voters(directory).stream().map(Peer::httpAddress).filter(it -> !it.isEmpty()).toList();
  }

  private Result search(DataDirectory directory) {
    Peer self = self(directory);
    try (Discovery discovery = options.discovery(self)) {
      return new RebuildSourceSearch(
              options.identity(self),
              directory.standing().standing(),
              voterAddresses(directory),
              discovery,
              link,
              ClusterOptions.DEFAULT)
          .search(SEARCH_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Result.None("the search was interrupted");
    }
  }

  private static boolean isAlone(DataDirectory directory) {
    List<Peer> voters = voters(directory);
    return voters.size() == 1 && voters.getFirst().id().equals(directory.peer());
  }

  private static List<Peer> voters(DataDirectory directory) {
    UUID cluster = directory.standing().standing().cluster();
    return cluster == null ? List.of() : new StoredLog(directory.raft(), cluster).voters();
  }

  private static IllegalStateException refusal(String finding, String obstacle, String remedy) {
    return new IllegalStateException(
        "%s. %s. This node keeps its data and stops. %s. See \"Damaged data\" in docs/operations/integrity.md"
            .formatted(finding, obstacle, remedy));
  }
}
