package io.scheduleddb.storage.sqlite;

import java.io.File;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.sqlite.SQLiteJDBCLoader;

/// Loads SQLite's native library from the portable jar without leaving a copy behind. The driver
/// deletes its temporary copy only when the JVM exits, but a node halts.
final class NativeSqlite {
  private static final String PREFIX = "scheduled-db-sqlite-";
  private static final String DIRECTORY_PROPERTY = "org.sqlite.tmpdir";

  /// The age at which another process is no longer about to load its copy.
  private static final long STALE_MILLIS = 600_000;

  private static boolean isLoaded;

  private NativeSqlite() {}

  /// Does nothing after the first call, or in the image, whose library is already unpacked.
  static synchronized void load() throws SQLException {
    if (isLoaded
        || System.getProperty("org.sqlite.lib.path") != null
        || System.getProperty(DIRECTORY_PROPERTY) != null) {
      return;
    }
    try {
      File directory = Files.createTempDirectory(PREFIX).toFile();
      System.setProperty(DIRECTORY_PROPERTY, directory.toString());
      isLoaded = SQLiteJDBCLoader.initialize();
      if (!delete(directory)) {
        // Windows can't delete a loaded library, so each process cleans up after earlier ones.
        children(new File(directory, ".."))
            .filter(
                each -> each.getName().startsWith(PREFIX) && !Files.isSymbolicLink(each.toPath()))
            .filter(each -> each.lastModified() < directory.lastModified() - STALE_MILLIS)
            .forEach(NativeSqlite::delete);
      }
    } catch (Exception e) {
      throw new SQLException("cannot load SQLite's native library: " + e, e);
    } finally {
      System.clearProperty(DIRECTORY_PROPERTY);
    }
  }

  private static boolean delete(File directory) {
    children(directory).filter(each -> each.getName().startsWith("sqlite-")).forEach(File::delete);
    return directory.delete();
  }

  private static Stream<File> children(File directory) {
    File[] children = directory.listFiles();
    return children == null ? Stream.empty() : Stream.of(children);
  }
}
