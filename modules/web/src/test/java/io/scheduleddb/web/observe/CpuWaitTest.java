package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The total wait time of all threads never decreases.
class CpuWaitTest {
  @TempDir private Path folder;

  private void waited(String thread, long seconds) throws IOException {
    Files.createDirectories(folder.resolve(thread));
    Files.writeString(
        folder.resolve(thread).resolve("schedstat"), "77 " + seconds + "000000000 5\n");
  }

  @Test
  void addsUpOverThreads() throws IOException {
    CpuWait wait = new CpuWait(folder);
    waited("1", 3);
    waited("2", 4);
    assertEquals(7, wait.seconds());
    waited("2", 6);
    assertEquals(9, wait.seconds());
  }

  @Test
  void keepsTheWaitTimeOfExitedThreads() throws IOException {
    CpuWait wait = new CpuWait(folder);
    waited("1", 3);
    waited("2", 4);
    assertEquals(7, wait.seconds());
    Files.delete(folder.resolve("2/schedstat"));
    assertEquals(7, wait.seconds());
    waited("2", 1);
    assertEquals(8, wait.seconds());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void isUnknownWhereTheKernelDoesNotCount() throws IOException {
    Files.createDirectories(folder.resolve("1"));
    assertFalse(new CpuWait(folder).isKnown());
    assertTrue(CpuWait.ofThis().isKnown());
  }
}
