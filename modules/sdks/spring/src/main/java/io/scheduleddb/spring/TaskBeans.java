package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.TaskFunction;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;

/** Finds the tasks of {@link TaskHandler} beans. */
final class TaskBeans {
  static final Method HANDLE =
      ClassUtils.getMethod(TaskFunction.class, "handle", Object.class, JobContext.class);

  private static final Log LOG = LogFactory.getLog(TaskBeans.class);

  private TaskBeans() {}

  /** Returns a bean's task, or empty for a mock whose task is unknown. */
  static Optional<Task<?, ?>> taskOf(Object bean, Class<?> type) {
    // The proxy of a transactional class would open a transaction.
    Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
    Optional<Task<?, ?>> task =
        Optional.<Task<?, ?>>ofNullable(((TaskHandler<?, ?>) target).task())
            .filter(each -> each.name() != null)
            .or(() -> constantOf(type));
    if (task.isEmpty()) {
      if (!ClassUtils.isPresent("org.mockito.Mockito", type.getClassLoader())) {
        throw new IllegalStateException("task() returned null; expected a Task");
      }
      LOG.warn(type.getName() + " gets no jobs, because its task() returned null");
    }
    return task;
  }

  /**
   * Returns the task of a class without running its constructor, or empty if it needs the bean's
   * fields.
   */
  static Optional<Task<?, ?>> constantOf(Class<?> type) {
    if (Modifier.isAbstract(type.getModifiers())) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(
          ((TaskHandler<?, ?>) new SpringObjenesis().newInstance(type)).task());
    } catch (RuntimeException needsFields) {
      return Optional.empty();
    }
  }
}
