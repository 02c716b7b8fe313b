package io.scheduleddb.client.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaFinderTest {
  @TempDir private Path folder;

  private Path jdk(String home, String version, String program) throws IOException {
    Path bin = Files.createDirectories(folder.resolve(home).resolve("bin"));
    Files.writeString(bin.resolveSibling("release"), "JAVA_VERSION=\"" + version + "\"\n");
    return Files.createFile(bin.resolve(program));
  }

  private Path find(Map<String, String> environment) {
    return JavaFinder.find(environment, folder + "/own", folder.toString()).normalize();
  }

  @Test
  void skipsOlderJdksAndKnowsTheLayoutsOfMacOsAndWindows() throws IOException {
    jdk("own", "17.0.15", "java");
    jdk(".jdks/old", "1.8.0", "java");
    assertEquals(
        jdk("Library/Java/JavaVirtualMachines/a.jdk/Contents/Home", "25", "java"), find(Map.of()));
    Path windows = jdk("Program Files/jdk", "26.0.1", "java.exe");
    assertEquals(windows, find(Map.of("Path", windows.getParent().toString())));
    assertEquals(windows, find(Map.of("JAVA_HOME_26_X64", folder + "/Program Files/jdk")));
  }

  @Test
  void anInstalledImageIsNotAJdk() throws IOException {
    jdk("image", "25\"\nMODULES=\"io.scheduleddb.server", "java");
    assertEquals(jdk(".jdks/a", "25", "java"), find(Map.of("PATH", folder + "/image/bin")));
  }

  @Test
  void rejectsAConfiguredJdkThatIsTooOld() throws IOException {
    jdk("own", "25", "java");
    jdk("old", "21", "java");
    var e =
        assertThrows(
            IllegalStateException.class, () -> find(Map.of("JAVA25_HOME", folder + "/old")));
    assertTrue(e.getMessage().endsWith("old\"; expected the directory of a JDK 25 or later"));
  }
}
