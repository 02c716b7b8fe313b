package io.scheduleddb.testkit.scripts;

import static io.scheduleddb.testkit.scripts.ScriptProject.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks how the scripts choose a JDK, and download one from a server on loopback.
@Tag("extended")
class JdkScriptTest {
  private static final String CACHE = "home/.cache/scheduled-db";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private ScriptProject project;
  private HttpServer server;
  private String url;
  private volatile byte[] archive;
  private volatile boolean isInterrupted;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(200, archive.length);
          exchange.getResponseBody().write(archive, 0, archive.length / (isInterrupted ? 2 : 1));
          exchange.getResponseBody().flush();
          exchange.getResponseBody().close();
        });
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    String missing = ExternalProgram.missing(ExternalProgram.CURL);
    assumeTrue(missing == null, missing);
    project = new ScriptProject(directory);
    project.script("scripts/choose", "set -eu; . scripts/lib/project.sh; $1; echo \"$JAVA_HOME\"");
    pin("linux-x64", "jdk-25");
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anInstalledJdkThatCanLinkIsUsed() throws Exception {
    project.jdk("jdks/a", "17.0.1", true);
    project.jdk("jdks/b", "25.0.2", false);
    project.jdk("jdks/c", "250", true);
    Path suitable = project.jdk("jdks/d", "25", true);
    assertEquals(suitable, choose());
    assertEquals(List.of(), requests);
  }

  @Test
  void aJdkThatCannotLinkIsUsedOnlyForOtherWork() throws Exception {
    Path installed = project.jdk("jdks/conda", "25.0.2", false);
    assertEquals(installed + "\n", project.run(0, "scripts/choose find_jdk25"));
    assertContains("can't link the program: Error: no modules", attempt(0));
    assertTrue(choose().startsWith(project.path(CACHE)));
  }

  @Test
  void theRealJdkOfThisTestIsRecognized() throws Exception {
    project.environment.put("JAVA_HOME", System.getProperty("java.home"));
    assertEquals(
        System.getProperty("java.home") + "\n", project.run(0, "scripts/choose find_jdk25"));
  }

  @Test
  void aDownloadIsAnnouncedAndHappensOnce() throws Exception {
    String output = attempt(0);
    assertContains("from " + url + "/original/jdk.tar.gz", output);
    assertContains("Verified its SHA-256", output);
    assertTrue(Files.isExecutable(choose().resolve("bin/javac")));
    assertEquals(List.of("/original/jdk.tar.gz"), requests);
    assertEquals(1, cached().size());
  }

  @ParameterizedTest
  @CsvSource({"/mirror", "/mirror/", "/mirror/jdk.tar.gz"})
  void aMirrorReplacesTheOriginalServer(String path) throws Exception {
    project.environment.put("JDK_MIRROR_URL", url.replace("//", "//user:secret@") + path);
    assertFalse(attempt(0).contains("secret"));
    assertEquals(List.of("/mirror/jdk.tar.gz"), requests);
  }

  @Test
  void anArchiveWithAnotherChecksumIsDiscarded() throws Exception {
    archive[archive.length / 2]++;
    project.environment.put("JDK_MIRROR_URL", url);
    assertContains("was discarded, because its SHA-256 is", attempt(1));
    assertEquals(List.of(), cached());
  }

  @Test
  void anInterruptedTransferLeavesNothingAndCanBeRepeated() throws Exception {
    isInterrupted = true;
    assertContains("failed.\nTry again, set JDK_MIRROR_URL", attempt(1));
    assertEquals(List.of(), cached());
    isInterrupted = false;
    assertTrue(choose().startsWith(project.path(CACHE)));
  }

  @Test
  void aFullCacheIsReportedBeforeTheDownload() throws Exception {
    project.freeSpace(200);
    assertContains("set XDG_CACHE_HOME", attempt(1));
    assertEquals(List.of(), requests);
  }

  @Test
  void concurrentDownloadsLeaveOneJdk() throws Exception {
    project.run(0, "scripts/choose find_jdk25 & scripts/choose find_jdk25 && wait $!");
    assertEquals(1, cached().size());
    assertEquals(2, choose().toFile().list().length, "bin and release");
  }

  @Test
  void aNewPinIsDownloadedAgain() throws Exception {
    Path first = choose();
    project.write("staging/jdk-25/NOTICE", "newer");
    pin("linux-x64", "jdk-25");
    assertTrue(Files.exists(choose().resolve("NOTICE")));
    assertFalse(Files.exists(first.resolve("NOTICE")));
  }

  @ParameterizedTest
  @CsvSource({"off, 1, forbids downloading", "False, 1, forbids", "never, 2, expected on or off"})
  void theDownloadCanBeForbidden(String value, int exitCode, String message) throws Exception {
    project.environment.put("JDK_DOWNLOAD", value);
    assertContains(message, attempt(exitCode));
    assertEquals(List.of(), requests);
  }

  @Test
  void theProjectHoldsTheJdkIfTheHomeDirectoryCannot() throws Exception {
    project.write("home", "not even root can create a directory in a file");
    assertTrue(choose().startsWith(project.path("target/cache")));
    choose();
    assertEquals(1, requests.size());
  }

  @Test
  void macOsHasItsOwnArchiveAndCache() throws Exception {
    project.platform("Darwin", "arm64");
    pin("macos-arm64", "jdk-25/Contents/Home");
    Path home = choose();
    assertTrue(
        home.startsWith(project.path("home/Library/Caches")) && home.endsWith("Contents/Home"));
  }

  @Test
  void aPlatformWithoutAPinIsNamed() throws Exception {
    project.platform("Linux", "riscv64");
    assertContains("can't download one for linux-riscv64", attempt(1));
    assertNull(project.path(CACHE).toFile().list());
  }

  @Test
  void eachSupportedPlatformPinsItsOwnArchive() throws IOException {
    assertEquals(
        List.of(
            "linux-x64 x64_linux",
            "linux-arm64 aarch64_linux",
            "macos-x64 x64_mac",
            "macos-arm64 aarch64_mac"),
        Files.readAllLines(ScriptProject.SCRIPTS.resolve("lib/temurin.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.replaceAll(" +[0-9a-f]{64} https://.*25U-jdk_(.*)_hotspot.*", " $1"))
            .toList());
  }

  /// Packs a JDK whose home directory is `home`, and pins the archive.
  private void pin(String platform, String home) throws Exception {
    project.jdk("staging/" + home, "25.0.4", true);
    project.run(0, "tar -c -z -f jdk.tar.gz -C staging jdk-25");
    archive = Files.readAllBytes(project.path("jdk.tar.gz"));
    String checksum =
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive));
    project.write(
        "scripts/lib/temurin.txt",
        platform + " " + checksum + " " + url + "/original/jdk.tar.gz\n");
  }

  private String attempt(int exitCode) throws Exception {
    return project.run(exitCode, "scripts/choose find_linking_jdk25");
  }

  private Path choose() throws Exception {
    return Path.of(attempt(0).lines().toList().getLast());
  }

  private List<String> cached() {
    return List.of(project.path(CACHE).toFile().list());
  }
}
