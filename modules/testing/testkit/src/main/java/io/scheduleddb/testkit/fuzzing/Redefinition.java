package io.scheduleddb.testkit.fuzzing;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces the methods of loaded classes until it is closed. Static fields keep their values.
///
/// `scripts/mutate` starts this class as a Java agent.
@SuppressWarnings("exports") // Only the JVM calls premain.
public final class Redefinition implements AutoCloseable {
  private static @Nullable Instrumentation agent;

  private final List<ClassDefinition> originals;

  private Redefinition(List<ClassDefinition> originals) {
    this.originals = originals;
  }

  public static void premain(@Nullable String options, Instrumentation instrumentation) {
    agent = instrumentation;
  }

  /// Applies the class files in `directory`. Returns nothing if they add or remove a class or a
  /// member, such as a lambda.
  static Optional<Redefinition> apply(Path directory) throws IOException {
    List<ClassDefinition> originals = new ArrayList<>();
    List<ClassDefinition> replacements = new ArrayList<>();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        String resource = directory.relativize(file).toString().replace(File.separatorChar, '/');
        // This runs the original initializer, because the values outlive the replacement.
        Class<?> type = Class.forName(resource.replace(".class", "").replace('/', '.'));
        try (InputStream in = ClassLoader.getSystemResourceAsStream(resource)) {
          byte[] original = Objects.requireNonNull(in).readAllBytes();
          originals.add(new ClassDefinition(type, original));
          replacements.add(new ClassDefinition(type, withMethodsOf(file, original)));
        }
      }
      redefine(replacements);
    } catch (ClassNotFoundException | UnsupportedOperationException _) {
      return Optional.empty();
    }
    return Optional.of(new Redefinition(originals));
  }

  /// Keeps the original's constant pool, because HotSpot 25 corrupts the fields of a redefined
  /// class if their entries move.
  private static byte[] withMethodsOf(Path file, byte[] original) throws IOException {
    ClassFile classFile = ClassFile.of();
    List<MethodModel> methods = classFile.parse(file).methods();
    return classFile.transformClass(
        classFile.parse(original),
        ClassTransform.dropping(MethodModel.class::isInstance)
            .andThen(ClassTransform.endHandler(builder -> methods.forEach(builder::with))));
  }

  private static void redefine(List<ClassDefinition> classes) {
    try {
      Objects.requireNonNull(agent, "the agent isn't loaded; use scripts/mutate")
          .redefineClasses(classes.toArray(ClassDefinition[]::new));
    } catch (ClassNotFoundException | UnmodifiableClassException e) {
      throw new IllegalStateException("the classes can't be redefined", e);
    }
  }

  @Override
  public void close() {
    redefine(originals);
  }
}
