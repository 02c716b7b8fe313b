package io.scheduleddb.consensus.logfile;

import io.scheduleddb.api.PlatformFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes changes to the log directory durable immediately. Ratis writes its vote to a new file,
/// syncs the file and renames it, but never syncs the directory. After a power failure the old vote
/// can reappear, and the node can vote twice in one term. The `D` attribute makes the file system
/// sync every directory change. Java can't set it, so this class runs `chattr`.
public final class DirectorySync {
  // The logger name appears in logs, so it is independent of the class name.
  private static final Logger LOG =
      LoggerFactory.getLogger("io.scheduleddb.consensus.DirectorySync");
  private static final int TIMEOUT_SECONDS = 5;

  private DirectorySync() {}

  /// Creates `directory` and sets the `D` attribute on it recursively; new subdirectories inherit
  /// the attribute. Logs a warning if the attribute can't be set, because a power failure could
  /// then undo a vote.
  public static void prepare(Path directory) {
    try {
      Files.createDirectories(directory);
      PlatformFiles.syncDirectory(directory.resolve(".."));
      String problem = chattr(directory);
      if (!problem.isEmpty()) {
        LOG.warn(
            "Directory changes in {} are not synced immediately ({}). A power failure may undo a vote of this"
                + " node. Use ext4 or another file system that supports chattr +D, or mount with dirsync.",
            directory,
            problem);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the log directory " + directory, e);
    }
  }

  private static String chattr(Path directory) {
    try {
      Process process =
          new ProcessBuilder("chattr", "-R", "+D", directory.toString())
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return "chattr timed out";
      }
      String output =
          new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.exitValue() == 0 ? "" : output.lines().findFirst().orElse("chattr failed");
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }
}
