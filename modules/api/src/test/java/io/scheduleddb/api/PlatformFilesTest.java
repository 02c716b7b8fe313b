package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlatformFilesTest {
  @TempDir private Path folder;

  private static void writeKey(Path directory) throws IOException {
    PlatformFiles.createPrivateDirectory(directory);
    try (var channel = PlatformFiles.createPrivateFile(directory.resolve("key"))) {
      channel.write(StandardCharsets.UTF_8.encode("secret"));
    }
    PlatformFiles.syncDirectory(directory);
    assertEquals("secret", Files.readString(directory.resolve("key")));
  }

  private String mode(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name)));
  }

  @Test
  void onlyTheOwnerHasAccess() throws IOException {
    writeKey(folder.resolve("data"));
    assertEquals("rwx------", mode("data"));
    assertEquals("rw-------", mode("data/key"));
  }

  /// Like Windows, a ZIP file system has no POSIX view and can't open a directory.
  @Test
  void worksWithoutPosix() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", true))) {
      writeKey(zip.getPath("/data"));
    }
  }
}
