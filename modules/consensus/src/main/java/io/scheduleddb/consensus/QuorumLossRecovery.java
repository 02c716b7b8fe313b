package io.scheduleddb.consensus;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.logfile.GroupDirectory;
import io.scheduleddb.consensus.logfile.InstallMark;
import io.scheduleddb.consensus.logfile.LogExtent;
import io.scheduleddb.consensus.logfile.LogVerifier;
import io.scheduleddb.consensus.logfile.SingleVoterConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// The last resort after a majority of the voters is permanently lost: makes a stopped survivor the
/// only voter of a new cluster, which continues with the survivor's log and store.
///
/// ## Consequences
///
/// An acknowledged entry is on this node only if the node was part of the majority that committed
/// the entry, so choose the survivor with the most recent log ([Found]). The whole log is kept,
/// including entries that the old cluster never committed, so unacknowledged commands may take
/// effect. The term advances by [LogPosition#RECOVERY_TERM_GAP]. The new cluster has a new ID, so
/// the remaining nodes of the old cluster can neither outvote it nor join it. Those nodes must be
/// wiped before they can rejoin.
///
/// ## Crash safety
///
/// The new directory is prepared in a temporary location. Then the old directory is moved out, and
/// the new one is moved in. After a crash, running the recovery again with the same IDs resumes
/// where it stopped.
public final class QuorumLossRecovery {
  private final GroupDirectory old;
  private final GroupDirectory recovered;
  private final Path drafts;
  private final Path draft;
  private final Path abandonedDirectory;

  /// @param raftDirectory `<DATA_DIR>/raft` of a stopped node
  /// @param lost the ID of the cluster that lost its majority
  /// @param next the ID of the new cluster
  public QuorumLossRecovery(Path raftDirectory, UUID lost, UUID next) {
    old = new GroupDirectory(raftDirectory, lost);
    recovered = new GroupDirectory(raftDirectory, next);
    drafts = raftDirectory.resolveSibling("raft-recovering");
    draft = drafts.resolve(next.toString());
    abandonedDirectory = raftDirectory.resolveSibling("raft-abandoned");
  }

  /// The state of a survivor.
  ///
  /// @param last the end of its log. The best survivor has the highest term and, within that term,
  ///   the highest index
  /// @param members the members according to this node
  public record Found(LogPosition last, List<Peer> members) {
    public Found {
      members = List.copyOf(members);
    }
  }

  /// Inspects the log. Changes nothing, except that it deletes segments superseded by a snapshot,
  /// as every startup does.
  ///
  /// @param applied the position of the store
  /// @throws IllegalStateException if there is no readable configuration or the log is damaged
  public Found look(LogPosition applied) {
    GroupDirectory from = newest();
    LogPosition installed = new InstallMark(old.raftDirectory()).read();
    LogExtent log = LogVerifier.check(from.current(), applied, installed);
    LogEntryProto known = from.configuration();
    if (known == null) {
      throw new IllegalStateException(from.root() + " has no readable cluster configuration");
    }
    List<Peer> members =
        Stream.concat(
                known.getConfigurationEntry().getPeersList().stream(),
                known.getConfigurationEntry().getListenersList().stream())
            .map(each ->
                new Peer(each.getId().toStringUtf8(), each.getAddress(), each.getClientAddress()))
            .toList();
    boolean storeIsAhead = log.last() < applied.index();
    return new Found(storeIsAhead ? applied : LogVerifier.endOf(from.current()), members);
  }

  /// Returns the directory that currently holds the log. If an earlier recovery crashed between its
  /// two moves, the log is in `raft-abandoned`.
  private GroupDirectory newest() {
    if (Files.exists(old.root())) {
      return old;
    }
    return Files.exists(recovered.root())
        ? recovered
        : new GroupDirectory(abandonedDirectory, old.cluster());
  }

  /// Durably makes `self` the only voter of the new cluster, and moves the directory of the old
  /// cluster to `raft-abandoned`.
  ///
  /// @param found the result of [#look]
  /// @throws IllegalStateException if the node is running
  public void run(Peer self, Found found) {
    try {
      if (Files.exists(recovered.root())) {
        return;
      }
      if (Files.exists(old.root())) {
        requireStopped();
        copy(old.current(), draft.resolve("current"));
        SingleVoterConfiguration.writeTerm(
            draft.resolve("current"), lastTerm(found) + LogPosition.RECOVERY_TERM_GAP);
        writeConfiguration(self, found.last().index() + 1);
        Files.createDirectories(abandonedDirectory);
        Path abandoned = abandonedDirectory.resolve(old.cluster().toString());
        Files.move(old.root(), abandoned, StandardCopyOption.ATOMIC_MOVE);
        PlatformFiles.syncDirectory(abandonedDirectory);
        PlatformFiles.syncDirectory(old.raftDirectory());
      }
      Files.move(draft, recovered.root(), StandardCopyOption.ATOMIC_MOVE);
      PlatformFiles.syncDirectory(recovered.raftDirectory());
      Files.delete(drafts);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot recover the log", e);
    }
  }

  /// Returns the highest term that this node has seen in the old cluster.
  private long lastTerm(Found found) throws IOException {
    return Math.max(found.last().term(), SingleVoterConfiguration.readTerm(old.current()));
  }

  /// Throws if the node is running, by checking the lock file that Ratis holds.
  private void requireStopped() throws IOException {
    Path file = old.root().resolve("in_use.lock");
    if (!Files.exists(file)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null) {
        throw new IllegalStateException("the node that uses " + old.root() + " is running");
      }
    } catch (OverlappingFileLockException e) {
      throw new IllegalStateException("this process is still using " + old.root(), e);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    if (Files.exists(to)) {
      try (Stream<Path> left = Files.walk(to)) {
        for (Path each : left.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(each);
        }
      }
    }
    Files.createDirectories(to);
    try (Stream<Path> files = Files.list(from)) {
      for (Path each : files.toList()) {
        Path copied = Files.copy(each, to.resolve(each.getFileName()));
        SingleVoterConfiguration.sync(copied);
      }
    }
  }

  private void writeConfiguration(Peer self, long index) throws IOException {
    Path current = draft.resolve("current");
    SingleVoterConfiguration.write(
        current.resolve(recovered.configurationFile().getFileName()), self, index);
    PlatformFiles.syncDirectory(current);
    PlatformFiles.syncDirectory(draft);
    PlatformFiles.syncDirectory(drafts);
  }
}
