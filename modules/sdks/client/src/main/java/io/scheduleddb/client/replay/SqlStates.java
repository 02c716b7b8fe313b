package io.scheduleddb.client.replay;

import java.lang.reflect.Constructor;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies the state and the error code of an {@code SQLException}, whose fields aren't accessible.
 * It uses reflection, because the client doesn't require the module {@code java.sql}.
 */
final class SqlStates {
  private static final String STATE = "SQLException.state";
  private static final String CODE = "SQLException.code";

  private SqlStates() {}

  private static @Nullable Class<?> base(Class<?> type) {
    Class<?> each = type;
    while (each != null && !each.getName().equals("java.sql.SQLException")) {
      each = each.getSuperclass();
    }
    return each;
  }

  /** Adds the state and the code to the fields of an exception that has them. */
  static void read(Throwable error, Map<String, String> fields) {
    Class<?> base = base(error.getClass());
    try {
      if (base != null) {
        fields.put(CODE, String.valueOf(base.getMethod("getErrorCode").invoke(error)));
        if (base.getMethod("getSQLState").invoke(error) instanceof String state) {
          fields.put(STATE, state);
        }
      }
    } catch (ReflectiveOperationException e) {
      // A subclass's getter has thrown, so no handler depends on it.
    }
  }

  /** Returns an exception with the stored state and code, or null if there is no way or need. */
  static @Nullable Throwable create(
      Class<?> type, @Nullable String message, @Nullable Throwable cause, Map<?, ?> fields) {
    Class<?> base = base(type);
    if (base == null || !(fields.get(CODE) instanceof String code)) {
      return null;
    }
    Class<?>[] parameters = {String.class, String.class, int.class, Throwable.class};
    try {
      Constructor<?> bypassing =
          ExceptionClasses.bypassingConstructor(type, base.getConstructor(parameters));
      Constructor<?> constructor = bypassing == null ? type.getConstructor(parameters) : bypassing;
      return (Throwable)
          constructor.newInstance(message, fields.get(STATE), Integer.valueOf(code), cause);
    } catch (ReflectiveOperationException | NumberFormatException e) {
      return null;
    }
  }
}
