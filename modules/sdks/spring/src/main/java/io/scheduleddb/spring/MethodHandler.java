package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.transaction.ThreadContexts;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * Calls an annotated method through its bean's proxy, so that transactions and other advice apply.
 */
final class MethodHandler implements WorkHandler {
  private static final Log LOG = LogFactory.getLog(MethodHandler.class);

  /** How long a future is awaited after a stop. It may be one that nothing will ever complete. */
  private static final long STOPPED_FUTURE_MINUTES = 10;

  private final Supplier<Object> bean;
  private final Method method;
  private final Class<?> beanClass;
  private final @Nullable Task<?, ?> task;

  /** The index of the parameter for the payload, or -1. */
  private final int payloadIndex;

  /**
   * Checks the method's signature.
   *
   * @param beanClass the bean's class without proxies, which resolves generic parameter types
   */
  MethodHandler(Supplier<Object> bean, Class<?> beanClass, Method method, boolean allowsPayload) {
    this(bean, beanClass, method, allowsPayload, null);
  }

  /** Creates the handler of a {@link TaskHandler} bean. */
  MethodHandler(Supplier<Object> bean, Class<?> beanClass, Method method, Task<?, ?> task) {
    this(bean, beanClass, method, /* allowsPayload= */ true, task);
  }

  private MethodHandler(
      Supplier<Object> bean,
      Class<?> beanClass,
      Method method,
      boolean allowsPayload,
      @Nullable Task<?, ?> task) {
    this.task = task;
    this.bean = bean;
    this.beanClass = beanClass;
    this.method = method;
    if (KotlinMethods.isSuspending(method)) {
      throw new IllegalArgumentException(
          "a suspend function is not supported, because steps, transactions and stops belong to the"
              + " handler's thread; remove suspend, and wrap the body in runBlocking");
    }
    List<Integer> others =
        IntStream.range(0, method.getParameterCount())
            .filter(index -> method.getParameterTypes()[index] != JobContext.class)
            .boxed()
            .toList();
    payloadIndex = allowsPayload && !others.isEmpty() ? others.get(0) : -1;
    if (others.stream()
        .skip(allowsPayload ? 1 : 0)
        .anyMatch(index -> !KotlinMethods.isOptional(method, index))) {
      throw new IllegalArgumentException(
          (allowsPayload
                  ? "the method can have one parameter for the payload, and a JobContext"
                  : "the method can have no parameter other than a JobContext")
              + (KotlinDetector.isKotlinType(beanClass)
                  ? "; any other needs a default value, and kotlin-reflect on the class path"
                  : ""));
    }
    if (endsAfterReturning(method)) {
      throw new IllegalArgumentException(
          "the method must finish its work before it returns, or return a Future; otherwise the"
              + " job would be recorded as completed too early");
    }
  }

  private static boolean returnsFuture(Method method) {
    return Future.class.isAssignableFrom(method.getReturnType())
        || CompletionStage.class.isAssignableFrom(method.getReturnType());
  }

  private static boolean endsAfterReturning(Method method) {
    Class<?> returned = method.getReturnType();
    if (returnsFuture(method)) {
      return false;
    }
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class)
        || Flow.Publisher.class.isAssignableFrom(returned)
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned) != null;
  }

  @Override
  public void handle(JobContext job) throws Exception {
    Object target = bean.get();
    Method invocable =
        task != null ? TaskBeans.HANDLE : AopUtils.selectInvocableMethod(method, target.getClass());
    ReflectionUtils.makeAccessible(invocable);
    @Nullable Object[] arguments =
        IntStream.range(0, method.getParameterCount())
            .mapToObj(index -> argument(index, job))
            .toArray();
    MethodAttempt attempt = new MethodAttempt(job, toString());
    Runnable unbind = attempt.bind();
    Runnable unregister = ThreadContexts.add(attempt::forBranches);
    try {
      Object returned =
          task != null
              ? invocable.invoke(target, arguments)
              : KotlinMethods.invoke(invocable, target, arguments);
      Object result = awaited(attempt.returned(returned), attempt);
      attempt.requireFinished();
      if (result != null) {
        keep(result, job);
      }
    } catch (InvocationTargetException | ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    } finally {
      unregister.run();
      unbind.run();
    }
  }

  /** The method's transaction has committed, so failing the attempt would repeat its work. */
  private void keep(Object result, JobContext job) {
    try {
      Type type = task == null ? genericResultType() : task.resultType();
      if (type == null || type == Void.class) {
        job.result(result);
      } else {
        job.result(result, type);
      }
    } catch (IllegalArgumentException e) {
      if (task != null) {
        // The caller would take a missing result for null.
        throw JobFailedException.permanent(
            "the handler has finished, but its result is invalid: " + e.getMessage());
      }
      LOG.warn("The result of " + this + " was not stored: " + e.getMessage());
    }
  }

  /** Returns the declared type of the result, or null if it has no type arguments. */
  private @Nullable Type genericResultType() {
    Type type = GenericTypeResolver.resolveType(method.getGenericReturnType(), beanClass);
    if (returnsFuture(method) && type instanceof ParameterizedType future) {
      type = future.getActualTypeArguments()[0];
    }
    return type instanceof ParameterizedType ? type : null;
  }

  private @Nullable Object argument(int index, JobContext job) {
    Type type = method.getGenericParameterTypes()[index];
    if (type == JobContext.class) {
      return job;
    }
    if (task != null) {
      return task.payloadOf(job);
    }
    if (index != payloadIndex) {
      return null;
    }
    Object payload = job.payload(GenericTypeResolver.resolveType(type, beanClass));
    if (payload == null && !KotlinMethods.isOptional(method, index)) {
      throw new JobFailedException("the job has no payload; expected a " + type.getTypeName());
    }
    return payload;
  }

  private static @Nullable Object awaited(@Nullable Object returned, MethodAttempt attempt)
      throws InterruptedException, ExecutionException {
    Object value =
        returned instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : returned;
    if (!(value instanceof Future<?> future)) {
      return value;
    }
    try {
      return future.get();
    } catch (InterruptedException e) {
      // The attempt must last as long as its work. Otherwise a retry would overlap with it.
      if (attempt.interruptAsyncThread()) {
        return future.get();
      }
      try {
        // Cancelling a plain CompletableFuture stops nothing, and only hides when its work ends.
        boolean isPlain = future.getClass() == CompletableFuture.class;
        return future.get(isPlain ? STOPPED_FUTURE_MINUTES : 0, TimeUnit.MINUTES);
      } catch (TimeoutException stillRunning) {
        future.cancel(true);
        throw e;
      }
    }
  }

  @Override
  public String toString() {
    return beanClass.getName() + "." + method.getName();
  }
}
