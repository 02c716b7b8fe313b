package io.scheduleddb.web;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.service.Services;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/// Wraps services so that every page they return is streamed, whatever its size.
final class StreamedPages {
  private StreamedPages() {}

  static Services of(Services services) {
    RecordComponent[] components = Services.class.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Object[] wrapped = new Object[components.length];
      for (int i = 0; i < components.length; i++) {
        wrapped[i] = streaming(types[i], components[i].getAccessor().invoke(services));
      }
      Constructor<Services> constructor = Services.class.getConstructor(types);
      return constructor.newInstance(wrapped);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("can't wrap the services", e);
    }
  }

  private static Object streaming(Class<?> type, Object service) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(service, arguments);
            return result instanceof ResultPage<?, ?> page
                ? new ResultPage<>(page.items(), false, page.next())
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }
}
