package io.scheduleddb.client.launch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledJarTest {
  private final byte[] content = {1, 2, 3};
  @TempDir private Path folder;

  @Test
  void repairsADamagedCopy() throws IOException {
    Path file = Files.write(BundledJar.store(content, folder), new byte[3]);
    assertEquals(file, BundledJar.store(content, folder));
    assertArrayEquals(content, Files.readAllBytes(file));
  }

  @Test
  void worksWithoutAWritableCache() throws IOException {
    Path cache = Files.createFile(folder.resolve("file")).resolve("cache");
    assertArrayEquals(content, Files.readAllBytes(BundledJar.store(content, cache)));
  }
}
