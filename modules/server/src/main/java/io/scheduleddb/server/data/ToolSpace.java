package io.scheduleddb.server.data;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.StorageLimit;
import io.scheduleddb.server.process.CommandFailedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps a command's files from filling a disk, and from bringing a node on the same disk close to
/// its storage limit, where it would purge history and then refuse jobs.
public final class ToolSpace {
  /// What always stays free, which is also enough for the writes between two checks.
  private static final long SPARE_BYTES = 8 << 20;

  private static final long UNCHECKED_BYTES = 1 << 20;

  private final Path folder;
  private final StorageLimit limit;
  private final @Nullable Path node;
  private final String advice;
  private volatile long declaredBytes;

  private ToolSpace(Path folder, StorageLimit limit, @Nullable Path node, String advice) {
    this.folder = folder;
    this.limit = limit;
    this.node = node;
    this.advice = advice;
  }

  /// Guards `folder` for the node in `DATA_DIR`, and for any other that runs on the same disk.
  ///
  /// @param advice what the operator can do about a lack of space
  public static ToolSpace of(Path folder, Configuration configuration, String advice) {
    Stream<Path> nodes =
        Stream.concat(Stream.of(configuration.dataDirectory()), RunningNodes.directories());
    return new ToolSpace(
        folder, configuration.limits().storage(), nodeBeside(folder, nodes), advice);
  }

  /// Guards a data directory that the command has locked, so that no node runs in it.
  public static ToolSpace ofLocked(Path folder) {
    return new ToolSpace(
        folder,
        StorageLimit.DEFAULT,
        nodeBeside(folder, RunningNodes.directories()),
        "Use a DATA_DIR on a disk with more room");
  }

  private static @Nullable Path nodeBeside(Path folder, Stream<Path> directories) {
    return directories
        .filter(each -> shareDisk(each.resolve(DataDirectory.FILE), folder))
        .findFirst()
        .orElse(null);
  }

  /// Two mounts of one file system are different file stores, but have the same device.
  private static boolean shareDisk(Path one, Path other) {
    try {
      return one.getFileSystem().supportedFileAttributeViews().contains("unix")
          ? Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"))
          : Files.getFileStore(one).equals(Files.getFileStore(other));
    } catch (IOException e) {
      return false; // The directory isn't a node's, or this user can't see that.
    }
  }

  public boolean fits(long bytes) {
    return shortage(bytes) == null;
  }

  /// @throws CommandFailedException unless `bytes` more can be written
  public void require(long bytes) {
    String shortage = shortage(bytes);
    if (shortage != null) {
      throw new CommandFailedException(CommandFailedException.OUTPUT, shortage);
    }
  }

  private @Nullable String shortage(long bytes) {
    long total = folder.toFile().getTotalSpace();
    long free = folder.toFile().getUsableSpace();
    long needed = bytes + SPARE_BYTES;
    if (total == 0) {
      return null; // Some network file systems report no size.
    }
    if (node != null) {
      long store = DataDirectory.database(node).toFile().length();
      if (limit.usage(total, total - free + needed, store).fraction()
          >= DiskCapacity.PRESSURE_ENDS) {
        return "%s is on the disk of the node in %s, which can't spare another %d MB. %s"
            .formatted(folder, node, needed >> 20, advice);
      }
    }
    return free >= needed
        ? null
        : "only %d MB are free on the disk of %s, but %d MB are needed. %s"
            .formatted(free >> 20, folder, needed >> 20, advice);
  }

  /// Returns a channel for an SQLite file, which fails as soon as the file's header or its growth
  /// shows that it doesn't fit.
  public WritableByteChannel guard(WritableByteChannel out) {
    return new WritableByteChannel() {
      private long written;
      private long nextCheck;

      @Override
      public int write(ByteBuffer source) throws IOException {
        if (written >= nextCheck) {
          nextCheck = written + UNCHECKED_BYTES;
          if (written == 0) {
            declaredBytes = declaredSize(source.slice());
          }
          String shortage = shortage(Math.max(0, declaredBytes - written));
          if (shortage != null) {
            throw new IOException(shortage);
          }
        }
        int bytes = out.write(source);
        written += bytes;
        return bytes;
      }

      @Override
      public boolean isOpen() {
        return out.isOpen();
      }

      @Override
      public void close() throws IOException {
        out.close();
      }
    };
  }

  /// Returns the size of the last file that [#guard] has seen, even if it didn't fit.
  public long declaredBytes() {
    return declaredBytes;
  }

  /// Returns the page size times the number of pages, or 0 if this isn't an SQLite header.
  private static long declaredSize(ByteBuffer header) {
    return header.remaining() >= 32 && header.getInt(0) == 0x5351_4c69 // "SQLi"
        ? header.getChar(16) * Integer.toUnsignedLong(header.getInt(28))
        : 0;
  }
}
