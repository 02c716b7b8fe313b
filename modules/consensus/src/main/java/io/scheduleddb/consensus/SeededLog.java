package io.scheduleddb.consensus;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import io.scheduleddb.consensus.logfile.InstallMark;
import io.scheduleddb.consensus.logfile.SingleVoterConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/// Creates the log of a cluster that is restored from a backup. The log is empty, and its next
/// entry comes right after the store's position. A node that has installed a snapshot has the same
/// kind of log ([InstallMark]).
public final class SeededLog {
  private SeededLog() {}

  /// Durably creates the log directory.
  ///
  /// @param raftDirectory `<DATA_DIR>/raft`, which must not exist yet
  /// @param cluster the ID of the new cluster
  /// @param self its only voter
  /// @param position the position of the store. Its term becomes the node's current term, so the
  ///   first leader has a later term
  public static void make(Path raftDirectory, UUID cluster, Peer self, LogPosition position) {
    Path current = new GroupDirectory(raftDirectory, cluster).current();
    try {
      Files.createDirectories(current);
      new InstallMark(raftDirectory).write(position);
      Path conf = new GroupDirectory(raftDirectory, cluster).configurationFile();
      SingleVoterConfiguration.write(conf, self, position.index() + 1);
      SingleVoterConfiguration.writeTerm(current, position.term());
      PlatformFiles.syncDirectory(current);
      PlatformFiles.syncDirectory(current.resolve(".."));
      PlatformFiles.syncDirectory(raftDirectory);
      PlatformFiles.syncDirectory(raftDirectory.resolve(".."));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the log in " + raftDirectory, e);
    }
  }
}
