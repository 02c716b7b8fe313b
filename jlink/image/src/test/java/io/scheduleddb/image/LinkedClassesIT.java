package io.scheduleddb.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The build omits parts of some libraries from the image. jlink doesn't detect when one of them is
/// needed, and a node would fail only on reaching it, perhaps while handling a rare error.
class LinkedClassesIT {
  /// The name of a class in those libraries.
  private static final Pattern TRIMMED =
      Pattern.compile("(org/apache/ratis/thirdparty|io/micrometer/core)(/\\w+)*/[A-Z][\\w$]*");

  /// Ratis omits this package and configures gRPC without a proxy.
  private static final String PROXIES = "org/apache/ratis/thirdparty/io/netty/handler/proxy/";

  @Test
  void everyClassThatCanBeReachedIsLinked() throws IOException {
    Set<String> reached = new HashSet<>();
    Map<String, Path> missing = new TreeMap<>();
    try (FileSystem modules = ImageIT.modules()) {
      Deque<Path> unread = new ArrayDeque<>(roots(modules));
      for (Path user = unread.poll(); user != null; user = unread.poll()) {
        for (String name : references(user)) {
          String module = name.startsWith("io/") ? "micrometer.core" : "org.apache.ratis";
          Path file = modules.getPath("/modules", module, name + ".class");
          if (!Files.exists(file)) {
            missing.put(name, user);
          } else if (reached.add(name)) {
            unread.add(file);
          }
        }
      }
    }
    missing.keySet().removeIf(name -> name.startsWith(PROXIES));
    assertEquals(Map.of(), missing, "what is missing, and who needs it");
    assertTrue(reached.contains("org/apache/ratis/thirdparty/io/netty/handler/ssl/SslHandler"));
  }

  /// Returns all other non-JDK classes, and the module descriptors, which name service providers.
  private static List<Path> roots(FileSystem modules) throws IOException {
    try (Stream<Path> files = Files.walk(modules.getPath("/modules"))) {
      return files
          .filter(file -> file.toString().matches("/modules/(?!java\\.|jdk\\.).*\\.class"))
          .filter(file -> !TRIMMED.matcher(file.toString()).find())
          .filter(file -> !file.endsWith("package-info.class"))
          .toList();
    }
  }

  private static List<String> references(Path file) throws IOException {
    List<String> names = new ArrayList<>();
    for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
      if (entry instanceof Utf8Entry text) {
        TRIMMED.matcher(text.stringValue()).results().forEach(name -> names.add(name.group()));
      }
    }
    return names;
  }
}
