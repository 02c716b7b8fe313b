package io.scheduleddb.client.replay;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the simple fields of an exception, such as a status code, to and from text. */
final class ExceptionFields {
  private static final int MAX_FIELDS = 16;
  private static final int MAX_FIELD_LENGTH = 64;
  private static final int MAX_ARRAY_BYTES = 2048;

  private ExceptionFields() {}

  /** Returns the accessible scalars, short strings and the start of byte arrays, as text. */
  static Map<String, String> read(Throwable error) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Field field : fields(error.getClass())) {
      String text =
          Modifier.isTransient(field.getModifiers())
              ? null
              : text(field.getType(), get(field, error));
      if (text != null && values.size() < MAX_FIELDS) {
        values.putIfAbsent(field.getName(), text);
      }
    }
    SqlStates.read(error, values);
    return values;
  }

  /** Returns the names of the fields and getters in which a copy of the same class differs. */
  static List<String> differences(Throwable error, Throwable copy) {
    return Stream.concat(
            fields(error.getClass()).stream()
                .filter(field -> !Objects.deepEquals(get(field, error), get(field, copy)))
                .map(Field::getName),
            Stream.of(error.getClass().getMethods())
                .filter(ExceptionFields::readsHiddenField)
                .filter(getter -> !Objects.deepEquals(call(getter, error), call(getter, copy)))
                .map(getter -> getter.getName() + "()")
                .sorted())
        .toList();
  }

  /** The fields of a class in a closed module, such as the JDK's, show only in its getters. */
  private static boolean readsHiddenField(Method method) {
    Class<?> owner = method.getDeclaringClass();
    return method.getName().matches("(get|is)[A-Z].*")
        && method.getParameterCount() == 0
        && !owner.isAssignableFrom(Throwable.class)
        && !method.getName().endsWith("Message")
        && !Throwable.class.isAssignableFrom(method.getReturnType())
        && !owner.getModule().isOpen(owner.getPackageName(), ExceptionFields.class.getModule());
  }

  private static @Nullable Object call(Method getter, Throwable error) {
    try {
      return getter.invoke(error);
    } catch (ReflectiveOperationException e) {
      return e.getClass();
    }
  }

  private static @Nullable Object get(Field field, Throwable error) {
    try {
      return field.get(error);
    } catch (IllegalAccessException e) {
      throw new LinkageError("an accessible field can't be read", e);
    }
  }

  private static @Nullable String text(Class<?> type, @Nullable Object value) {
    if (value instanceof byte[] bytes) {
      return Base64.getEncoder()
          .encodeToString(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_ARRAY_BYTES)));
    }
    if (value instanceof Charset charset) {
      return charset.name();
    }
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
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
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
      case "[B" -> Base64.getDecoder().decode(text);
      case "java.nio.charset.Charset" -> Charset.forName(text);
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
