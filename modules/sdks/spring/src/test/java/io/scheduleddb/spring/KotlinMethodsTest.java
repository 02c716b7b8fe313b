package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

/// Runs the classes of `src/test/kotlin/Handlers.kt`.
class KotlinMethodsTest {
  @AutoClose private final URLClassLoader loader;

  KotlinMethodsTest() throws IOException {
    loader =
        new URLClassLoader(
            new URL[] {Path.of("src/test/kotlin/handlers.jar").toUri().toURL()},
            getClass().getClassLoader());
  }

  private JobMethods find(Class<?> type, Object bean) {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    beans.registerSingleton("bean", type.cast(bean));
    return JobMethods.find(beans, new ApplicationQueue("shop"));
  }

  /// Returns the result of a handler, whose proxy puts it in brackets.
  private Object run(String handler, String payload) throws Exception {
    Class<?> type = loader.loadClass("shop.Handlers");
    ProxyFactory proxy = new ProxyFactory(BeanUtils.instantiateClass(type));
    proxy.addAdvice((MethodInterceptor) call -> "[" + call.proceed() + "]");
    List<Object> results = new ArrayList<>();
    Object job =
        Proxy.newProxyInstance(
            loader,
            new Class<?>[] {JobContext.class},
            (_, method, arguments) ->
                method.getName().equals("payload") ? payload : results.add(arguments[0]));
    find(type, proxy.getProxy(loader)).handlers().get(handler).handle((JobContext) job);
    return results.getFirst();
  }

  @Test
  void anInternalFunctionHasItsSourceNameAndItsDefaultArguments() throws Exception {
    assertEquals("[100 rows]", run("shop.Handlers.sweep", null));
  }

  @Test
  void aPayloadCanBeMissingIfItIsNullableOrHasADefault() throws Exception {
    assertEquals("[Hello, Ada!]", run("greet", "Ada"));
    assertEquals("[Hello, world!]", run("greet", null));
    assertEquals("[name: null]", run("nullable", null));
    assertThrows(JobFailedException.class, () -> run("required", null));
  }

  @ParameterizedTest
  @CsvSource({
    "shop.Suspending,wrap the body in runBlocking",
    "shop.WithoutDefault,needs a default value"
  })
  void anUnsupportedFunctionGetsAnAccurateMessage(String name, String expected) throws Exception {
    Class<?> type = loader.loadClass(name);
    Object bean = BeanUtils.instantiateClass(type);

    String message =
        assertThrows(BeanInitializationException.class, () -> find(type, bean)).getMessage();

    assertTrue(message.contains(expected), message);
  }
}
