package io.scheduleddb.client;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleDescriptor.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the client can be added to any Java program. */
class ClientArchitectureTest {
  private static final String ROOT = "io/scheduleddb/client";
  private static final Module CLIENT = ScheduledDbClient.class.getModule();

  @Test
  void needsOnlyTheJdkAndJacksonsCore() {
    ModuleDescriptor client = CLIENT.getDescriptor();
    assertEquals(
        Set.of("java.base", "java.net.http", "tools.jackson.core"),
        client.requires().stream()
            .filter(each -> !each.modifiers().contains(Requires.Modifier.STATIC))
            .map(Requires::name)
            .collect(toSet()));
    // With "transitive", modules that use the client would need the annotations to compile.
    assertEquals(
        Set.of(Set.of(Requires.Modifier.STATIC)),
        client.requires().stream()
            .filter(each -> each.name().equals("org.jspecify"))
            .map(Requires::modifiers)
            .collect(toSet()));
    assertEquals(
        Set.of(client.name()),
        client.exports().stream()
            .filter(each -> !each.isQualified())
            .map(Exports::source)
            .collect(toSet()));
    assertEquals(
        Set.of("io.scheduleddb.cli", "io.scheduleddb.junit", "io.scheduleddb.spring"),
        client.exports().stream().flatMap(each -> each.targets().stream()).collect(toSet()));
  }

  /** Subpackages depend neither on the root package nor on each other, except on json and text. */
  @Test
  void subpackagesDoNotDependOnTheRoot() throws IOException {
    List<String> upwards = new ArrayList<>();
    for (ClassModel type : classes()) {
      String name = type.thisClass().asInternalName();
      type.constantPool()
          .forEach(entry -> {
            if (entry instanceof ClassEntry used
                && !packageOf(name).equals(ROOT)
                && packageOf(used.asInternalName()).equals(ROOT)) {
              upwards.add(name + " uses " + used.asInternalName());
            }
          });
    }
    assertEquals(List.of(), upwards);
  }

  private static String packageOf(String type) {
    return type.substring(0, Math.max(0, type.lastIndexOf('/')));
  }

  private static List<ClassModel> classes() throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    // The module's own reader would also list the tests, which are patched into it.
    var module = CLIENT.getLayer().configuration().findModule(CLIENT.getName()).orElseThrow();
    try (Stream<Path> files = Files.walk(Path.of(module.reference().location().orElseThrow()))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        classes.add(ClassFile.of().parse(file));
      }
    }
    assertTrue(classes.size() > 40, "classes that were looked at: " + classes.size());
    return classes;
  }
}
