import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Merges the modules of the image into `target/scheduled-db.jar`, which runs on the class path.
/// Run it in source-file mode, in the root of the project: `java PackJar.java <version>
/// <timestamp>`. Unlike Maven's Shade plugin, it takes the service providers from the module
/// descriptors.
final class PackJar {
  /// Files that only build tools read, and SQLite for platforms that have no JDK 25 for desktops.
  private static final Pattern OMITTED =
      Pattern.compile(
          "META-INF/(MANIFEST.MF|(services|native-image|helidon/native-image)/.*)"
              + "|META-INF/helidon/config-metadata.json"
              + "|org/sqlite/native/(?!(Linux|Linux-Musl|Mac|Windows)/(x86_64|aarch64)/).*");

  private static final Pattern LEGAL = Pattern.compile("(META-INF/)?(LICENSE|NOTICE)[^/]*");
  private static final String MANIFEST =
      """
      Manifest-Version: 1.0
      Main-Class: io.scheduleddb.portable.PortableMain
      Implementation-Title: Scheduled-DB
      Implementation-Version: %s
      Enable-Native-Access: ALL-UNNAMED
      Enable-Final-Field-Mutation: ALL-UNNAMED
      """;

  private final Map<String, byte[]> files = new TreeMap<>();

  /// The lines of the files that several modules contribute to.
  private final Map<String, Set<String>> lists = new TreeMap<>();

  void main(String[] args) throws IOException {
    for (Path module : filesIn(Path.of("jlink/image/target/modules"))) {
      addModule(module);
    }
    lists.forEach((name, lines) -> add(name, bytes(String.join("\n", lines) + "\n")));
    addDirectory("jlink/portable/target/classes/io", "io/");
    addDirectory("jlink/image/target/legal", "legal/");
    addDirectory("jlink/image/src/main/image/legal", "legal/");
    for (String name : List.of("LICENSE", "NOTICE")) {
      add("META-INF/" + name, Files.readAllBytes(Path.of(name)));
    }
    LocalDateTime time = OffsetDateTime.parse(args[1]).toLocalDateTime();
    Path jar = Files.createDirectories(Path.of("target")).resolve("scheduled-db.jar");
    // A running node may have the old file open.
    Files.deleteIfExists(jar);
    try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      write(out, JarFile.MANIFEST_NAME, bytes(MANIFEST.formatted(args[0])), time);
      for (var file : files.entrySet()) {
        write(out, file.getKey(), file.getValue(), time);
      }
    }
    // As a resource of the Maven artifact, the jar adds no libraries to an application's class
    // path.
    Path resources = Path.of("jlink/portable/target/classes/META-INF/scheduled-db");
    Files.write(
        Files.createDirectories(resources).resolve(jar.getFileName()), Files.readAllBytes(jar));
  }

  private void addModule(Path module) throws IOException {
    try (JarFile jar = new JarFile(module.toFile(), false, ZipFile.OPEN_READ, Runtime.version())) {
      for (JarEntry entry : jar.versionedStream().toList()) {
        if (!entry.isDirectory() && !OMITTED.matcher(entry.getName()).matches()) {
          try (InputStream in = jar.getInputStream(entry)) {
            addEntry(module, entry.getName(), in.readAllBytes());
          }
        }
      }
    }
  }

  private void addEntry(Path module, String name, byte[] content) {
    if (name.equals("module-info.class")) {
      ModuleDescriptor.read(ByteBuffer.wrap(content))
          .provides()
          .forEach(each -> addLines("META-INF/services/" + each.service(), each.providers()));
    } else if (name.equals("META-INF/helidon/manifest")) {
      addLines(name, new String(content, StandardCharsets.UTF_8).lines().toList());
    } else if (LEGAL.matcher(name).matches()) {
      add("legal/" + module.getFileName().toString().replace(".jar", "/") + name, content);
    } else {
      add(name, content);
    }
  }

  private void addLines(String name, List<String> lines) {
    lists.computeIfAbsent(name, _ -> new LinkedHashSet<>()).addAll(lines);
  }

  private void addDirectory(String directory, String prefix) throws IOException {
    for (Path file : filesIn(Path.of(directory))) {
      add(prefix + Path.of(directory).relativize(file), Files.readAllBytes(file));
    }
  }

  private void add(String name, byte[] content) {
    if (files.put(name, content) != null) {
      throw new IllegalStateException("two modules contain " + name + "; merge or omit that file");
    }
  }

  private static void write(ZipOutputStream out, String name, byte[] content, LocalDateTime time)
      throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(time);
    out.putNextEntry(entry);
    out.write(content);
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
