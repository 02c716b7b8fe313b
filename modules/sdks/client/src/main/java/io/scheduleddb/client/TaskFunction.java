package io.scheduleddb.client;

import org.jspecify.annotations.Nullable;

/**
 * Does the work of a {@link Task}.
 *
 * @param <P> the type of the payload
 * @param <R> the type of the result
 */
@FunctionalInterface
public interface TaskFunction<P extends @Nullable Object, R extends @Nullable Object> {
  /**
   * Runs one attempt, like {@link WorkHandler#handle}, and returns the result.
   *
   * @throws Exception to fail the attempt
   */
  R handle(P payload, JobContext job) throws Exception;
}
