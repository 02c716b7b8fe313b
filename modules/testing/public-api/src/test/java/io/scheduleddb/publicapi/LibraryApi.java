package io.scheduleddb.publicapi;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.spring.ScheduledJob;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Collects the facts about the public types and configuration properties of all Java libraries.
final class LibraryApi {
  /// One class from each library's public package.
  private static final List<Class<?>> LIBRARIES =
      List.of(
          ScheduledDbClient.class, ScheduledDbExtension.class, Outbox.class, ScheduledJob.class);

  /// The starter's `ConfigurationMetadataTest` checks that this file matches the code.
  private static final String PROPERTIES = "META-INF/spring-configuration-metadata.json";

  private final SortedSet<String> facts = new TreeSet<>();

  private LibraryApi() {}

  static SortedSet<String> facts() throws Exception {
    LibraryApi api = new LibraryApi();
    for (Class<?> library : LIBRARIES) {
      Path code = Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI());
      try (FileSystem jar = Files.isDirectory(code) ? null : FileSystems.newFileSystem(code)) {
        Path root = jar == null ? code : jar.getPath("/");
        api.addPackage(root, library.getPackageName());
        if (Files.exists(root.resolve(PROPERTIES))) {
          api.addProperties(root.resolve(PROPERTIES));
        }
      }
    }
    return api.facts;
  }

  private void addPackage(Path root, String name) throws IOException, ClassNotFoundException {
    try (Stream<Path> files = Files.list(root.resolve(name.replace('.', '/')))) {
      for (Path file : files.toList()) {
        String fileName = file.getFileName().toString();
        // Internal classes aren't loaded, because they may need optional dependencies.
        if (fileName.matches("\\w+\\.class")
            && ClassFile.of().parse(file).flags().has(AccessFlag.PUBLIC)) {
          addType(Class.forName(name + "." + fileName.replace(".class", "")));
        }
      }
    }
  }

  private void addType(Class<?> type) {
    facts.addAll(PublicApiListing.of(type));
    Stream.of(type.getDeclaredClasses())
        .filter(nested -> Modifier.isPublic(nested.getModifiers()))
        .forEach(this::addType);
  }

  private void addProperties(Path metadata) throws IOException {
    for (JsonObject property : JsonObject.parse(Files.readString(metadata)).objects("properties")) {
      Object value = property.value("defaultValue");
      facts.add(
          "property %s %s%s"
              .formatted(
                  property.string("name").orElseThrow(),
                  property.string("type").orElseThrow(),
                  value == null ? "" : " defaults to " + value));
    }
  }
}
