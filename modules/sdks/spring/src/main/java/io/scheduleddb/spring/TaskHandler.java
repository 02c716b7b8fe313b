package io.scheduleddb.spring;

import io.scheduleddb.client.Task;
import io.scheduleddb.client.TaskFunction;
import org.jspecify.annotations.Nullable;

/**
 * A bean that runs the jobs of a {@link Task}. The compiler checks its payload and result types.
 *
 * <p>{@link #handle} is called like a {@link JobHandler} method, so {@code @Transactional} applies.
 * To set limits, annotate it with {@code @JobHandler} and the task's name.
 *
 * @param <P> the type of the payload
 * @param <R> the type of the result
 */
public interface TaskHandler<P extends @Nullable Object, R extends @Nullable Object>
    extends TaskFunction<P, R> {
  /**
   * Returns the task. If it is a constant, a mock of this bean gets the task's jobs without
   * stubbing.
   */
  Task<P, R> task();
}
