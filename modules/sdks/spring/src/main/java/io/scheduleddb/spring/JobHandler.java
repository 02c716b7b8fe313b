package io.scheduleddb.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method for each job that has this handler and is in the application's queue or in
 * {@link #queue}.
 *
 * <p>The method can have one parameter for the payload, which the application's mapper converts,
 * and one of type {@link io.scheduleddb.client.JobContext}. Its return value becomes the
 * execution's result. An exception fails the attempt, which is then retried.
 *
 * <p>{@link #maxAttempts} and {@link #workTimeout} are upper limits for all jobs of the handler,
 * however they were created. {@link ScheduledDbJobs} also stores them in jobs that set none. All
 * strings can contain property placeholders.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface JobHandler {
  /**
   * The name that jobs give as their {@code handler}. In a {@link TaskHandler}, it must be the
   * task's name.
   */
  String value();

  /** The queue for the handler's jobs. It still runs those in the application's queue. */
  String queue() default "";

  /** Earlier values of {@link #queue}, whose remaining jobs the handler also runs. */
  String[] previousQueues() default {};

  /**
   * The maximum number of calls at once on each instance, within {@code
   * scheduled-db.worker.concurrency}.
   */
  String concurrency() default "";

  /** The maximum number of attempts per execution, from 1 to 100. */
  String maxAttempts() default "";

  /**
   * How long a job is retried after its first failure, such as {@code 1h}, up to 365 days. It is a
   * default for children and for the jobs of {@link ScheduledDbJobs}.
   */
  String giveUpAfter() default "";

  /** The longest time that one attempt may take, such as {@code 30s}, up to 30 days. */
  String workTimeout() default "";

  /**
   * Whether a job keeps its concurrency key while it sleeps or waits. By default, it keeps a key
   * with a limit of one. With {@code false}, it releases the key during waits. With {@code true},
   * it also keeps its share of a higher limit. It is a default for children and for the jobs of
   * {@link ScheduledDbJobs}.
   */
  String holdKey() default "";
}
