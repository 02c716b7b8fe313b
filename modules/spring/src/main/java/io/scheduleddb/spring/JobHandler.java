package io.scheduleddb.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method for each job that has this handler and is in the application's queue.
 *
 * <p>The method can have one parameter for the payload, which the application's mapper converts,
 * and one of type {@link io.scheduleddb.client.JobContext}. Its return value becomes the
 * execution's result. An exception fails the attempt, which is then retried.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface JobHandler {
  /** The name that jobs give as their {@code handler}. It can contain property placeholders. */
  String value();
}
