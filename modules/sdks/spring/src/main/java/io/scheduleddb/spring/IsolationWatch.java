package io.scheduleddb.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Shows {@link StepGuard} the isolation levels that don't pass through the application's
 * transaction interceptor: those of templates, and of Spring Data repositories, which have their
 * own interceptors. Unlike {@link JoinWatch}, it knows their names, and also covers savepoints and
 * custom managers.
 */
final class IsolationWatch {
  private static final @Nullable Method DETERMINE_MANAGER =
      ReflectionUtils.findMethod(
          TransactionAspectSupport.class,
          "determineTransactionManager",
          TransactionAttribute.class,
          Class.class);

  private IsolationWatch() {}

  /**
   * Watches a bean if it is a template or a transactional proxy, and otherwise its templates.
   * Returns the bean or its replacement.
   */
  static Object install(Object bean, String name) {
    if (bean instanceof Advised proxy) {
      for (Advisor advisor : proxy.getAdvisors()) {
        if (advisor.getAdvice() instanceof TransactionAspectSupport interceptor) {
          watch(interceptor, name);
        }
      }
    } else if (bean instanceof TransactionTemplate template) {
      return needsWatch(template) ? new WatchedTemplate(template, name) : bean;
    } else {
      watchFields(bean, name);
    }
    return bean;
  }

  private static void watchFields(Object bean, String name) {
    try {
      ReflectionUtils.doWithFields(
          bean.getClass(),
          field -> {
            if (field.trySetAccessible()
                && field.get(bean) instanceof TransactionTemplate template
                && needsWatch(template)) {
              field.set(bean, new WatchedTemplate(template, name + "." + field.getName()));
            }
          },
          field -> TransactionOperations.class.isAssignableFrom(field.getType()));
    } catch (IllegalStateException inaccessible) {
      // A library's class can have fields for optional dependencies, and a record's are read-only.
    }
  }

  private static boolean needsWatch(TransactionTemplate template) {
    return template.getClass() == TransactionTemplate.class
        && template.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT
        && template.getTransactionManager() != null;
  }

  private static void watch(TransactionAspectSupport interceptor, String name) {
    TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
    if (source != null
        && !(source instanceof WatchedSource)
        && !(source instanceof TransactionGuard.RollbackRules)) {
      interceptor.setTransactionAttributeSource(new WatchedSource(source, interceptor, name));
    }
  }

  /** Replaces a template, because applications may cast its manager, which rules out a wrapper. */
  private static final class WatchedTemplate extends TransactionTemplate {
    private static final long serialVersionUID = 1L;

    private final String subject;

    WatchedTemplate(TransactionTemplate original, String name) {
      super(Objects.requireNonNull(original.getTransactionManager()), original);
      subject = "the TransactionTemplate " + name;
    }

    @Override
    public <T extends @Nullable Object> T execute(TransactionCallback<T> action) {
      StepGuard.checkIsolation(this, this::getTransactionManager, subject);
      return super.execute(action);
    }
  }

  private record WatchedSource(
      TransactionAttributeSource source, TransactionAspectSupport interceptor, String name)
      implements TransactionAttributeSource {
    @Override
    public boolean isCandidateClass(Class<?> type) {
      return source.isCandidateClass(type);
    }

    @Override
    public @Nullable TransactionAttribute getTransactionAttribute(
        Method method, @Nullable Class<?> type) {
      TransactionAttribute declared = source.getTransactionAttribute(method, type);
      if (declared != null
          && declared.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT) {
        StepGuard.checkIsolation(
            declared, () -> manager(declared, type), name + "." + method.getName());
      }
      return declared;
    }

    /** Asks the interceptor, because each repository can have another manager. */
    private @Nullable Object manager(TransactionAttribute declared, @Nullable Class<?> type) {
      if (DETERMINE_MANAGER == null) {
        return null;
      }
      ReflectionUtils.makeAccessible(DETERMINE_MANAGER);
      return ReflectionUtils.invokeMethod(DETERMINE_MANAGER, interceptor, declared, type);
    }
  }
}
