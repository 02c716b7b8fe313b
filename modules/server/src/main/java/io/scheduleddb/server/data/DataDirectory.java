package io.scheduleddb.server.data;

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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/// The directory that a node keeps everything in, held by one process at a time.
///
/// `node.properties` in it says what the first start fixed: a node with another id, cluster or slot
/// length would read its data wrongly, so such a start is refused. It also has the peer id, which
/// belongs to the disk: whoever loses the one gets another. Format 1 is that of nodes from before
/// there were clusters of several; they are what they always were, a cluster of one.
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

  /// Makes the directory if need be, takes its lock, and compares what the first start fixed.
  ///
  /// @throws InvalidSettingException when another process holds it, or something fixed has changed
  /// @throws UncheckedIOException when it can't be written
  public static DataDirectory open(Configuration configuration) {
    return open(configuration, RestoreMark::requireNone);
  }

  /// Whether a node has been started in it.
  public static boolean isUsed(Configuration configuration) {
    return Files.exists(configuration.dataDirectory().resolve(FILE));
  }

  /// Takes an empty directory for a backup, and marks it until [RestoreMark#end].
  ///
  /// @throws InvalidSettingException when it isn't empty, or another process holds it
  public static DataDirectory forRestore(Configuration configuration) {
    return open(configuration, RestoreMark::begin);
  }

  /// What comes first once the directory is locked.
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
  /// the reserve if that isn't enough.
  private static void makeRoom(Path path) throws IOException {
    if (Files.exists(path.resolve(FILE))) {
      delete(path.resolve("copies"));
      Files.deleteIfExists(path.resolve("incoming.db"));
    }
    new DiskReserve(path).releaseIfFull(Path.of(database(path) + "-wal").toFile().length());
  }

  /// A new one is its owner's alone, since jobs can have passwords in them; one that is there stays
  /// as open as it is.
  private static void create(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      Files.createDirectories(path.toAbsolutePath().getParent());
      var owner = PosixFilePermissions.fromString("rwx------");
      Files.createDirectory(path, PosixFilePermissions.asFileAttribute(owner));
    }
  }

  private static void lock(Path path, FileChannel lockFile) throws IOException {
    FileLock lock = null;
    try {
      lock = lockFile.tryLock();
    } catch (OverlappingFileLockException e) {
      // Another node in this process has it.
    }
    if (lock == null) {
      throw new InvalidSettingException("DATA_DIR " + path + " is in use by another process");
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
        throw new InvalidSettingException(
            "%s: \"%s\", but the data in %s was made with \"%s\", and that can't be changed"
                .formatted(name, value, path, stored.getProperty(name)));
      }
    });
  }

  private static boolean isAlone(Path path, String format) {
    boolean alone = format.equals(ALONE);
    if (!alone && !format.equals(FORMAT)) {
      throw new InvalidSettingException(
          "DATA_DIR %s has format %s, made by another version; this one knows formats %s and %s"
              .formatted(path, format, ALONE, FORMAT));
    }
    return alone;
  }

  /// Data whose slot length isn't known would be read wrongly.
  private static void requireNew(Path path, Path file) {
    if (Files.exists(raft(path)) || Files.exists(database(path))) {
      throw new InvalidSettingException(
          "DATA_DIR %s holds data, but %s is missing: put it back, or use an empty directory"
              .formatted(path, file));
    }
  }

  /// Deletes all that a node that was removed has kept, so that the next one on this disk can join.
  /// What says that it was removed goes last: no half of it is ever taken for a member's.
  ///
  /// @throws UncheckedIOException when something can't be deleted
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

  /// Deletes a folder with all that is in it, if it is there.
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

  /// Refuses the start of a node whose log is gone: it would begin a second history under the same
  /// name.
  public void requireLog() {
    UUID cluster = standing.standing().cluster();
    Path log = cluster == null ? null : raft().resolve(cluster.toString());
    if (standing.hasStartedLog() && log != null && !Files.isDirectory(log)) {
      throw new InvalidSettingException(
          "DATA_DIR %s belongs to a member of cluster %s, but its log %s is missing: put it back, or"
                  .formatted(path, cluster, log)
              + " use an empty directory, and the node joins anew");
    }
  }

  /// The peer id of the node that this disk belongs to.
  public String peer() {
    return peer;
  }

  /// What that node has promised and become.
  public MembershipStateFile standing() {
    return standing;
  }

  /// Returns the record of damage and the quarantined data.
  public Quarantine quarantine() {
    return new Quarantine(path);
  }

  /// Opens the directory again after its data was quarantined, with a new peer id. The result takes
  /// over the lock; don't use this object any more.
  public DataDirectory reopen(Configuration configuration) throws IOException {
    return locked(path, lockFile, configuration);
  }

  /// Tells whether a restore is under way.
  public RestoreMark mark() {
    return new RestoreMark(path);
  }

  /// The directory itself.
  public Path path() {
    return path;
  }

  /// Where the log lives.
  public Path raft() {
    return raft(path);
  }

  private static Path raft(Path path) {
    return path.resolve("raft");
  }

  /// The database.
  public Path database() {
    return database(path);
  }

  private static Path database(Path path) {
    return path.resolve("state").resolve("scheduled.db");
  }

  /// Where copies of the database are made for other nodes.
  public Path copies() {
    return path.resolve("copies");
  }

  /// Where stores are made that live for a moment.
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
