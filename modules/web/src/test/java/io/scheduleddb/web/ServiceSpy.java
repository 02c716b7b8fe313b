package io.scheduleddb.web;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.service.Services;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Passes every call on to the real services and records it. A test can also intercept a method, to
/// cause what a healthy single node never does, such as failing or stalling.
public final class ServiceSpy {
  private final Queue<Invocation> invocations = new ConcurrentLinkedQueue<>();
  private final Map<String, Interceptor> interceptors = new ConcurrentHashMap<>();
  private volatile boolean streamsPages;

  /// A call of a service method.
  public record Invocation(Object service, Method method, List<@Nullable Object> arguments) {
    /// Calls the real service.
    public @Nullable Object proceed() throws Throwable {
      try {
        return method.invoke(service, arguments.toArray());
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    /// Returns the first argument whose parameter has this type.
    public <T> @Nullable T argument(Class<T> type) {
      return type.cast(arguments.get(List.of(method.getParameterTypes()).indexOf(type)));
    }
  }

  /// Runs in place of a service method.
  @FunctionalInterface
  public interface Interceptor {
    @Nullable Object invoke(Invocation invocation) throws Throwable;
  }

  /// Returns `services` with every service wrapped.
  public Services wrap(Services services) {
    RecordComponent[] components = Services.class.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      Object[] wrapped = new Object[components.length];
      for (int i = 0; i < components.length; i++) {
        wrapped[i] = wrap(types[i], components[i].getAccessor().invoke(services));
      }
      return Services.class.getConstructor(types).newInstance(wrapped);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("can't wrap the services", e);
    }
  }

  private Object wrap(Class<?> type, Object service) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, method, arguments) -> {
          Invocation invocation =
              new Invocation(
                  service, method, arguments == null ? List.of() : Arrays.asList(arguments));
          invocations.add(invocation);
          Object result =
              interceptors.getOrDefault(method.getName(), Invocation::proceed).invoke(invocation);
          return streamsPages && result instanceof ResultPage<?, ?> page
              ? new ResultPage<>(page.items(), false, page.next())
              : result;
        });
  }

  /// Returns the calls of methods with these names, oldest first.
  public List<Invocation> invocations(String... methods) {
    List<String> names = List.of(methods);
    return invocations.stream().filter(each -> names.contains(each.method.getName())).toList();
  }

  /// Returns the last call of a method with this name.
  public Invocation last(String method) {
    return invocations(method).getLast();
  }

  /// Intercepts later calls of methods with this name.
  public void intercept(String method, Interceptor interceptor) {
    interceptors.put(method, interceptor);
  }

  /// Makes later calls of methods with this name throw.
  public void fail(String method, RuntimeException failure) {
    intercept(
        method,
        _ -> {
          throw failure;
        });
  }

  /// Blocks later calls of methods with this name until `release` opens.
  ///
  /// @return a semaphore that gains a permit for each blocked call
  public Semaphore block(String method, CountDownLatch release) {
    Semaphore blocked = new Semaphore(0);
    intercept(
        method,
        invocation -> {
          blocked.release();
          release.await();
          return invocation.proceed();
        });
    return blocked;
  }

  /// Stops intercepting methods with this name.
  public void restore(String method) {
    interceptors.remove(method);
  }

  /// Makes every later page a streamed one, whatever its size.
  public void streamPages() {
    streamsPages = true;
  }
}
