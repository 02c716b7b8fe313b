package io.scheduleddb.client.replay;

import io.scheduleddb.client.text.ErrorText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts the exception of a step to a stored value, and back. The copy has the same class,
 * message and simple fields, and so do its first causes.
 */
final class StoredFailures {
  private static final int MAX_MESSAGE_BYTES = 512;

  private static final int MAX_CAUSES = 2;

  private StoredFailures() {}

  static Map<String, Object> describe(Throwable error) {
    return describe(error, 0);
  }

  private static Map<String, Object> describe(Throwable error, int depth) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("name", error.getClass().getName());
    String message = error.getMessage();
    if (message != null) {
      value.put("message", ErrorText.cut(message, MAX_MESSAGE_BYTES));
    }
    Map<String, String> fields = ExceptionFields.read(error);
    if (!fields.isEmpty()) {
      value.put("fields", fields);
    }
    if (error.getCause() != null && depth < MAX_CAUSES) {
      value.put("cause", describe(error.getCause(), depth + 1));
    }
    return value;
  }

  /** Returns the parts in which the copy of a later pass would differ. */
  static List<String> differences(Throwable error) {
    List<String> parts = new ArrayList<>();
    Throwable copy = recreate(describe(error));
    for (Throwable each : ErrorText.chain(error)) {
      if (copy == null || copy.getClass() != each.getClass()) {
        parts.add(each.getClass().getName());
        break;
      }
      if (!hasMessage(copy, each.getMessage())) {
        parts.add("message");
      }
      parts.addAll(ExceptionFields.differences(each, copy));
      copy = copy.getCause();
    }
    return parts;
  }

  private static boolean hasMessage(Throwable copy, @Nullable String message) {
    try {
      return Objects.equals(copy.getMessage(), message);
    } catch (RuntimeException needsLostField) {
      return false;
    }
  }

  /** Returns whether one stored failure can stand for both. */
  static boolean areAlike(Throwable one, Throwable other) {
    return classes(one).equals(classes(other))
        && ExceptionFields.read(one).equals(ExceptionFields.read(other));
  }

  private static List<?> classes(Throwable error) {
    return ErrorText.chain(error).stream().map(Object::getClass).toList();
  }

  /** Returns whether a later pass can throw an exception of the same class. */
  static boolean canRecreate(Throwable error) {
    return ExceptionClasses.create(error.getClass(), error.getMessage(), null) != null;
  }

  /**
   * Returns a copy of the stored exception. If a deployment has removed its class, the copy is a
   * {@link RuntimeException}. Only exceptions and enums are initialized.
   */
  static Throwable recreate(@Nullable Object stored) {
    Map<?, ?> value = stored instanceof Map<?, ?> map ? map : Map.of();
    String message = value.get("message") instanceof String text ? text : null;
    Throwable cause = value.get("cause") == null ? null : recreate(value.get("cause"));
    Map<?, ?> fields = value.get("fields") instanceof Map<?, ?> map ? map : Map.of();
    for (Class<?> type = ExceptionClasses.load(String.valueOf(value.get("name")));
        type != null && Throwable.class.isAssignableFrom(type);
        type = type.getSuperclass()) {
      Throwable sql = SqlStates.create(type, message, cause, fields);
      Throwable created = sql == null ? ExceptionClasses.create(type, message, cause) : sql;
      if (created != null) {
        ExceptionFields.restore(created, fields);
        return created;
      }
    }
    return new RuntimeException(message, cause);
  }
}
