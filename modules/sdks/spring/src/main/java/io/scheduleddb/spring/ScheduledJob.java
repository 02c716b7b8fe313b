package io.scheduleddb.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method on a schedule, on one instance of the application at a time. The method has
 * no parameter, or one of type {@link io.scheduleddb.client.JobContext}. An exception fails the
 * attempt, which is then retried.
 *
 * <p>Set exactly one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}. The value {@code
 * "-"} disables the method. All strings can contain property placeholders. Durations are written as
 * in Spring Boot's properties, such as {@code 30s} or {@code PT1H}; a plain number means
 * milliseconds.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface ScheduledJob {
  /**
   * The job's ID. The default is {@code queue.Class.method}, so set it if the job and its history
   * should survive a rename.
   */
  String id() default "";

  /** A cron expression with six fields, as in Spring's {@code @Scheduled}. */
  String cron() default "";

  /** The time zone of {@link #cron}. The default is the JVM's time zone. */
  String zone() default "";

  /**
   * How often a time of {@link #cron} runs when the clocks move back and repeat it: {@code once} or
   * {@code twice}. The default is once for a job at a fixed hour, and twice for a periodic one.
   */
  String dstOverlap() default "";

  /** The time between the starts of executions, at least one second. */
  String fixedRate() default "";

  /** The time from the end of one execution to the start of the next, at least one second. */
  String fixedDelay() default "";

  /** The longest time that one attempt may take, up to 30 days. The default is one hour. */
  String workTimeout() default "";

  /**
   * The maximum number of attempts per execution. The default is the server's retry policy, or 1
   * for a method that also has ShedLock's {@code @SchedulerLock}.
   */
  String maxAttempts() default "";

  /**
   * How long an execution is retried after its first failure, up to 365 days. The retries also stop
   * at the next scheduled time.
   */
  String giveUpAfter() default "";

  /**
   * Whether a method that a shutdown has stopped runs again even if {@link #maxAttempts} is 1. With
   * more attempts, it always does. A 1.1 server rejects a job that sets this.
   */
  boolean retryAfterShutdown() default false;

  /** The concurrency key. By default, the application's jobs with one key run one at a time. */
  String concurrencyKey() default "";

  /**
   * Whether the job keeps its {@link #concurrencyKey} while it sleeps or waits. By default, it
   * keeps a key with a limit of one. With {@code false}, it releases the key during waits. With
   * {@code true}, it also keeps its share of a higher limit.
   */
  String holdKey() default "";
}
