package io.scheduleddb.server.command;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.QuorumLossRecovery;
import io.scheduleddb.consensus.StoredLog;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.DurableProperties;
import io.scheduleddb.server.data.ObsoleteData;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// `scheduled-db recover`: turns this stopped node into a new single-node cluster after a majority
/// of its cluster is permanently lost. This is the last resort, because any data that the node
/// lacks is lost.
///
/// After a crash, running the command again completes the recovery, because the new cluster's ID is
/// stored first.
public final class RecoverCommand {
  private static final String FILE = "recovery.properties";
  private static final String NEXT = "cluster";

  private RecoverCommand() {}

  /// Recovers a node whose data is intact.
  public static String run(ModuleOptionsFactory options, ProcessHalt failStop) {
    return run(options, false, failStop);
  }

  /// Recovers the node and returns a report for the operator.
  ///
  /// @param discardDamaged whether damaged rows and a damaged log are dropped instead of refused
  /// @throws InvalidSettingException if the data directory doesn't belong to a stopped member
  public static String run(
      ModuleOptionsFactory options, boolean discardDamaged, ProcessHalt failStop) {
    if (!DataDirectory.isUsed(options.configuration())) {
      // Leave the directory untouched, so that a backup can be restored into it.
      throw nothingToRecover(options.configuration().dataDirectory());
    }
    try (DataDirectory directory = DataDirectory.open(options.configuration())) {
      DurableProperties intent =
          new DurableProperties(directory.path().resolve(FILE), "A recovery is in progress");
      MembershipState state = directory.standing().standing();
      UUID lost = state.cluster();
      if (lost == null) {
        throw nothingToRecover(directory.path());
      }
      Peer self =
          options.self(
              directory.peer(),
              RaftPort.of(options.configuration(), directory),
              options.configuration().http().port());
      DataSalvage salvage =
          new DataSalvage(options, directory, new StoredLog(directory.raft(), lost), failStop);
      DataSalvage.Result salvaged = new DataSalvage.Result("", false);
      // A resumed recovery has already done this step.
      if (!intent.exists() && discardDamaged) {
        RecoverySpace.require(
            directory.path(), directory.raft(), PartialFile.folder(directory.database()));
        salvaged = salvage.discardDamaged(self);
      } else if (!intent.exists()) {
        RecoverySpace.require(directory.path(), directory.raft());
        salvage.requireIntact();
      }
      // Cancel any pending request to discard this data, because it is about to be the only copy.
      new ObsoleteData(directory.path()).keep();
      String recovery =
          salvaged.recovered() ? "" : recover(directory, intent, self, lost, failStop);
      directory.quarantine().clearDamage();
      return salvaged.report() + recovery;
    } catch (IOException e) {
      throw new UncheckedIOException("the recovery failed; run it again", e);
    }
  }

  private static String recover(
      DataDirectory directory, DurableProperties intent, Peer self, UUID lost, ProcessHalt failStop)
      throws IOException {
    UUID next = next(intent);
    String report = "cluster %s is recovered\n".formatted(next);
    if (!next.equals(lost)) {
      QuorumLossRecovery recovery = new QuorumLossRecovery(directory.raft(), lost, next);
      QuorumLossRecovery.Found found = recovery.look(applied(directory, failStop));
      recovery.run(self, found);
      directory.standing().store(MembershipState.alone(next));
      report = report(self, lost, next, found);
    }
    Files.deleteIfExists(intent.file());
    return report;
  }

  private static InvalidSettingException nothingToRecover(Path directory) {
    return new InvalidSettingException(
        "DATA_DIR %s belongs to no cluster: there is nothing to recover".formatted(directory));
  }

  private static UUID next(DurableProperties intent) throws IOException {
    if (!intent.exists()) {
      intent.write(Map.of(NEXT, UUID.randomUUID().toString()));
    }
    return UUID.fromString(intent.require(intent.read(), NEXT));
  }

  private static LogPosition applied(DataDirectory directory, ProcessHalt failStop) {
    try (SqliteJobStore store =
        SqliteJobStore.open(
            StorageOptions.of(directory.database()), failStop, Telemetry.Store.NONE)) {
      return store.applied();
    }
  }

  private static String report(Peer self, UUID lost, UUID next, QuorumLossRecovery.Found found) {
    StringBuilder report = new StringBuilder();
    report.append("cluster ").append(lost).append(" had the members\n");
    for (Peer member : found.members()) {
      report
          .append("  ")
          .append(member.id())
          .append("  ")
          .append(member.httpAddress())
          .append('\n');
    }
    report.append(
        "%s, whose log ends at term %d, index %d, is the only node of the new cluster %s.\n"
            .formatted(self.id(), found.last().term(), found.last().index(), next));
    report.append("Keep the data of %s, and start it as usual.\n".formatted(self.node()));
    List<String> others =
        found.members().stream()
            .map(Peer::node)
            .filter(each -> !each.equals(self.node()))
            .distinct()
            .sorted()
            .toList();
    if (!others.isEmpty()) {
      report.append(
          """
          Once it is ready and has your jobs, move the data of %s aside, and start them without it.
          Don't start them with their old data.
          Nodes that stopped because of damaged data only need to be started.
          """
              .formatted(String.join(", ", others)));
    }
    return report.toString();
  }
}
