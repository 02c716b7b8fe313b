package io.scheduleddb.spring;

import io.scheduleddb.client.NewJob;

/** A bean that sets further fields, such as notifications, on the jobs of {@link ScheduledJob}. */
@FunctionalInterface
public interface ScheduledJobCustomizer {
  /** Changes a job before it is stored. The result must be the same on every instance. */
  void customize(String id, NewJob job);
}
