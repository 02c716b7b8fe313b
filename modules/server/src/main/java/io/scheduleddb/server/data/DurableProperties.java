package io.scheduleddb.server.data;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.server.config.InvalidSettingException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/// A small properties file that is replaced atomically: after a crash it has either the old or the
/// new content.
public record DurableProperties(Path file, String comment) {

  public boolean exists() {
    return Files.exists(file);
  }

  /// @throws InvalidSettingException if the file is damaged
  public Properties read() throws IOException {
    Properties stored = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      stored.load(in);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(file + " is damaged: " + e.getMessage());
    }
    return stored;
  }

  /// Returns the value of a required property.
  ///
  /// @throws InvalidSettingException if the property is missing
  public String require(Properties stored, String name) {
    String value = stored.getProperty(name);
    if (value == null) {
      throw new InvalidSettingException(file + " is damaged: missing property " + name);
    }
    return value;
  }

  /// Replaces the content durably. Not interruptible.
  public void write(Map<String, String> values) throws IOException {
    Properties properties = new Properties();
    properties.putAll(values);
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
      properties.store(out, comment);
      out.getFD().sync();
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory();
  }

  /// Deletes the file durably.
  void delete() throws IOException {
    Files.deleteIfExists(file);
    syncDirectory();
  }

  /// Syncs the directory. This requires a `FileChannel`, which is closed if the thread is
  /// interrupted, so the sync is retried after an interrupt.
  private void syncDirectory() throws IOException {
    boolean interrupted = false;
    while (true) {
      interrupted |= Thread.interrupted();
      try {
        PlatformFiles.syncDirectory(parent());
        break;
      } catch (ClosedByInterruptException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private Path parent() {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }
}
