package io.scheduleddb.server.data;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Marks a data directory during a restore, so that no node starts on partial data. Everything in a
/// marked directory was written by the restore.
public record RestoreMark(Path directory) {
  private static final String FILE = "restore.properties";

  /// The directory that holds the backup until it has been checked.
  static final String STAGING = "restore-staging";

  /// The entries that an otherwise empty directory may contain.
  private static final Set<String> IGNORED =
      Set.of("lock", "lost+found", Quarantine.FOLDER, DiskReserve.FILE, STAGING);

  /// Provides the backup for a restore.
  public interface Staging {
    /// Writes the backup to `file`, and throws if it can't be restored.
    void stage(Path file) throws IOException;
  }

  private DurableProperties file() {
    return new DurableProperties(directory.resolve(FILE), "A restore is in progress");
  }

  /// @throws InvalidSettingException if a restore is incomplete
  void requireNone() {
    if (file().exists()) {
      String alternative =
          new Quarantine(directory).bytes() > 0
              ? ". The node's earlier data is in " + directory.resolve(Quarantine.FOLDER)
              : ", or empty the directory";
      throw new InvalidSettingException(
          "DATA_DIR %s holds an incomplete restore: run it again%s"
              .formatted(directory, alternative));
    }
  }

  /// Begins a restore: durably marks the directory and stages the backup. If an interrupted restore
  /// has already marked the directory, its leftovers are deleted.
  ///
  /// Otherwise the directory must be empty, except for data that has failed a check. Such data is
  /// quarantined only after `staging` has succeeded. From then on, only a complete restore removes
  /// the mark, so that the node never starts with an empty store.
  ///
  /// @throws InvalidSettingException if the directory isn't empty
  void begin(Staging staging) throws IOException {
    Quarantine quarantine = new Quarantine(directory);
    boolean resumed = file().exists();
    if (!resumed) {
      requireEmpty(quarantine.isDamaged());
    }
    if (resumed || !quarantine.isDamaged()) {
      takeOver(quarantine);
    }
    try {
      Files.createDirectories(directory.resolve(STAGING));
      staging.stage(staged());
    } catch (IOException | RuntimeException e) {
      DataDirectory.delete(directory.resolve(STAGING));
      if (!resumed && file().exists()) {
        end();
      }
      throw e;
    }
    takeOver(quarantine);
  }

  private void takeOver(Quarantine quarantine) throws IOException {
    if (!file().exists()) {
      file().write(Map.of());
    }
    quarantine.makeRoomForRestore();
    clear();
  }

  private Path staged() {
    return directory.resolve(STAGING).resolve("backup.db");
  }

  /// Moves the staged backup to `database`.
  public void install(Path database) throws IOException {
    Files.createDirectories(PartialFile.folder(database));
    Files.move(staged(), database);
    PlatformFiles.syncFile(database);
    PlatformFiles.syncDirectory(PartialFile.folder(database));
    DataDirectory.delete(directory.resolve(STAGING));
  }

  private void requireEmpty(boolean damaged) throws IOException {
    List<String> held;
    try (Stream<Path> all = Files.list(directory)) {
      held =
          all.map(each -> each.getFileName().toString())
              .filter(n -> !IGNORED.contains(n))
              .filter(n -> !damaged || !isOfNode(n))
              .toList();
    }
    if (!held.isEmpty()) {
      throw new InvalidSettingException(
          "DATA_DIR %s isn't empty (it contains %s): a restore needs an empty directory. Move the contents to another volume, because they may be the last copy of newer data"
              .formatted(directory, String.join(", ", held.stream().sorted().toList())));
    }
  }

  private static boolean isOfNode(String name) {
    return Quarantine.CONTENTS.contains(name)
        || name.equals(Quarantine.RECORD)
        || name.equals(RaftPort.FILE);
  }

  private void clear() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      List<Path> children = all.sorted(Comparator.reverseOrder()).filter(this::isOurs).toList();
      for (Path each : children) {
        Files.delete(each);
      }
    }
  }

  private boolean isOurs(Path path) {
    if (path.equals(directory)) {
      return false;
    }
    String top = directory.relativize(path).getName(0).toString();
    return !IGNORED.contains(top) && !top.equals(FILE);
  }

  /// Durably removes the mark, once the restore is complete.
  public void end() throws IOException {
    file().delete();
  }
}
