package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.simulation.SchedulerFactory;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.jspecify.annotations.Nullable;

/// The product and the simulation with one [Mutation] applied, in a class loader of their own or,
/// during [#reproduces], in this JVM's.
///
/// Only the mutated file is compiled, so a mutation can't change a constant that other files
/// inline. The classes that can refer to it are loaded again from this JVM's class path.
final class Mutant implements AutoCloseable {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private final URLClassLoader loader;
  private final String schedulers;
  private final Path directory;
  private final Path report;

  /// Compiles the mutation into `directory`, which also receives the report of a failed history.
  ///
  /// @throws IllegalStateException if the mutation doesn't apply or doesn't compile
  Mutant(Mutation mutation, Class<? extends SchedulerFactory> schedulers, Path directory)
      throws IOException {
    Path source = Files.createDirectories(directory).resolve(mutation.source().getFileName());
    compile(Files.writeString(source, mutation.apply(Path.of(""))), directory);
    List<URL> path = new ArrayList<>(List.of(directory.toUri().toURL()));
    for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    this.loader = new URLClassLoader(path.toArray(URL[]::new), unaffected(mutation, schedulers));
    this.schedulers = schedulers.getName();
    this.directory = directory;
    this.report = directory.resolve("output.txt");
  }

  /// Returns a loader of the classes that the mutant shares with this JVM, which has already
  /// compiled them. No other module on the class path refers to the scheduler.
  private static ClassLoader unaffected(Mutation mutation, Class<?> schedulers) {
    String scheduler = schedulers.getPackageName() + ".";
    if (!mutation.source().toString().contains(scheduler.replace('.', '/'))) {
      return ClassLoader.getPlatformClassLoader();
    }
    return new ClassLoader(schedulers.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(scheduler)) {
          throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
      }
    };
  }

  private static void compile(Path source, Path classes) {
    StringWriter messages = new StringWriter();
    PrintWriter out = new PrintWriter(messages);
    String[] arguments = {"-cp", CLASS_PATH, "-d", classes.toString(), source.toString()};
    if (ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments) != 0) {
      throw new IllegalStateException("the mutation doesn't compile: " + messages);
    }
  }

  /// Returns whether a history breaks the same promise when the mutation is applied to this JVM's
  /// own classes, which are already compiled. That is several times faster than [#search], but
  /// misses mutations that change an initializer or remove a lambda.
  boolean reproduces(Detection recorded) throws IOException {
    Optional<Redefinition> applied = Redefinition.apply(directory);
    if (applied.isEmpty()) {
      return false;
    }
    try (Redefinition _ = applied.get()) {
      long seed = recorded.seed();
      return recorded
          .text()
          .equals(EntryPoint.search(schedulers, recorded.kind().text(), seed, seed, report));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the mutated simulation couldn't be run", e);
    }
  }

  /// Returns the first history that fails among the seeds from `from` to `to`, inclusive.
  ///
  /// @param only the kind that every seed runs, or null for the usual mix
  Optional<Detection> search(@Nullable HistoryKind only, long from, long to) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Service providers must come from the same loader as their interfaces.
    thread.setContextClassLoader(loader);
    try {
      Object found =
          loader
              .loadClass(EntryPoint.class.getName())
              .getMethod("search", String.class, String.class, long.class, long.class, Path.class)
              .invoke(null, schedulers, only == null ? null : only.text(), from, to, report);
      return Optional.ofNullable((String) found).map(Detection::parse);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the mutated simulation couldn't be run", e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }

  /// Can run in the mutant's class loader, so it exchanges only JDK types with its caller.
  public static final class EntryPoint {
    private EntryPoint() {}

    public static @Nullable String search(
        String schedulers, @Nullable String only, long from, long to, Path report)
        throws ReflectiveOperationException, IOException {
      SchedulerFactory factory =
          Class.forName(schedulers, true, Thread.currentThread().getContextClassLoader())
              .asSubclass(SchedulerFactory.class)
              .getConstructor()
              .newInstance();
      List<FailedHistoryException> failed =
          SeedRunner.play(factory, only == null ? null : HistoryKind.named(only), from, to, 1)
              .failures();
      if (failed.isEmpty()) {
        return null;
      }
      FailedHistoryException first = failed.getFirst();
      try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(report))) {
        first.printStackTrace(out);
      }
      return new Detection(first.kind(), first.seed(), first.promise()).text();
    }
  }
}
