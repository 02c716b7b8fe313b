package io.scheduleddb.server.data;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.cluster.node.MembershipState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records in `damaged.properties` that a node's data is damaged, and moves such data to a
/// directory `quarantine/<time>`. This class never deletes quarantined data.
///
/// A move is crash-safe: its destination is recorded first, each step can be repeated, and
/// `damaged.properties` is moved last. The caller holds the lock of the data directory.
public record Quarantine(Path directory) {
  static final String FOLDER = "quarantine";
  static final String RECORD = "damaged.properties";

  private static final String REASON = "reason";
  private static final String DESTINATION = "destination";
  private static final String SOURCE = "source";
  private static final String CLUSTER = "cluster";

  /// The files and directories to move, in order. `node.properties`, which holds the node's
  /// identity, moves last, because data that is left without that file can't be opened.
  static final List<String> CONTENTS =
      List.of(
          "state",
          "raft",
          "raft-abandoned",
          "incoming.db",
          "copies",
          "scratch",
          DataDirectory.STANDING,
          DataDirectory.FILE);

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  private static DurableProperties recordIn(Path folder) {
    return new DurableProperties(folder.resolve(RECORD), "This node's data failed a check");
  }

  /// Returns whether the data in the directory has failed a check.
  public boolean isDamaged() {
    return recordIn(directory).exists();
  }

  /// Returns what the failed check found. Call this only if [#isDamaged] is true.
  public String reason() throws IOException {
    return recordIn(directory).read().getProperty(REASON, "the reason was not recorded");
  }

  /// Durably records a failed check. Does nothing if one is already recorded.
  public void recordDamage(String reason) throws IOException {
    if (!isDamaged()) {
      recordIn(directory).write(Map.of(REASON, reason, "detected_at", Instant.now().toString()));
    }
  }

  /// Removes the record, because the data has passed a full check.
  public void clearDamage() throws IOException {
    recordIn(directory).delete();
  }

  /// Quarantines the damaged data, including the node's identity, and sets the node up to join
  /// `cluster`. The node can then never start a new cluster of its own, regardless of its settings.
  ///
  /// @param source the HTTP address of that cluster's leader
  public void quarantineAndRejoin(String source, UUID cluster) throws IOException {
    begin(Map.of(SOURCE, source, CLUSTER, cluster.toString()));
    finishMove();
  }

  /// Moves damaged data aside, if there is any, so that a backup can be restored.
  void makeRoomForRestore() throws IOException {
    if (isDamaged()) {
      begin(Map.of());
      finishMove();
    }
  }

  private void begin(Map<String, String> rejoin) throws IOException {
    Properties stored = recordIn(directory).read();
    Map<String, String> values = new TreeMap<>(rejoin);
    stored.stringPropertyNames().forEach(name -> values.put(name, stored.getProperty(name)));
    values.putIfAbsent(DESTINATION, NAME.format(Instant.now()));
    recordIn(directory).write(values);
  }

  /// Completes a move that has already begun. Returns false if no move is in progress.
  public boolean finishMove() throws IOException {
    Properties stored = isDamaged() ? recordIn(directory).read() : new Properties();
    String name = stored.getProperty(DESTINATION);
    if (name == null) {
      return false;
    }
    Path destination = create(name);
    for (String each : CONTENTS) {
      move(each, destination);
    }
    String cluster = stored.getProperty(CLUSTER);
    if (cluster != null) {
      var standing =
          new DurableProperties(directory.resolve(DataDirectory.STANDING), "Written by this node");
      new MembershipStateFile(standing, MembershipState.NEW)
          .store(MembershipState.NEW.joining(UUID.fromString(cluster)));
    }
    move(RECORD, destination);
    Event.of("quarantined")
        .with("directory", destination.toString())
        .with("from", stored.getProperty(SOURCE))
        .warn(
            "the damaged data was moved aside; keep it until this node is ready and no jobs are missing");
    return true;
  }

  /// Creates a quarantine directory with a copy of the store, which is about to be repaired.
  public Path copyStore() throws IOException {
    Path destination = create(NAME.format(Instant.now()));
    Path state = Files.createDirectory(destination.resolve("state"));
    try (Stream<Path> files = Files.list(directory.resolve("state"))) {
      for (Path file : files.toList()) {
        PlatformFiles.syncFile(Files.copy(file, state.resolve(file.getFileName())));
      }
    }
    PlatformFiles.syncDirectory(state);
    PlatformFiles.syncDirectory(destination);
    return destination;
  }

  /// Moves the file or directory `name` from the data directory to the quarantine directory
  /// `destination`, unless `destination` already contains that name.
  public void move(String name, Path destination) throws IOException {
    if (Files.exists(directory.resolve(name)) && !Files.exists(destination.resolve(name))) {
      Files.move(
          directory.resolve(name), destination.resolve(name), StandardCopyOption.ATOMIC_MOVE);
      PlatformFiles.syncDirectory(destination);
      PlatformFiles.syncDirectory(directory);
    }
  }

  private Path create(String name) throws IOException {
    Path destination = Files.createDirectories(directory.resolve(FOLDER).resolve(name));
    PlatformFiles.syncDirectory(directory.resolve(FOLDER));
    PlatformFiles.syncDirectory(directory);
    return destination;
  }

  /// Returns the address of the node that was the leader when this node's latest rebuild began, or
  /// null if none is recorded.
  public @Nullable String latestSource() throws IOException {
    if (!Files.isDirectory(directory.resolve(FOLDER))) {
      return null;
    }
    try (Stream<Path> all = Files.list(directory.resolve(FOLDER))) {
      Path latest =
          all.filter(each -> recordIn(each).exists()).max(Comparator.naturalOrder()).orElse(null);
      return latest == null ? null : recordIn(latest).read().getProperty(SOURCE);
    }
  }

  /// Returns the size of all quarantined data. Tolerates files that are being deleted.
  public long bytes() {
    return bytes(directory.resolve(FOLDER).toFile());
  }

  /// Returns the size of a file or directory.
  public static long bytes(File file) {
    File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(Quarantine::bytes).sum();
  }
}
