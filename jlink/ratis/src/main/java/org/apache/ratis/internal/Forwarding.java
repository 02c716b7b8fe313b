package org.apache.ratis.internal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/// Replaces single methods of one of Ratis' interfaces. This class is part of Scheduled-DB.
public final class Forwarding {
  private Forwarding() {}

  /// Returns an implementation of `type` that passes every call to `handler`.
  public static <T> T implement(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /// Calls `method` on `target`, and throws what it throws.
  public static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      method.setAccessible(true); // The interface may be package-private.
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
