package io.scheduleddb.spring;

import io.scheduleddb.client.transaction.ThreadContext;
import io.scheduleddb.client.transaction.ThreadContexts;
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
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;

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

  private record Handoff(MethodAttempt attempt, ThreadContext.Captured contexts) {}

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof Advised proxy && !proxy.isFrozen()) {
      Advisor[] advisors = proxy.getAdvisors();
      for (int i = advisors.length - 1; i >= 0; i--) {
        if (advisors[i] instanceof AsyncAnnotationAdvisor
            && AopUtils.canApply(ANNOTATED, AopUtils.getTargetClass(bean))) {
          proxy.addAdvisor(i + 1, advisor(AsyncMethods::afterHandoff));
          proxy.addAdvisor(i, advisor(AsyncMethods::beforeHandoff));
        }
      }
    }
    return bean;
  }

  private static Advisor advisor(MethodInterceptor interceptor) {
    return new DefaultPointcutAdvisor(ANNOTATED, interceptor);
  }

  private static @Nullable Object beforeHandoff(MethodInvocation call) throws Throwable {
    MethodAttempt attempt = MethodAttempt.current();
    Object target = call.getThis();
    if (attempt != null && target != null) {
      Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(target));
      if (attempt.isOf(ClassUtils.getQualifiedMethodName(call.getMethod(), type))) {
        ((ProxyMethodInvocation) call)
            .setUserAttribute(ATTEMPT, new Handoff(attempt, ThreadContexts.capture()));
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
    Runnable unbind = handoff.contexts.bind();
    try {
      return handoff.attempt.proceedAsync(call);
    } finally {
      unbind.run();
    }
  }
}
