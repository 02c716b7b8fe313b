package io.scheduleddb.client;

import java.lang.reflect.Constructor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the exception of a step to a stored value, and back. */
final class StoredFailures {
  /** Small enough that every step of an execution can fail within the limit for all values. */
  private static final int MAX_MESSAGE_BYTES = 512;

  private StoredFailures() {}

  static Map<String, String> describe(Throwable error) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("name", error.getClass().getName());
    String message = error.getMessage();
    if (message != null) {
      fields.put("message", ErrorText.cut(message, MAX_MESSAGE_BYTES));
    }
    return fields;
  }

  /**
   * Returns an exception of the stored class, or of its nearest superclass that can be created from
   * a message. No class other than an exception is initialized.
   */
  static Exception recreate(Step step) {
    Map<?, ?> fields = step.result() instanceof Map<?, ?> map ? map : Map.of();
    String message = fields.get("message") instanceof String text ? text : null;
    for (Class<?> type = load(String.valueOf(fields.get("name")));
        type != null && Exception.class.isAssignableFrom(type);
        type = type.getSuperclass()) {
      Exception created = create(type, message);
      if (created != null) {
        return created;
      }
    }
    return new RuntimeException(message);
  }

  /** Asks the loaders of the callers, because one of them has the catch clause. */
  private static @Nullable Class<?> load(String name) {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames ->
            frames
                .map(frame -> frame.getDeclaringClass().getClassLoader())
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

  private static @Nullable Exception create(Class<?> type, @Nullable String message) {
    Class<?>[][] signatures = {{String.class}, {String.class, Throwable.class}, {}};
    for (Class<?>[] parameters : signatures) {
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(parameters);
        @Nullable Object[] arguments = new Object[parameters.length];
        if (arguments.length > 0) {
          arguments[0] = message;
        }
        if (constructor.trySetAccessible()) {
          return (Exception) constructor.newInstance(arguments);
        }
      } catch (ReflectiveOperationException | LinkageError e) {
        // Another constructor, or that of a superclass, may work.
      }
    }
    return null;
  }
}
