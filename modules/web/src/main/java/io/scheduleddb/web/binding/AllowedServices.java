package io.scheduleddb.web.binding;

import io.scheduleddb.api.service.Services;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.util.List;

/// Builds the [Services] of a restricted caller. A service that isn't allowed explicitly forbids
/// every request, so a newly added service is never available without restrictions by accident.
final class AllowedServices {
  private static final Constructor<?> CONSTRUCTOR = Services.class.getConstructors()[0];
  private static final List<Class<?>> TYPES = List.of(CONSTRUCTOR.getParameterTypes());
  private static final List<Object> DENIED = TYPES.stream().map(AllowedServices::denied).toList();

  private final Object[] services = DENIED.toArray();

  <T> AllowedServices allow(Class<T> type, T service) {
    services[TYPES.indexOf(type)] = service;
    return this;
  }

  Services build() {
    try {
      return (Services) CONSTRUCTOR.newInstance(services);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("can't create the services", e);
    }
  }

  private static Object denied(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy.getClass().isInstance(arguments[0]);
              case "hashCode" -> type.hashCode();
              case "toString" -> "denied " + type.getSimpleName();
              default -> throw BoundJobs.forbidden("this operation needs an unrestricted key");
            });
  }
}
