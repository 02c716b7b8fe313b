package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the linked image as it is shipped.
///
/// `modules.txt` lists all its modules, and is edited by hand, so that every addition is
/// deliberate.
class ImageIT {
  private static final Path IMAGE = Path.of(System.getProperty(ServerProcess.IMAGE));
  private static final Path GOLDEN = Path.of("src/test/golden/modules.txt");
  private static final long MAX_BYTES = 82_140_000;
  private static final long MEBI = 1 << 20;

  /// Libraries whose jars are repackaged into our modules.
  private static final Set<String> UNPACKED =
      Set.of("org.apache.ratis", "io.netty", "org.jgroups", "io.opentelemetry", "org.postgresql");

  private static final Pattern COMPONENT =
      Pattern.compile("\"purl\": \"pkg:maven/([^/]+)/([^@]+)@([^?\"]+)\\?type=jar\"");

  @Test
  void isSmall() throws IOException {
    long bytes = 0;
    for (Path file : files(IMAGE)) {
      if (!file.endsWith("lib/scheduled-db.aot")) {
        bytes += Files.size(file);
      }
    }
    assertTrue(bytes <= MAX_BYTES, bytes / MEBI + " MiB");
  }

  @Test
  void hasExactlyTheExpectedModules() throws Exception {
    String actual = String.join("\n", run("bin/java", "--list-modules")).replaceAll("@\\S+", "");
    assertEquals(Files.readString(GOLDEN), actual + "\n");
  }

  @Test
  void hasNeitherAutomaticModulesNorOpenOnesOfOurs() throws IOException {
    List<String> found = new ArrayList<>();
    for (ModuleDescriptor module : descriptors()) {
      boolean ours = module.name().startsWith("io.scheduleddb.");
      if (module.isAutomatic() || ours && (module.isOpen() || !module.opens().isEmpty())) {
        found.add(module.name());
      }
    }
    assertEquals(List.of(), found);
  }

  @Test
  void carriesOneNativeLibraryOfSqliteForThisPlatform() throws IOException {
    assertTrue(Files.isRegularFile(IMAGE.resolve("lib/libsqlitejdbc.so")));
    try (FileSystem modules = modules();
        Stream<Path> paths = Files.walk(modules.getPath("modules/org.xerial.sqlitejdbc"))) {
      assertFalse(paths.anyMatch(p -> p.toString().contains("sqlitejdbc.")));
    }
  }

  @Test
  void carriesLicences() {
    List<String> files =
        List.of(
            "LICENSE",
            "NOTICE",
            "legal/java.base/LICENSE",
            "legal/org.jgroups/LICENSE",
            "legal/org.postgresql.jdbc/META-INF/LICENSE",
            "legal/org.mvnpm.htm/LICENSE.preact");
    for (String file : files) {
      assertTrue(Files.isRegularFile(IMAGE.resolve(file)), file);
    }
  }

  /// Vulnerability scanners must find every linked library.
  @Test
  void theBillOfMaterialsHasEveryLibrary() throws IOException {
    Set<String> listed = new TreeSet<>();
    String bill = Files.readString(IMAGE.resolveSibling("scheduled-db.cdx.json"));
    Matcher component = COMPONENT.matcher(bill);
    while (component.find()) {
      boolean unpacked = UNPACKED.contains(component.group(1));
      listed.add(unpacked ? component.group(1) : component.group(2) + "-" + component.group(3));
    }
    Set<String> linked = new TreeSet<>(UNPACKED);
    try (Stream<Path> jars = Files.list(Path.of("target/modules"))) {
      jars.forEach(jar -> linked.add(jar.getFileName().toString().replaceFirst("\\.jar$", "")));
    }
    linked.removeAll(listed);
    assertEquals(Set.of(), linked, "missing");
    assertFalse(bill.contains("/junit"), "what only tests need");
  }

  @Test
  void theBillOfMaterialsHasTheShadedLibrariesAndTheRuntime() throws Exception {
    String bill = Files.readString(IMAGE.resolveSibling("scheduled-db.cdx.json"));
    for (String name :
        List.of(
            "grpc-netty",
            "protobuf-java",
            "guava",
            "gson",
            "jctools-core",
            "scram-client",
            "sqlite")) {
      assertTrue(bill.contains("/" + name + "@"), name);
    }
    String version = run("bin/java", "--version").getFirst().replaceAll("^\\S+ (\\S+).*", "$1");
    assertTrue(bill.contains("\"pkg:generic/openjdk@" + version + "\""), version);
  }

  @Test
  void theNotificationHasTheVersionOfEveryLibrary() throws IOException {
    String notification = Files.readString(IMAGE.resolve("NOTICE"));
    Set<String> missing = new TreeSet<>();
    Matcher component =
        COMPONENT.matcher(Files.readString(IMAGE.resolveSibling("scheduled-db.cdx.json")));
    while (component.find()) {
      String version = component.group(3).replace(".Final", "");
      if (!component.group(1).equals("io.scheduleddb")
          && !notification.contains(" " + version + " ")) {
        missing.add(component.group(2) + " " + version);
      }
    }
    assertEquals(Set.of(), missing);
  }

  @Test
  void printsItsVersion() throws Exception {
    assertEquals(List.of("scheduled-db 1.5.0"), run("bin/scheduled-db", "--version"));
  }

  private static List<ModuleDescriptor> descriptors() throws IOException {
    List<ModuleDescriptor> descriptors = new ArrayList<>();
    try (FileSystem modules = modules();
        Stream<Path> folders = Files.list(modules.getPath("modules"))) {
      for (Path folder : folders.toList()) {
        try (var in = Files.newInputStream(folder.resolve("module-info.class"))) {
          descriptors.add(ModuleDescriptor.read(in));
        }
      }
    }
    return descriptors;
  }

  /// Opens the image's linked modules as a file system.
  static FileSystem modules() throws IOException {
    return FileSystems.newFileSystem(URI.create("jrt:/"), Map.of("java.home", IMAGE.toString()));
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(f -> Files.isRegularFile(f, LinkOption.NOFOLLOW_LINKS)).toList();
    }
  }

  /// Runs a program of the image and returns its output lines.
  private static List<String> run(String program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(IMAGE.resolve(program).toString()));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), out);
    return out.lines().toList();
  }
}
