/**
 * The Spring Boot starter. Annotate methods with {@link io.scheduleddb.spring.ScheduledJob} or
 * {@link io.scheduleddb.spring.JobHandler}, and create jobs with {@link
 * io.scheduleddb.spring.ScheduledDbJobs}.
 */
@org.jspecify.annotations.NullMarked
package io.scheduleddb.spring;
