package io.scheduleddb.server.data;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// The directory that holds all of a node's data. A lock ensures that only one process uses it at a
/// time.
///
/// `node.properties` records the settings that can't change after the first start: the node ID, the
/// cluster name and the slot length. A node that is configured with other values would misread the
/// data, so it refuses to start. The file also holds the peer ID, which belongs to the disk: a node
/// that loses its disk gets a new peer ID. Format 1 predates multi-node clusters, and such a
/// directory is opened as a single-node cluster.
public final class DataDirectory implements AutoCloseable {
  static final String FILE = "node.properties";
  static final String STANDING = "standing.properties";
  private static final String ALONE = "1";
  private static final String FORMAT = "2";
  private static final String PEER = "PEER_ID";

  private final Path path;
  private final FileChannel lockFile;
  private final String peer;
  private final MembershipStateFile standing;

  private DataDirectory(
      Path path, FileChannel lockFile, String peer, MembershipStateFile standing) {
    this.path = path;
    this.lockFile = lockFile;
    this.peer = peer;
    this.standing = standing;
  }

  /// Creates the directory if necessary, locks it, and checks that the settings recorded at the
  /// first start haven't changed.
  ///
  /// @throws InvalidSettingException if another process has locked it, or a recorded setting has
  ///   changed
  /// @throws UncheckedIOException if it isn't writable
  public static DataDirectory open(Configuration configuration) {
    return open(configuration, RestoreMark::requireNone);
  }

  /// Returns whether a node has ever been started in the directory.
  public static boolean isUsed(Configuration configuration) {
    return Files.exists(configuration.dataDirectory().resolve(FILE));
  }

  /// Opens an empty directory for a restore, and marks it as being restored until [RestoreMark#end]
  /// is called.
  ///
  /// @throws InvalidSettingException if it isn't empty, or another process has locked it
  public static DataDirectory forRestore(Configuration configuration, RestoreMark.Staging staging) {
    return open(configuration, mark -> mark.begin(staging));
  }

  /// The first step after the directory is locked.
  private interface Beginning {
    void begin(RestoreMark mark) throws IOException;
  }

  private static DataDirectory open(Configuration configuration, Beginning beginning) {
    Path path = configuration.dataDirectory();
    FileChannel lockFile;
    try {
      create(path);
      lockFile =
          FileChannel.open(
              path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException("DATA_DIR " + path + " can't be written: " + e, e);
    }
    boolean open = false;
    try {
      lock(path, lockFile);
      makeRoom(path);
      beginning.begin(new RestoreMark(path));
      DataDirectory directory = locked(path, lockFile, configuration);
      open = true;
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException("DATA_DIR " + path + " can't be used: " + e, e);
    } finally {
      if (!open) {
        close(path, lockFile);
      }
    }
  }

  /// Deletes temporary files of an earlier process, which may be what filled the disk, and releases
  /// space from the [DiskReserve] if the disk is still too full.
  private static void makeRoom(Path path) throws IOException {
    delete(path.resolve(RestoreMark.STAGING));
    if (Files.exists(path.resolve(FILE))) {
      delete(path.resolve("copies"));
      Files.deleteIfExists(path.resolve("incoming.db"));
    }
    new DiskReserve(path).freeIfFull(Path.of(database(path) + "-wal").toFile().length());
  }

  /// Creates the directory with access for its owner only, since jobs can contain passwords. An
  /// existing directory keeps its permissions.
  private static void create(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path.toAbsolutePath().getParent());
      PlatformFiles.createPrivateDirectory(path);
    }
  }

  private static void lock(Path path, FileChannel lockFile) throws IOException {
    FileLock lock = null;
    try {
      lock = lockFile.tryLock();
    } catch (OverlappingFileLockException e) {
      // Another node in this process holds the lock.
    }
    if (lock == null) {
      throw new InvalidSettingException(
          "DATA_DIR "
              + path
              + " is in use by another process; stop that node, or give this one another DATA_DIR");
    }
  }

  private static DataDirectory locked(Path path, FileChannel lockFile, Configuration configuration)
      throws IOException {
    var file = new DurableProperties(path.resolve(FILE), "Fixed by the first start of this node");
    Map<String, String> fixed = fixed(configuration);
    if (!file.exists()) {
      requireNew(path, file.file());
      make(file, fixed, configuration.node());
    }
    Properties stored = file.read();
    requireSame(path, file, stored, fixed);
    boolean alone = isAlone(path, file.require(stored, "format"));
    String peer = alone ? configuration.node() : file.require(stored, PEER);
    if (!Peer.nodeOf(peer).equals(configuration.node())) {
      throw new InvalidSettingException(file.file() + " is damaged: " + PEER + " is " + peer);
    }
    MembershipState otherwise =
        alone
            ? MembershipState.alone(ConsensusOptions.clusterNamed(configuration.cluster().name()))
            : MembershipState.NEW;
    var standing = new DurableProperties(path.resolve(STANDING), "Written by this node");
    return new DataDirectory(path, lockFile, peer, new MembershipStateFile(standing, otherwise));
  }

  private static Map<String, String> fixed(Configuration configuration) {
    Map<String, String> fixed = new TreeMap<>();
    fixed.put(Setting.NODE_ID.name(), configuration.node());
    fixed.put(Setting.CLUSTER_NAME.name(), configuration.cluster().name());
    fixed.put(Setting.SLOT_GAP.name(), configuration.slotGap().toString());
    return fixed;
  }

  private static void make(DurableProperties file, Map<String, String> fixed, String node)
      throws IOException {
    Map<String, String> values = new TreeMap<>(fixed);
    values.put("format", FORMAT);
    String suffix = "%08x".formatted(ThreadLocalRandom.current().nextInt());
    values.put(PEER, Peer.id(node, suffix));
    file.write(values);
  }

  private static void requireSame(
      Path path, DurableProperties file, Properties stored, Map<String, String> fixed) {
    fixed.forEach((name, value) -> {
      if (!value.equals(file.require(stored, name))) {
        String original = stored.getProperty(name);
        throw new InvalidSettingException(
            "%s: \"%s\", but the data in %s was created with \"%s\", which can't be changed; to use this data, set %s=%s"
                .formatted(name, value, path, original, name, original));
      }
    });
  }

  private static boolean isAlone(Path path, String format) {
    boolean alone = format.equals(ALONE);
    if (!alone && !format.equals(FORMAT)) {
      throw new InvalidSettingException(
          "DATA_DIR %s has format %s, written by another version; this version supports formats %s and %s"
              .formatted(path, format, ALONE, FORMAT));
    }
    return alone;
  }

  /// Rejects a directory that has data but no `node.properties`. The slot length of that data is
  /// unknown, so it could be misread.
  private static void requireNew(Path path, Path file) {
    if (Files.exists(raft(path)) || Files.exists(database(path))) {
      throw new InvalidSettingException(
          "DATA_DIR %s holds data, but %s is missing: put it back. If the other nodes have a leader, you can instead move this node's data aside to rejoin them. Don't delete it: it may be the last copy"
              .formatted(path, file));
    }
  }

  /// Deletes the data of a removed node, so that a new node can join from this disk. The record of
  /// the removal is deleted last, so that partial data is never mistaken for a member's.
  ///
  /// @throws UncheckedIOException if a file can't be deleted
  public void empty() {
    try {
      for (Path each : List.of(raft(), PartialFile.folder(database()), copies(), scratch())) {
        delete(each);
      }
      new DiskReserve(path).delete();
      Files.deleteIfExists(path.resolve(RaftPort.FILE));
      Files.deleteIfExists(path.resolve(FILE));
      Files.deleteIfExists(path.resolve(STANDING));
    } catch (IOException e) {
      throw new UncheckedIOException("DATA_DIR " + path + " can't be emptied", e);
    }
  }

  /// Deletes a directory recursively, if it exists.
  public static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /// Refuses to start a member whose log is missing, because the member would otherwise begin a
  /// new, empty log under its old identity.
  public void requireLog() {
    UUID cluster = standing.standing().cluster();
    Path log = cluster == null ? null : raft().resolve(cluster.toString());
    if (standing.hasStartedLog() && log != null && !Files.isDirectory(log)) {
      throw new InvalidSettingException(
          "DATA_DIR %s belongs to a member of cluster %s, but its log %s is missing: put it back."
                  .formatted(path, cluster, log)
              + " If the other nodes have a leader, you can instead move this node's data aside to"
              + " rejoin them. Don't delete it: it may be the last copy");
    }
  }

  /// Returns the peer ID of the node that owns this disk.
  public String peer() {
    return peer;
  }

  /// Returns the node's stored membership state.
  public MembershipStateFile standing() {
    return standing;
  }

  /// Returns the record of damage and the quarantined data.
  public Quarantine quarantine() {
    return new Quarantine(path);
  }

  /// Opens the directory again after its data was quarantined, with a new peer id. The returned
  /// object takes over the lock, so don't use this object afterward.
  public DataDirectory reopen(Configuration configuration) throws IOException {
    return locked(path, lockFile, configuration);
  }

  /// Returns the marker that indicates a restore in progress.
  public RestoreMark mark() {
    return new RestoreMark(path);
  }

  public Path path() {
    return path;
  }

  /// Returns the directory of the Raft log.
  public Path raft() {
    return raft(path);
  }

  private static Path raft(Path path) {
    return path.resolve("raft");
  }

  /// Returns the database file.
  public Path database() {
    return database(path);
  }

  static Path database(Path path) {
    return path.resolve("state").resolve("scheduled.db");
  }

  /// Returns the directory for the database copies that are sent to other nodes.
  public Path copies() {
    return path.resolve("copies");
  }

  /// Returns the directory for temporary stores.
  public Path scratch() {
    return path.resolve("scratch");
  }

  @Override
  public void close() {
    close(path, lockFile);
  }

  private static void close(Path path, FileChannel lockFile) {
    try {
      lockFile.close();
    } catch (IOException e) {
      throw new UncheckedIOException("closing the lock of " + path, e);
    }
  }
}
