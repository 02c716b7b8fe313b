package io.scheduleddb.junit;

import io.scheduleddb.client.ScheduledDbClient;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what a compiled program can rely on in the client and in this module. Each line is one
 * fact, so a compatible release has all the lines of an earlier one.
 *
 * <p>To record a release, run {@link #main} with that release's classes on the class path.
 */
final class PublicApiListing {
  private PublicApiListing() {}

  public static void main(String[] args) throws Exception {
    ofLibraries().forEach(System.out::println);
  }

  static SortedSet<String> ofLibraries() throws Exception {
    SortedSet<String> facts = new TreeSet<>();
    for (Class<?> entry : List.of(ScheduledDbClient.class, ScheduledDbExtension.class)) {
      for (String name : classNames(entry)) {
        Class<?> type = Class.forName(name, false, entry.getClassLoader());
        if (isVisible(type)) {
          facts.addAll(of(type));
        }
      }
    }
    return facts;
  }

  private static List<String> classNames(Class<?> entry) throws IOException, URISyntaxException {
    Path location = Path.of(entry.getProtectionDomain().getCodeSource().getLocation().toURI());
    String folder = entry.getPackageName().replace('.', '/');
    try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
        Stream<Path> files =
            Files.list(jar == null ? location.resolve(folder) : jar.getPath(folder))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".class"))
          .map(name -> entry.getPackageName() + "." + name.replace(".class", ""))
          .toList();
    }
  }

  private static boolean isVisible(Class<?> type) {
    return Modifier.isPublic(type.getModifiers())
        && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
  }

  static SortedSet<String> of(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add(type.isInterface() ? "is an interface" : "is a class");
    supertypes(type).forEach(each -> facts.add("is a " + each.getName()));
    if (!Modifier.isFinal(type.getModifiers())
        && !type.isSealed()
        && (type.isInterface() || type.getConstructors().length > 0)) {
      // A new abstract method changes this line, because it breaks existing implementations.
      facts.add(
          "is implemented by "
              + Stream.of(type.getMethods())
                  .filter(each -> Modifier.isAbstract(each.getModifiers()))
                  .map(PublicApiListing::signature)
                  .sorted()
                  .toList());
    }
    Stream.of(type.getConstructors()).forEach(each -> facts.add("new" + parameters(each)));
    Stream.of(type.getMethods())
        .filter(PublicApiListing::isOurs)
        .forEach(each -> facts.add(signature(each)));
    for (Field field : type.getFields()) {
      facts.add(modifier(field) + field.getName() + " " + field.getType().getTypeName());
    }
    return facts.stream()
        .map(fact ->
            (type.getName() + " " + fact).replaceAll("io\\.scheduleddb\\.|java\\.lang\\.", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Excludes what comes from the JDK, which differs between its releases. */
  private static boolean isOurs(Member member) {
    return member.getDeclaringClass().getName().startsWith("io.scheduleddb.");
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(each -> each != Object.class)
        .flatMap(each ->
            Stream.concat(
                Stream.of(each),
                each.getName().startsWith("io.scheduleddb.") ? supertypes(each) : Stream.empty()));
  }

  private static String signature(Method method) {
    return modifier(method)
        + method.getName()
        + parameters(method)
        + " "
        + method.getReturnType().getTypeName();
  }

  private static String modifier(Member member) {
    return Modifier.isStatic(member.getModifiers()) ? "static " : "";
  }

  private static String parameters(Executable executable) {
    return Stream.of(executable.getParameterTypes())
        .map(Class::getTypeName)
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
