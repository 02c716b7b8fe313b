package io.scheduleddb.client;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the simple fields of an exception, such as a status code, to and from text. */
final class ExceptionFields {
  private static final int MAX_FIELDS = 16;
  private static final int MAX_FIELD_LENGTH = 64;

  private ExceptionFields() {}

  /** Returns the numbers, booleans, enums and short strings of the accessible fields, as text. */
  static Map<String, String> read(Throwable error) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Field field : fields(error.getClass())) {
      try {
        String text = text(field.getType(), field.get(error));
        if (text != null && values.size() < MAX_FIELDS) {
          values.putIfAbsent(field.getName(), text);
        }
      } catch (IllegalAccessException e) {
        // The copy lacks this field.
      }
    }
    SqlStates.read(error, values);
    return values;
  }

  /** Returns the names of the accessible fields that have a value which a copy lacks. */
  static List<String> lost(Throwable error) {
    Map<String, String> kept = read(error);
    List<String> names = new ArrayList<>();
    for (Field field : fields(error.getClass())) {
      try {
        if (!field.isSynthetic()
            && !kept.containsKey(field.getName())
            && field.get(error) != null) {
          names.add(field.getName());
        }
      } catch (IllegalAccessException e) {
        names.add(field.getName());
      }
    }
    return names;
  }

  private static @Nullable String text(Class<?> type, @Nullable Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.getDeclaringClass().getName() + " " + constant.name();
    }
    String text = value == null || parse(type, "0") == null ? null : value.toString();
    return text != null && text.length() <= MAX_FIELD_LENGTH ? text : null;
  }

  private static List<Field> fields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != Throwable.class; each = each.getSuperclass()) {
      Stream.of(each.getDeclaredFields())
          .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
          .filter(Field::trySetAccessible)
          .forEach(fields::add);
    }
    return fields;
  }

  static @Nullable Object parse(Class<?> type, String text) {
    return switch (type.getName()) {
      case "java.lang.String" -> text;
      case "int", "java.lang.Integer" -> Integer.valueOf(text);
      case "long", "java.lang.Long" -> Long.valueOf(text);
      case "short", "java.lang.Short" -> Short.valueOf(text);
      case "byte", "java.lang.Byte" -> Byte.valueOf(text);
      case "double", "java.lang.Double" -> Double.valueOf(text);
      case "float", "java.lang.Float" -> Float.valueOf(text);
      case "boolean", "java.lang.Boolean" -> Boolean.valueOf(text);
      case "char", "java.lang.Character" -> text.charAt(0);
      default -> null;
    };
  }

  private static @Nullable Object constant(String text) {
    String[] parts = text.split(" ", 2);
    Class<?> type = ExceptionClasses.load(parts[0]);
    return type == null || !type.isEnum()
        ? null
        : Stream.of(type.getEnumConstants())
            .filter(each -> ((Enum<?>) each).name().equals(parts[1]))
            .findFirst()
            .orElse(null);
  }

  static void restore(Throwable error, Map<?, ?> values) {
    for (Field field : fields(error.getClass())) {
      try {
        if (values.get(field.getName()) instanceof String text) {
          Object value = parse(field.getType(), text);
          field.set(error, value == null ? constant(text) : value);
        }
      } catch (IllegalAccessException | RuntimeException e) {
        // A deployment has changed the field's type.
      }
    }
  }
}
