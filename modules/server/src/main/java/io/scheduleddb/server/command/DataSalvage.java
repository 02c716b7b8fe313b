package io.scheduleddb.server.command;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.SeededLog;
import io.scheduleddb.consensus.StoredLog;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.Quarantine;
import io.scheduleddb.server.integrity.DamageRecorder;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.storage.StoreRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;

/// The part of `scheduled-db recover` that deals with damaged data. By default, damaged data is
/// refused. With `--discard-damaged`, the damaged rows are deleted and the intact ones are kept.
///
/// @param log the log of the node's old cluster
record DataSalvage(
    ModuleOptionsFactory options, DataDirectory directory, StoredLog log, FailStop failStop) {

  /// The result of a salvage.
  ///
  /// @param report the text for the operator
  /// @param recovered true if the log was replaced, which has already turned the node into a new
  ///   cluster
  record Result(String report, boolean recovered) {}

  /// Verifies the store and the log, so that damaged data never becomes the seed of a new cluster.
  void requireIntact() throws IOException {
    Quarantine quarantine = directory.quarantine();
    if (!quarantine.isDamaged()) {
      try (SqliteJobStore store = open();
          FrozenState frozen = store.freeze()) {
        frozen.verify();
        log.verify(store.applied());
        return;
      } catch (RuntimeException e) {
        String finding = DamageRecorder.finding(e);
        if (finding == null) {
          throw e;
        }
        quarantine.recordDamage(finding);
      }
    }
    throw new CommandFailedException(
        CommandFailedException.BAD_DATA,
        quarantine.reason()
            + ". Recover an intact node or restore a backup. If there is neither, add"
            + " --discard-damaged to keep everything on this node that is intact");
  }

  /// Copies the store to the quarantine, deletes its damaged rows, and replaces a damaged log.
  Result discardDamaged(Peer self) throws IOException {
    Path kept = directory.quarantine().copyStore();
    StringBuilder report = new StringBuilder("The original data is kept in " + kept + ".\n");
    repairStore().forEach(change -> report.append("  ").append(change).append('\n'));
    try (SqliteJobStore store = open()) {
      if (isLogUsable(store.applied())) {
        return new Result(report.toString(), false);
      }
      directory.quarantine().move(directory.raft().getFileName().toString(), kept);
      return new Result(report + replaceLog(store, self), true);
    }
  }

  private List<String> repairStore() throws IOException {
    try {
      return StoreRepair.discardDamaged(StorageOptions.of(directory.database()));
    } catch (StorageException e) {
      String finding = DamageRecorder.finding(e);
      if (finding == null) {
        throw e;
      }
      directory.quarantine().recordDamage(finding);
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA,
          finding
              + ". This can't be repaired by deleting rows, and nothing was changed. Use another"
              + " node, or run `scheduled-db restore FILE` with a backup");
    }
  }

  private boolean isLogUsable(LogPosition applied) {
    try {
      log.verify(applied);
      return !log.voters().isEmpty();
    } catch (IllegalStateException e) {
      // The log is damaged, or an interrupted salvage has already replaced it.
      return false;
    }
  }

  /// Replaces the log, and treats the store like a restored backup, because the lost log entries
  /// may already have caused calls.
  private String replaceLog(SqliteJobStore store, Peer self) {
    LogPosition applied = store.applied();
    Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    new BackupRestorer(options.scheduler(), store, RestorePlan.first(applied, now), now).run(null);
    UUID cluster = UUID.randomUUID();
    SeededLog.make(directory.raft(), cluster, self, store.checkpoint());
    directory.standing().store(MembershipState.alone(cluster));
    return """
    The log was damaged and has been replaced. Any entries after index %d are lost.
    %s is the only node of the new cluster %s. Start it as usual.
    """
        .formatted(applied.index(), self.id(), cluster);
  }

  private SqliteJobStore open() {
    return SqliteJobStore.open(
        StorageOptions.of(directory.database()), failStop, Telemetry.Store.NONE);
  }
}
