package io.scheduleddb.client;

import io.scheduleddb.client.transaction.ThreadContext;
import io.scheduleddb.client.transaction.ThreadContexts;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs around every handler, on the handler's thread. Add one with {@link
 * Worker.Builder#intercept}, or define it as a Spring bean.
 *
 * <pre>{@code
 * HandlerInterceptor timing = (job, next) -> {
 *   long start = System.nanoTime();
 *   try {
 *     next.handle(job);
 *   } finally {
 *     System.out.println(job.handler() + " took " + (System.nanoTime() - start) + " ns");
 *   }
 * };
 * }</pre>
 */
@FunctionalInterface
public interface HandlerInterceptor {
  /**
   * Runs one attempt. As with a handler, returning completes the execution, unless it {@linkplain
   * JobContext#isSuspended is suspended}.
   *
   * @param next the remaining interceptors and the handler
   * @throws Exception to fail the attempt
   */
  void intercept(JobContext job, WorkHandler next) throws Exception;

  /**
   * Returns an interceptor that puts {@code jobId}, {@code jobHandler}, {@code jobExecution} and
   * {@code jobAttempt} in the logging context of the handler and its branches. For SLF4J, call
   * {@code mdc(MDC::put, MDC::remove)}.
   */
  static HandlerInterceptor mdc(BiConsumer<String, String> put, Consumer<String> remove) {
    return (job, next) -> {
      Map<String, String> fields =
          Map.of(
              "jobId",
              job.jobId(),
              "jobHandler",
              job.handler(),
              "jobExecution",
              job.executionId(),
              "jobAttempt",
              Integer.toString(job.attempt()));
      ThreadContext.Captured context =
          () -> {
            fields.forEach(put);
            return () -> fields.keySet().forEach(remove);
          };
      Runnable unbind = context.bind();
      Runnable unregister = ThreadContexts.add(() -> context);
      try {
        next.handle(job);
      } finally {
        unregister.run();
        unbind.run();
      }
    };
  }
}
