package io.scheduleddb.client.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Unpacks the portable jar from a resource. The file is cached under its hash, because Windows
 * can't delete a temporary file while a parked node still runs it.
 */
public final class BundledJar {
  private static final Map<String, Path> UNPACKED = new HashMap<>();

  private BundledJar() {}

  /** Returns the file with a resource's content. */
  public static synchronized Path unpack(URL resource) {
    return UNPACKED.computeIfAbsent(
        resource.toString(),
        name -> {
          try (InputStream in = resource.openStream()) {
            return store(in.readAllBytes(), cache());
          } catch (IOException e) {
            throw new UncheckedIOException("can't unpack " + name, e);
          }
        });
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
