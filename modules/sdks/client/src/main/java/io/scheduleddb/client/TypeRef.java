package io.scheduleddb.client;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;

/**
 * A generic type, written as {@code new TypeRef<List<Order>>() {}}.
 *
 * @param <T> the type
 */
public abstract class TypeRef<T> {
  private final Type type;

  /** Captures the type argument of an anonymous subclass. */
  protected TypeRef() {
    Type declared = getClass().getGenericSuperclass();
    if (!(declared instanceof ParameterizedType generic)
        || generic.getRawType() != TypeRef.class
        || hasVariable(generic)) {
      throw new IllegalArgumentException(
          declared.getTypeName()
              + " is unknown at run time; expected a type such as TypeRef<List<Order>>");
    }
    type = generic.getActualTypeArguments()[0];
  }

  private static boolean hasVariable(Type type) {
    return type instanceof TypeVariable<?>
        || (type instanceof ParameterizedType generic
            && Arrays.stream(generic.getActualTypeArguments()).anyMatch(TypeRef::hasVariable));
  }

  /** Returns the captured type. */
  public final Type type() {
    return type;
  }
}
