package io.scheduleddb.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Unpacks the portable jar from the artifact {@code scheduled-db-test}. The file is cached under
 * its hash, because Windows can't delete a temporary file while a parked node still runs it.
 */
final class BundledJar {
  private static final String RESOURCE = "META-INF/scheduled-db/scheduled-db.jar";

  private static @Nullable Path unpacked;

  private BundledJar() {}

  /** Returns the jar, or null if the artifact is not on the class path. */
  static synchronized @Nullable Path find() {
    if (unpacked == null) {
      try (InputStream in = BundledJar.class.getClassLoader().getResourceAsStream(RESOURCE)) {
        if (in != null) {
          unpacked = store(in.readAllBytes(), cache());
        }
      } catch (IOException e) {
        throw new UncheckedIOException("can't unpack " + RESOURCE, e);
      }
    }
    return unpacked;
  }

  private static Path cache() {
    String base = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    return base.isBlank()
        ? Path.of(System.getProperty("user.home"), ".cache", "scheduled-db")
        : Path.of(base, "scheduled-db");
  }

  /** Stores the jar in the cache, or in a temporary file if the cache can't be written. */
  static Path store(byte[] content, Path cache) throws IOException {
    try {
      return cached(content, cache);
    } catch (IOException e) {
      Path file = Files.createTempFile("scheduled-db-", ".jar");
      file.toFile().deleteOnExit();
      return Files.write(file, content);
    }
  }

  private static Path cached(byte[] content, Path cache) throws IOException {
    Path file = cache.resolve("scheduled-db-%08x.jar".formatted(Arrays.hashCode(content)));
    if (Files.exists(file) && Arrays.equals(content, Files.readAllBytes(file))) {
      return file;
    }
    // Other test JVMs may be doing the same.
    Path draft = Files.createTempFile(Files.createDirectories(cache), "scheduled-db-", ".tmp");
    try {
      return Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
