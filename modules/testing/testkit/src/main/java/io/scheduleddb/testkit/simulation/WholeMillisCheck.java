package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Invariant;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rejects a command if any instant or duration in it, however deeply nested, has sub-millisecond
/// precision. The real log does the same, and a leader exits if its own command is rejected.
final class WholeMillisCheck {
  private static final int NANOS = 1_000_000;

  private static final ClassValue<List<Method>> PARTS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .filter(component -> mayHoldTime(component.getType()))
              .map(WholeMillisCheck::accessor)
              .toList();
        }
      };

  private WholeMillisCheck() {}

  static void check(@Nullable Object part) {
    switch (part) {
      case Instant instant -> check(instant.getNano(), instant);
      case Duration span -> check(span.getNano(), span);
      case Collection<?> several -> several.forEach(WholeMillisCheck::check);
      case Record whole -> {
        for (Method accessor : PARTS.get(whole.getClass())) {
          check(part(whole, accessor));
        }
      }
      case null, default -> {}
    }
  }

  /// Returns the accessor without access checks, which cost more than the call itself.
  private static Method accessor(RecordComponent component) {
    Method accessor = component.getAccessor();
    var _ = accessor.trySetAccessible();
    return accessor;
  }

  private static boolean mayHoldTime(Class<?> type) {
    if (type.isRecord()) {
      return !PARTS.get(type).isEmpty();
    }
    return type == Instant.class
        || type == Duration.class
        || !Modifier.isFinal(type.getModifiers());
  }

  private static void check(int nanos, Object what) {
    Invariant.check(nanos % NANOS == 0, "not in whole milliseconds", what);
  }

  private static @Nullable Object part(Record whole, Method accessor) {
    try {
      return accessor.invoke(whole);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("can't read " + accessor, e);
    }
  }
}
