package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.transaction.ThreadContext;
import io.scheduleddb.client.transaction.ThreadContexts;
import java.util.Map;
import java.util.Objects;
import org.slf4j.MDC;

/** Puts the job in SLF4J's mapped diagnostic context while its handler runs. */
final class HandlerMdc implements HandlerInterceptor, ThreadContext {
  private static final HandlerInterceptor FIELDS = HandlerInterceptor.mdc(MDC::put, MDC::remove);

  @Override
  public void intercept(JobContext job, WorkHandler next) throws Exception {
    Runnable unregister = ThreadContexts.add(this);
    try {
      FIELDS.intercept(job, next);
    } finally {
      unregister.run();
    }
  }

  @Override
  public Captured capture() {
    Map<String, String> captured = current();
    return () -> {
      Map<String, String> previous = current();
      captured.forEach(MDC::put);
      return () -> MDC.setContextMap(previous);
    };
  }

  private static Map<String, String> current() {
    return Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
  }
}
