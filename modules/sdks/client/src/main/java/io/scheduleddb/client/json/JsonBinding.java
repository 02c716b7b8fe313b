package io.scheduleddb.client.json;

import static io.scheduleddb.client.json.OversizedNumber.toDecimal;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps records, enums and a few value classes to and from parsed JSON. Only declared types are
 * instantiated, never one that the JSON names.
 */
public final class JsonBinding {
  private static final Map<Class<?>, Function<String, Object>> TEXTS =
      Map.of(
          UUID.class,
          UUID::fromString,
          Instant.class,
          Instant::parse,
          LocalDate.class,
          LocalDate::parse,
          Duration.class,
          Duration::parse);

  /** A type, with the values of the type variables that it can mention. */
  private record Target(Type type, Map<Type, Target> variables) {
    Target argument(int index) {
      return new Target(
          type instanceof ParameterizedType generic
              ? generic.getActualTypeArguments()[index]
              : Object.class,
          variables);
    }
  }

  /** The members of a record class, which take much longer to look up than to call. */
  private record Members(List<RecordComponent> components, Constructor<?> constructor) {}

  private static final ClassValue<Members> MEMBERS =
      new ClassValue<>() {
        @Override
        protected Members computeValue(Class<?> type) {
          List<RecordComponent> components = List.of(type.getRecordComponents());
          try {
            Constructor<?> constructor =
                type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            components.forEach(each -> each.getAccessor().setAccessible(true));
            return new Members(components, constructor);
          } catch (NoSuchMethodException | InaccessibleObjectException e) {
            throw failure(type, e);
          }
        }
      };

  private JsonBinding() {}

  /** Returns whether a value is written as the string that {@link #text} returns. */
  static boolean isText(Object value) {
    return value instanceof Enum<?> || TEXTS.containsKey(value.getClass());
  }

  static String text(Object value) {
    return value instanceof Enum<?> constant ? constant.name() : value.toString();
  }

  static Map<String, @Nullable Object> fields(Record value) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    try {
      for (RecordComponent component : MEMBERS.get(value.getClass()).components()) {
        fields.put(component.getName(), component.getAccessor().invoke(value));
      }
    } catch (ReflectiveOperationException e) {
      throw failure(value.getClass(), e);
    }
    return fields;
  }

  /**
   * Converts parsed JSON. Fields that a record lacks are ignored, so that producers can be upgraded
   * first.
   */
  public static @Nullable Object read(@Nullable Object json, Type type) {
    return json == null ? null : convert(json, new Target(type, Map.of()));
  }

  private static @Nullable Object convert(@Nullable Object json, Target target) {
    Type type = target.type;
    if (type instanceof TypeVariable<?>) {
      return convert(json, target.variables.getOrDefault(type, new Target(Object.class, Map.of())));
    } else if (type instanceof WildcardType wildcard) {
      return convert(json, new Target(wildcard.getUpperBounds()[0], target.variables));
    }
    Type erased = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    if (!(erased instanceof Class<?> raw)) {
      throw mismatch(type);
    }
    if (json == null) {
      if (raw.isPrimitive()) {
        throw new IllegalArgumentException("the value is missing; expected a " + raw);
      }
      return null;
    } else if (raw.equals(type) && raw.isInstance(json)) {
      return json;
    } else if (json instanceof Map<?, ?> fields && raw.isRecord()) {
      return newRecord(fields, raw, target);
    } else if (json instanceof Map<?, ?> fields && raw == Map.class) {
      Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
      fields.forEach((key, value) ->
          map.put(key(key, target.argument(0)), convert(value, target.argument(1))));
      return map;
    } else if (json instanceof List<?> items
        && (raw == Set.class || raw.isAssignableFrom(List.class))) {
      Collection<@Nullable Object> all =
          raw == Set.class ? new LinkedHashSet<>() : new ArrayList<>();
      items.forEach(item -> all.add(convert(item, target.argument(0))));
      return all;
    }
    return scalar(json, MethodType.methodType(raw).wrap().returnType());
  }

  /** Converts the name of a field, which is a string even if the map's keys are numbers. */
  private static @Nullable Object key(@Nullable Object name, Target target) {
    if (target.type instanceof TypeVariable<?> && target.variables.containsKey(target.type)) {
      return key(name, target.variables.get(target.type));
    }
    boolean isNumber = target.type.equals(Integer.class) || target.type.equals(Long.class);
    return convert(isNumber && name instanceof String text ? Long.valueOf(text) : name, target);
  }

  private static Object scalar(Object json, Class<?> wanted) {
    return switch (json) {
      case Object _ when wanted.isInstance(json) -> json;
      case Number number when wanted == Integer.class -> toDecimal(number).intValueExact();
      case Number number when wanted == Short.class -> toDecimal(number).shortValueExact();
      case Number number when wanted == Byte.class -> toDecimal(number).byteValueExact();
      case Number number when wanted == Double.class -> number.doubleValue();
      case Number number when wanted == Float.class -> number.floatValue();
      case Number number when wanted == BigDecimal.class -> toDecimal(number);
      case Long number when wanted == BigInteger.class -> BigInteger.valueOf(number);
      case Object _ when wanted.isEnum() -> constant(json, wanted.getEnumConstants());
      default -> {
        Function<String, Object> parser = TEXTS.get(wanted);
        if (parser == null || !(json instanceof String text)) {
          throw mismatch(wanted);
        }
        yield parser.apply(text);
      }
    };
  }

  private static Object constant(Object json, Object[] constants) {
    for (Object each : constants) {
      if (text(each).equals(json)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "the value is \"" + json + "\"; expected one of " + Arrays.toString(constants));
  }

  private static Object newRecord(Map<?, ?> fields, Class<?> raw, Target target) {
    Map<Type, Target> variables = new HashMap<>();
    for (Type variable : raw.getTypeParameters()) {
      variables.put(variable, target.argument(variables.size()));
    }
    Members members = MEMBERS.get(raw);
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent each : members.components()) {
      try {
        values.add(
            convert(fields.get(each.getName()), new Target(each.getGenericType(), variables)));
      } catch (RuntimeException e) {
        throw new IllegalArgumentException(each.getName() + ": " + e.getMessage(), e);
      }
    }
    try {
      return members.constructor().newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw failure(raw, e);
    }
  }

  private static IllegalArgumentException mismatch(Type type) {
    return new IllegalArgumentException(
        "the value is not a "
            + type.getTypeName()
            + ", or the client needs a PayloadCodec for this type");
  }

  private static IllegalArgumentException failure(Class<?> type, Exception e) {
    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
    return new IllegalArgumentException(
        "cannot convert the record " + type.getName() + ": " + cause, cause);
  }
}
