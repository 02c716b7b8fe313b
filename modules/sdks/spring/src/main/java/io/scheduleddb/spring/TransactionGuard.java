package io.scheduleddb.spring;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Rolls back the transactions of a stopped {@link MethodAttempt}. Other threads are not affected.
 *
 * <p>A transactional method can end in two ways after a stop. If it throws, an added rollback rule
 * applies, so its caller still gets the original exception, such as {@link InterruptedException}.
 * If it returns, the commit fails, so its caller can't take the work for done. A transaction that
 * the handler begins after the stop can commit, because that is how a handler cleans up.
 */
final class TransactionGuard implements SmartInstantiationAwareBeanPostProcessor, PriorityOrdered {
  private final Supplier<Duration> stopTimeout;
  private final DirectSendWarnings directSends = new DirectSendWarnings();

  /** The beans that a circular reference has already injected, so that they can't be replaced. */
  private final Set<String> injectedEarly = ConcurrentHashMap.newKeySet();

  TransactionGuard(Supplier<Duration> stopTimeout) {
    this.stopTimeout = stopTimeout;
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    // Spring Boot would add a listener bean only to the managers that it creates itself.
    if (bean instanceof AbstractPlatformTransactionManager manager) {
      List<TransactionExecutionListener> listeners =
          new ArrayList<>(manager.getTransactionExecutionListeners());
      listeners.add(new HandlerTransactionListener(manager, stopTimeout));
      listeners.add(directSends);
      manager.setTransactionExecutionListeners(listeners);
    } else if (bean instanceof TransactionAspectSupport interceptor) {
      TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
      if (source != null) {
        interceptor.setTransactionAttributeSource(new RollbackRules(source));
      }
    }
    return bean;
  }

  @Override
  public Object getEarlyBeanReference(Object bean, String name) {
    injectedEarly.add(name);
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return !injectedEarly.remove(name) && bean instanceof AbstractPlatformTransactionManager manager
        ? JoinWatch.install(manager)
        : IsolationWatch.install(bean, name);
  }

  record RollbackRules(TransactionAttributeSource source) implements TransactionAttributeSource {
    @Override
    public boolean isCandidateClass(Class<?> type) {
      return source.isCandidateClass(type);
    }

    @Override
    public @Nullable TransactionAttribute getTransactionAttribute(
        Method method, @Nullable Class<?> type) {
      TransactionAttribute declared = source.getTransactionAttribute(method, type);
      if (declared != null) {
        StepGuard.check(declared, method, type);
      }
      return declared == null || MethodAttempt.current() == null
          ? declared
          : new RollbackOnStop(declared, ClassUtils.getQualifiedMethodName(method, type));
    }
  }

  private static final class RollbackOnStop extends DelegatingTransactionAttribute {
    private static final long serialVersionUID = 1L;

    private final String methodName;

    RollbackOnStop(TransactionAttribute declared, String methodName) {
      super(declared);
      this.methodName = methodName;
    }

    @Override
    public boolean rollbackOn(Throwable failure) {
      MethodAttempt attempt = MethodAttempt.current();
      if (attempt == null || !attempt.isStopped()) {
        boolean rollsBack = super.rollbackOn(failure);
        if (!rollsBack && attempt != null && attempt.isOf(methodName)) {
          attempt.markFailed();
        }
        return rollsBack;
      }
      attempt.markRolledBack();
      return true;
    }
  }
}
