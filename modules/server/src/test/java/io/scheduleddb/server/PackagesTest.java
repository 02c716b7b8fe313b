package io.scheduleddb.server;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that packages form layers, that shipped classes have unique names, and that no class has
/// too many collaborators.
class PackagesTest {
  private static final String OURS = "io.scheduleddb.";

  /// The maximum number of constructor parameters. Records are exempt, because they only hold data.
  private static final int MAX_COLLABORATORS = 8;

  /// Matches one of our classes in a descriptor and captures its package.
  private static final Pattern TYPE = Pattern.compile("L(io/scheduleddb/[a-z/]+)/[A-Z]");

  private static List<ResolvedModule> modules() {
    return ModuleLayer.boot().configuration().modules().stream()
        .filter(each -> each.name().startsWith(OURS))
        .toList();
  }

  private static List<ClassModel> classes(ResolvedModule module) throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    try (ModuleReader reader = module.reference().open();
        Stream<String> files = reader.list()) {
      for (String file : files.filter(each -> each.matches("io/.*\\.class")).toList()) {
        try (var in = reader.open(file).orElseThrow()) {
          classes.add(ClassFile.of().parse(in.readAllBytes()));
        }
      }
    }
    return classes;
  }

  /// The packages that each package of a module uses.
  private static Map<String, Set<String>> uses(ResolvedModule module) throws IOException {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (ClassModel type : classes(module)) {
      String name = type.thisClass().asInternalName();
      uses.computeIfAbsent(name.substring(0, name.lastIndexOf('/')), _ -> new TreeSet<>())
          .addAll(packages(type));
    }
    return uses;
  }

  private static Set<String> packages(ClassModel type) {
    Set<String> packages = new TreeSet<>();
    for (PoolEntry entry : type.constantPool()) {
      String text =
          switch (entry) {
            case ClassEntry named when !named.asInternalName().startsWith("[") ->
                "L" + named.asInternalName();
            case Utf8Entry any -> any.stringValue();
            default -> "";
          };
      TYPE.matcher(text)
          .results()
          .map(MatchResult::group)
          .forEach(each -> packages.add(each.substring(1, each.lastIndexOf('/'))));
    }
    return packages;
  }

  /// Returns whether `start` depends on itself through other packages.
  private static boolean isInCycle(String start, Map<String, Set<String>> uses) {
    Set<String> seen = new TreeSet<>();
    Deque<String> next = new ArrayDeque<>(Set.of(start));
    while (!next.isEmpty()) {
      String from = next.pop();
      for (String to : uses.getOrDefault(from, Set.of())) {
        if (to.equals(start) && !from.equals(start)) {
          return true;
        }
        if (seen.add(to)) {
          next.push(to);
        }
      }
    }
    return false;
  }

  @Test
  void packagesHaveNoCycles() throws IOException {
    List<String> circles = new ArrayList<>();
    int packages = 0;
    for (ResolvedModule module : modules()) {
      Map<String, Set<String>> uses = uses(module);
      packages += uses.size();
      uses.keySet().stream().filter(each -> isInCycle(each, uses)).forEach(circles::add);
    }
    assertTrue(packages > 40, "packages that were looked at: " + packages);
    assertEquals(List.of(), circles);
  }

  /// The count includes synthetic parameters: the outer instance, captured variables, and the name
  /// and ordinal of an enum constant.
  private static boolean takesTooMany(ClassModel type) {
    return type.findAttribute(Attributes.record()).isEmpty()
        && type.methods().stream()
            .filter(each -> each.methodName().equalsString("<init>"))
            .anyMatch(each -> each.methodTypeSymbol().parameterCount() > MAX_COLLABORATORS);
  }

  /// To fix a violation, split the class. Bundling the parameters in a record doesn't help.
  @Test
  void noConstructorTakesMoreThanEightCollaborators() throws IOException {
    List<String> greedy = new ArrayList<>();
    int classes = 0;
    for (ResolvedModule module : modules()) {
      List<ClassModel> all = classes(module);
      classes += all.size();
      all.stream()
          .filter(PackagesTest::takesTooMany)
          .map(each -> each.thisClass().asInternalName())
          .forEach(greedy::add);
    }
    assertTrue(classes > 1_000, "classes that were looked at: " + classes);
    assertEquals(List.of(), greedy);
  }

  /// A search for a name should find one shipped file. The client is exempt, because its users see
  /// no other module and expect names such as `Job`.
  @Test
  void shippedClassesHaveUniqueNames() throws IOException {
    Map<String, Set<Path>> files =
        Stream.of(
                sources(Path.of("..")),
                sources(Path.of("../sdks")),
                sources(Path.of("../../jlink")))
            .flatMap(List::stream)
            .filter(each -> each.toString().matches(".*/src/main/java/.*\\.java"))
            .filter(each -> !each.toString().endsWith("-info.java"))
            .filter(each -> !each.startsWith("../sdks/client/src/main"))
            .collect(
                groupingBy(
                    each -> each.getFileName().toString(),
                    TreeMap::new,
                    toCollection(TreeSet::new)));
    assertTrue(files.size() > 500, "files that were found: " + files.size());
    assertEquals(List.of(), files.values().stream().filter(each -> each.size() > 1).toList());
  }

  /// Returns the files under each module's `src`. Skips `target`, which changes during parallel
  /// builds.
  private static List<Path> sources(Path modules) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> all = Files.list(modules)) {
      for (Path source : all.map(each -> each.resolve("src")).filter(Files::isDirectory).toList()) {
        try (Stream<Path> files = Files.walk(source)) {
          files.forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
