package io.scheduleddb.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.Pointcut;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.Pointcuts;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Carries the {@link MethodAttempt} of an {@code @Async} method to the executor's thread, with one
 * interceptor on each side of Spring's. Having no order, it runs after Spring has created the
 * proxy.
 */
final class AsyncMethods implements BeanPostProcessor {
  private static final String ATTEMPT = MethodAttempt.class.getName();
  private static final Pointcut ANNOTATED =
      Pointcuts.union(
          new AnnotationMatchingPointcut(null, JobHandler.class, true),
          new AnnotationMatchingPointcut(null, ScheduledJob.class, true));

  private final Supplier<List<ThreadContext>> contexts;

  private record Handoff(MethodAttempt attempt, List<ThreadContext.Captured> contexts) {}

  AsyncMethods(ObjectProvider<ThreadContext> contexts) {
    this.contexts = SingletonSupplier.of(() -> contexts.orderedStream().toList());
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof Advised proxy && !proxy.isFrozen()) {
      Advisor[] advisors = proxy.getAdvisors();
      for (int i = advisors.length - 1; i >= 0; i--) {
        if (advisors[i] instanceof AsyncAnnotationAdvisor
            && AopUtils.canApply(ANNOTATED, AopUtils.getTargetClass(bean))) {
          proxy.addAdvisor(i + 1, advisor(AsyncMethods::afterHandoff));
          proxy.addAdvisor(i, advisor(this::beforeHandoff));
        }
      }
    }
    return bean;
  }

  private static Advisor advisor(MethodInterceptor interceptor) {
    return new DefaultPointcutAdvisor(ANNOTATED, interceptor);
  }

  private @Nullable Object beforeHandoff(MethodInvocation call) throws Throwable {
    MethodAttempt attempt = MethodAttempt.current();
    Object target = call.getThis();
    if (attempt != null && target != null) {
      Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(target));
      if (attempt.isOf(ClassUtils.getQualifiedMethodName(call.getMethod(), type))) {
        ((ProxyMethodInvocation) call)
            .setUserAttribute(
                ATTEMPT,
                new Handoff(attempt, contexts.get().stream().map(ThreadContext::capture).toList()));
      }
    }
    return call.proceed();
  }

  /** Stays on the worker's thread if only other methods of the bean are asynchronous. */
  private static @Nullable Object afterHandoff(MethodInvocation call) throws Throwable {
    if (!(((ProxyMethodInvocation) call).getUserAttribute(ATTEMPT) instanceof Handoff handoff)
        || handoff.attempt.equals(MethodAttempt.current())) {
      return call.proceed();
    }
    Deque<Runnable> unbind = new ArrayDeque<>();
    try {
      handoff.contexts.forEach(each -> unbind.push(each.bind()));
      return handoff.attempt.proceedAsync(call);
    } finally {
      unbind.forEach(Runnable::run);
    }
  }
}
