package io.scheduleddb.spring;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.CallbackPreferringPlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Shows {@link StepGuard} the isolation levels that don't pass through the application's
 * transaction interceptor: those of templates, and of Spring Data repositories, which have their
 * own interceptors. Spring has no callback for joining a transaction.
 */
final class IsolationWatch {
  private static final @Nullable Method DETERMINE_MANAGER =
      ReflectionUtils.findMethod(
          TransactionAspectSupport.class,
          "determineTransactionManager",
          TransactionAttribute.class,
          Class.class);

  private IsolationWatch() {}

  /** Watches a bean if it is a template or a transactional proxy, and otherwise its templates. */
  static void install(Object bean, String name) {
    if (bean instanceof Advised proxy) {
      for (Advisor advisor : proxy.getAdvisors()) {
        if (advisor.getAdvice() instanceof TransactionAspectSupport interceptor) {
          watch(interceptor, name);
        }
      }
    } else if (bean instanceof TransactionTemplate template) {
      watch(template, name);
    } else {
      watchFields(bean, name);
    }
  }

  private static void watchFields(Object bean, String name) {
    try {
      ReflectionUtils.doWithFields(
          bean.getClass(),
          field -> {
            if (field.trySetAccessible()
                && field.get(bean) instanceof TransactionTemplate template) {
              watch(template, name + "." + field.getName());
            }
          },
          field -> TransactionOperations.class.isAssignableFrom(field.getType()));
    } catch (IllegalStateException missingFieldType) {
      // A library's class can have fields for optional dependencies.
    }
  }

  private static void watch(TransactionTemplate template, String name) {
    PlatformTransactionManager manager = template.getTransactionManager();
    if (template.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT
        && manager != null
        && !(manager instanceof WatchedManager)
        && !(manager instanceof CallbackPreferringPlatformTransactionManager)) {
      template.setTransactionManager(new WatchedManager(manager, name));
    }
  }

  private static void watch(TransactionAspectSupport interceptor, String name) {
    TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
    if (source != null
        && !(source instanceof WatchedSource)
        && !(source instanceof TransactionGuard.RollbackRules)) {
      interceptor.setTransactionAttributeSource(new WatchedSource(source, interceptor, name));
    }
  }

  private record WatchedManager(PlatformTransactionManager manager, String name)
      implements PlatformTransactionManager {
    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
      if (definition != null) {
        StepGuard.checkIsolation(definition, () -> manager, "the TransactionTemplate " + name);
      }
      return manager.getTransaction(definition);
    }

    @Override
    public void commit(TransactionStatus status) {
      manager.commit(status);
    }

    @Override
    public void rollback(TransactionStatus status) {
      manager.rollback(status);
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
