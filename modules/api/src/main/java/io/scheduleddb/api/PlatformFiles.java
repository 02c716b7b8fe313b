package io.scheduleddb.api;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/// File operations that differ between POSIX systems and Windows, where the portable jar also runs.
public final class PlatformFiles {
  private PlatformFiles() {}

  /// Makes the entries of a directory durable. Does nothing on Windows, which can't open a
  /// directory.
  public static void syncDirectory(Path directory) throws IOException {
    if (supports(directory, "posix")) {
      try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  /// Makes the content of a file durable.
  public static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /// Creates a directory that only its owner can access.
  public static void createPrivateDirectory(Path directory) throws IOException {
    Files.createDirectory(directory, permissions(directory, "rwx------"));
    restrictAcl(directory, AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
  }

  /// Creates and opens a new file that only its owner can access.
  public static FileChannel createPrivateFile(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            permissions(file, "rw-------"));
    try {
      restrictAcl(file);
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static FileAttribute<?>[] permissions(Path path, String mode) {
    return supports(path, "posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))
        }
        : new FileAttribute<?>[0];
  }

  private static void restrictAcl(Path path, AclEntryFlag... flags) throws IOException {
    if (!supports(path, "posix") && supports(path, "acl")) {
      AclEntry owner =
          AclEntry.newBuilder()
              .setType(AclEntryType.ALLOW)
              .setPrincipal(Files.getOwner(path))
              .setPermissions(AclEntryPermission.values())
              .setFlags(flags)
              .build();
      Files.setAttribute(path, "acl:acl", List.of(owner));
    }
  }

  private static boolean supports(Path path, String view) {
    return path.getFileSystem().supportedFileAttributeViews().contains(view);
  }
}
