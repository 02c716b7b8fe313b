package io.scheduleddb.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A small file system in memory, mounted on a directory. Mounting needs root.
record SmallDisk(Path path) implements AutoCloseable {

  /// Mounts one; skips the test if that isn't permitted.
  static SmallDisk mount(Path path, int megabytes) throws IOException, InterruptedException {
    Files.createDirectories(path);
    String size = "size=" + megabytes + "m";
    boolean mounted = run("mount", "-t", "tmpfs", "-o", size, "none", path.toString());
    assumeTrue(mounted, "mounting a small file system needs root");
    return new SmallDisk(path);
  }

  private static boolean run(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /// Takes all free space except `freeBytes`.
  void fill(long freeBytes) throws IOException {
    try (OutputStream out = Files.newOutputStream(path.resolve("filler"))) {
      for (long left = path.toFile().getUsableSpace() - freeBytes; left >= 4_096; left -= 4_096) {
        out.write(new byte[4_096]);
      }
    } catch (IOException e) {
      // A running node may have taken the last bytes.
      if (freeBytes > 0) {
        throw e;
      }
    }
  }

  /// Undoes [#fill].
  void free() throws IOException {
    Files.delete(path.resolve("filler"));
  }

  @Override
  public void close() {
    try {
      run("umount", "--lazy", path.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
