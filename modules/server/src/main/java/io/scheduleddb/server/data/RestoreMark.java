package io.scheduleddb.server.data;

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

  /// The entries that an otherwise empty directory may contain.
  private static final Set<String> IGNORED =
      Set.of("lock", "lost+found", Quarantine.FOLDER, DiskReserve.FILE);

  private DurableProperties file() {
    return new DurableProperties(directory.resolve(FILE), "A restore is in progress");
  }

  /// @throws InvalidSettingException if a restore is incomplete
  void requireNone() {
    if (file().exists()) {
      throw new InvalidSettingException(
          "DATA_DIR %s holds an incomplete restore: run it again, or empty the directory"
              .formatted(directory));
    }
  }

  /// Durably marks an empty directory, or empties a marked one. Data that has failed a check counts
  /// as absent, and is quarantined.
  ///
  /// @throws InvalidSettingException if the directory isn't empty
  void begin() throws IOException {
    Quarantine quarantine = new Quarantine(directory);
    if (!file().exists()) {
      requireEmpty(quarantine.isDamaged());
      file().write(Map.of());
    }
    quarantine.makeRoomForRestore();
    clear();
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
          "DATA_DIR %s isn't empty (it contains %s): a restore needs an empty directory"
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

  /// Empties the directory and removes the mark.
  public void undo() throws IOException {
    clear();
    end();
  }

  /// Durably removes the mark, once the restore is complete.
  public void end() throws IOException {
    file().delete();
  }
}
