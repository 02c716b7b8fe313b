package io.scheduleddb.spring;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls Kotlin functions whose parameters are nullable or have default values. */
final class KotlinMethods {
  private KotlinMethods() {}

  static boolean isSuspending(Method method) {
    return Arrays.stream(method.getParameterTypes())
        .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
  }

  /** Returns the name in the source, without the module that {@code internal} appends to it. */
  static String sourceName(Method method) {
    int suffix = method.getName().indexOf('$');
    return suffix > 0 ? method.getName().substring(0, suffix) : method.getName();
  }

  /** Returns whether an argument can be omitted. Without {@code kotlin-reflect}, none can. */
  static boolean isOptional(Method method, int index) {
    return KotlinDetector.isKotlinType(method.getDeclaringClass())
        && new MethodParameter(method, index).isOptional();
  }

  /** Calls a function. A null argument is replaced by its default value, if it has one. */
  static @Nullable Object invoke(Method method, Object target, @Nullable Object[] arguments)
      throws ReflectiveOperationException {
    Method withDefaults = Arrays.asList(arguments).contains(null) ? withDefaults(method) : null;
    if (withDefaults == null) {
      return method.invoke(target, arguments);
    }
    List<@Nullable Object> all = new ArrayList<>();
    all.add(target);
    int omitted = 0;
    for (int i = 0; i < arguments.length; i++) {
      omitted |= arguments[i] == null ? 1 << i : 0;
      // An element of a new array is the zero of a primitive type.
      all.add(
          arguments[i] != null
              ? arguments[i]
              : Array.get(Array.newInstance(method.getParameterTypes()[i], 1), 0));
    }
    all.add(omitted);
    all.add(null);
    ReflectionUtils.makeAccessible(withDefaults);
    return withDefaults.invoke(null, all.toArray());
  }

  /**
   * Returns the static method in which the compiler computes the defaults, or null. It calls the
   * function on its first argument, and so goes through the bean's proxy.
   */
  private static @Nullable Method withDefaults(Method method) {
    Class<?> owner = method.getDeclaringClass();
    List<Class<?>> declarers = new ArrayList<>(ClassUtils.getAllInterfacesForClassAsSet(owner));
    for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
      declarers.add(type);
    }
    return declarers.stream()
        .flatMap(type ->
            Stream.concat(
                Stream.of(type),
                Stream.of(type.getDeclaredClasses())
                    .filter(nested -> nested.getSimpleName().equals("DefaultImpls"))))
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(each ->
            each.getName().equals(method.getName() + "$default")
                && each.getParameterCount() == method.getParameterCount() + 3
                && Arrays.equals(
                    each.getParameterTypes(),
                    1,
                    method.getParameterCount() + 1,
                    method.getParameterTypes(),
                    0,
                    method.getParameterCount()))
        .findFirst()
        .orElse(null);
  }
}
