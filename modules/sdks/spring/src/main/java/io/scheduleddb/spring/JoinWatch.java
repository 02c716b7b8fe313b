package io.scheduleddb.spring;

import java.lang.reflect.Method;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.cglib.core.SpringNamingPolicy;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.CallbackFilter;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.cglib.proxy.MethodProxy;
import org.springframework.cglib.proxy.NoOp;
import org.springframework.core.NativeDetector;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ReflectionUtils;

/**
 * Shows {@link StepGuard} every definition with which code joins a transaction, such as that of a
 * template in a local variable.
 *
 * <p>Spring passes such a definition to no listener, and {@code getTransaction} is final, so no
 * proxy of the manager's class sees it. A proxy of its interfaces would break injection by class.
 * The bean is therefore replaced with a copy, whose subclass overrides {@code
 * prepareSynchronization}. Only Spring's own managers are copied, because their fields hold nothing
 * but settings.
 */
final class JoinWatch implements MethodInterceptor {
  private static final Log LOG = LogFactory.getLog(JoinWatch.class);

  /** One instance, because it is part of the key under which the subclass is cached. */
  private static final CallbackFilter FILTER =
      method -> method.getName().equals("prepareSynchronization") ? 1 : 0;

  private JoinWatch() {}

  /** Returns the manager's replacement, or the manager if it can't be watched. */
  static Object install(AbstractPlatformTransactionManager manager) {
    Class<?> type = manager.getClass();
    if (!type.getName().startsWith("org.springframework.")
        || Enhancer.isEnhanced(type)
        || NativeDetector.inNativeImage()) {
      return manager;
    }
    try {
      // A mock has no resource.
      return resourceOf(manager) == null ? manager : watchedCopy(manager);
    } catch (RuntimeException | LinkageError e) {
      LOG.debug("The isolation levels of local templates are not checked for " + type, e);
      return manager;
    }
  }

  /** Returns the data source or other resource of a manager, which its copy shares. */
  static @Nullable Object resourceOf(@Nullable Object manager) {
    return manager instanceof ResourceTransactionManager local ? local.getResourceFactory() : null;
  }

  private static Object watchedCopy(AbstractPlatformTransactionManager manager) {
    var enhancer = new Enhancer();
    enhancer.setSuperclass(manager.getClass());
    enhancer.setNamingPolicy(SpringNamingPolicy.INSTANCE);
    enhancer.setCallbackFilter(FILTER);
    enhancer.setCallbacks(new Callback[] {NoOp.INSTANCE, new JoinWatch()});
    Object copy = enhancer.create();
    ReflectionUtils.shallowCopyFieldState(manager, copy);
    return copy;
  }

  @Override
  public @Nullable Object intercept(
      Object manager, Method method, Object[] arguments, MethodProxy proxy) throws Throwable {
    if (arguments[0] instanceof TransactionStatus status
        && status.hasTransaction()
        && !status.isNewTransaction()
        && arguments[1] instanceof TransactionDefinition definition) {
      StepGuard.checkJoined(definition);
    }
    return proxy.invokeSuper(manager, arguments);
  }
}
