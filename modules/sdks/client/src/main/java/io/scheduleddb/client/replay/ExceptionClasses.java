package io.scheduleddb.client.replay;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates an exception of a given class, whatever constructors it has. */
final class ExceptionClasses {
  private ExceptionClasses() {}

  /** Asks the loaders of the callers, because one of them has the catch clause. */
  static @Nullable Class<?> load(String name) {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames ->
            Stream.concat(
                    frames.map(frame -> frame.getDeclaringClass().getClassLoader()),
                    Stream.of(Thread.currentThread().getContextClassLoader()))
                .distinct()
                .<Class<?>>flatMap(loader -> Stream.ofNullable(load(name, loader)))
                .findFirst())
        .orElse(null);
  }

  private static @Nullable Class<?> load(String name, @Nullable ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  static @Nullable Throwable create(
      Class<?> type, @Nullable String message, @Nullable Throwable cause) {
    List<Constructor<?>> constructors =
        Stream.of(type.getDeclaredConstructors())
            .filter(Constructor::trySetAccessible)
            .sorted(Comparator.comparingInt(ExceptionClasses::preference))
            .toList();
    // A constructor with other parameters is the last resort, because it gets invented arguments.
    return Stream.of(
            constructors.stream().filter(each -> preference(each) < 0),
            Stream.ofNullable(bypassingConstructor(type)),
            constructors.stream().filter(each -> preference(each) >= 0))
        .flatMap(each -> each)
        .map(constructor -> call(constructor, message, cause))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static int preference(Constructor<?> constructor) {
    List<Class<?>> parameters = List.of(constructor.getParameterTypes());
    int index =
        List.of(List.of(), List.of(String.class), List.of(String.class, Throwable.class))
            .indexOf(parameters);
    return index < 0 ? parameters.size() : -1 - index;
  }

  /**
   * Returns a constructor that runs only that of {@link Throwable}, as deserialization would, or
   * null without the module {@code jdk.unsupported}.
   */
  private static @Nullable Constructor<?> bypassingConstructor(Class<?> type) {
    try {
      return bypassingConstructor(type, Throwable.class.getConstructor(String.class));
    } catch (NoSuchMethodException e) {
      throw new LinkageError("Throwable has no constructor for a message", e);
    }
  }

  /** Returns a constructor that runs only this one of a superclass, or null. */
  static @Nullable Constructor<?> bypassingConstructor(Class<?> type, Constructor<?> inherited) {
    try {
      Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
      return (Constructor<?>)
          factory
              .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
              .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, inherited);
    } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
      return null;
    }
  }

  private static @Nullable Throwable call(
      Constructor<?> constructor, @Nullable String message, @Nullable Throwable cause) {
    @Nullable Object[] arguments =
        Arrays.stream(constructor.getParameterTypes())
            .map(type -> argument(type, message, cause))
            .toArray();
    try {
      Throwable created = (Throwable) constructor.newInstance(arguments);
      if (cause != null && created.getCause() == null) {
        try {
          created.initCause(cause);
        } catch (IllegalStateException | UnsupportedOperationException e) {
          // The constructor has ruled out a cause.
        }
      }
      return created;
    } catch (ReflectiveOperationException | LinkageError e) {
      return null;
    }
  }

  private static @Nullable Object argument(
      Class<?> type, @Nullable String message, @Nullable Throwable cause) {
    if (type == String.class) {
      return message;
    }
    return type.isPrimitive()
        ? ExceptionFields.parse(type, "0")
        : type.isInstance(cause) ? cause : null;
  }
}
