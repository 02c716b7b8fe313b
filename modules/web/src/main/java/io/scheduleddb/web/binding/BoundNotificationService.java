package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.NotificationService;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// A [NotificationService] for a key that is restricted to some jobs or must not see credentials.
///
/// @param queues the queues in which a restricted key covers every job
record BoundNotificationService(BoundJobs jobs, NotificationService all, SortedSet<String> queues)
    implements NotificationService {

  @Override
  public void check(JobNotifications rules) {
    all.check(rules);
  }

  @Override
  public boolean inheritsFailureUrl(@Nullable NamespaceName namespace, @Nullable String queue) {
    return all.inheritsFailureUrl(namespace, queue);
  }

  @Override
  public TestResult test(NamespaceName namespace, Subject subject, TestEvent event) {
    if (jobs.binding().isBound()) {
      require(subject);
    }
    TestResult test = all.test(namespace, subject, event);
    // A job or queue can inherit a rule whose credentials a restricted key must not see.
    boolean masks = jobs.masks() || jobs.binding().isBound();
    return masks && !(subject instanceof Subject.Given)
        ? new TestResult(test.format(), test.url(), NotificationMask.of(test.result()))
        : test;
  }

  @Override
  public Job acknowledge(JobId id, Precondition expected) {
    return jobs.shown(all.acknowledge(id, jobs.require(id, expected)));
  }

  private void require(Subject subject) {
    switch (subject) {
      case Subject.OfJob(var id) -> jobs.require(id);
      case Subject.OfQueue(String name) -> {
        if (!queues.contains(name)) {
          throw BoundJobs.forbidden(
              "it doesn't cover all jobs of queue \"" + NamespaceName.local(name) + "\"");
        }
      }
      case Subject.Inherited _ -> jobs.requireAll();
      case Subject.Given(var destination) -> {
        if (destination.hasSecret()) {
          throw BoundJobs.forbidden("it covers only some jobs, but secrets are shared by all jobs");
        }
      }
    }
  }
}
