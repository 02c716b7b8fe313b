package io.scheduleddb.web.binding;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.AuditService;
import io.scheduleddb.api.service.CalendarService;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.service.NamespaceService;
import io.scheduleddb.api.service.NotificationService;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.service.PauseService;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.api.service.SecretService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.web.access.AccessRights;
import java.util.SortedSet;

/// Wraps the services for a restricted key. Requests for other jobs are forbidden, or handled as if
/// those jobs didn't exist.
public final class BoundServices {
  /// A key that is restricted by labels never covers a whole queue, because the queue may also
  /// contain jobs without those labels.
  private static final SortedSet<String> NO_QUEUE = KeyBinding.NONE.queues();

  private BoundServices() {}

  /// Returns the job service, restricted to the caller's jobs but without masking. A patch needs
  /// the unmasked job, so that it can preserve the values that the caller may not see.
  public static JobService unmaskedJobs(Services services, AccessRights rights) {
    return rights.binding().isBound()
        ? new BoundJobService(new BoundJobs(services.jobs(), rights.binding(), false))
        : services.jobs();
  }

  /// Throws unless the caller covers every job of the queue with this local name.
  public static void requireWholeQueue(AccessRights rights, String queue) {
    BoundLeaseService.requireWholeQueue(rights.binding(), queue);
  }

  /// Returns the job as the caller may see it.
  public static Job shown(Job job, AccessRights rights) {
    return rights.seesHeaders() ? job : HeaderMask.masked(job);
  }

  /// Returns `services`, restricted to the caller's rights. A service that isn't listed here is
  /// forbidden for a caller who is restricted to some jobs or who may not see headers.
  public static Services of(Services services, AccessRights rights) {
    KeyBinding binding = rights.binding();
    if (!binding.isBound() && rights.seesHeaders()) {
      return services;
    }
    BoundJobs jobs = new BoundJobs(services.jobs(), binding, !rights.seesHeaders());
    SortedSet<String> wholeQueues = binding.labels().isEmpty() ? binding.queues() : NO_QUEUE;
    // Masking is the outer layer, because BoundQueueService compares a request with the unmasked
    // stored settings.
    QueueService covered =
        binding.isBound()
            ? new BoundQueueService(services.queues(), wholeQueues)
            : services.queues();
    return new AllowedServices()
        .allow(JobService.class, new BoundJobService(jobs))
        .allow(InsightService.class, new BoundInsightService(jobs, services.insight()))
        .allow(PauseService.class, new BoundPauseService(jobs, services.pauses()))
        .allow(RedeliveryService.class, new BoundRedeliveryService(jobs, services.redeliveries()))
        .allow(ExecutionService.class, new BoundExecutionService(jobs, services.executions()))
        .allow(StepService.class, new BoundStepService(jobs, services.steps()))
        .allow(OverviewService.class, new BoundOverviewService(jobs, services.overview()))
        .allow(DeliveryService.class, new BoundDeliveryService(jobs, services.deliveries()))
        .allow(
            NotificationService.class,
            new BoundNotificationService(jobs, services.notifications(), wholeQueues))
        .allow(LeaseService.class, new BoundLeaseService(services.leases(), binding))
        .allow(QueueService.class, jobs.masks() ? new MaskedQueueService(covered) : covered)
        .allow(
            CalendarService.class,
            binding.isBound()
                ? new BoundCalendarService(services.calendars())
                : services.calendars())
        .allow(
            SecretService.class, binding.isBound() ? new BoundSecretService() : services.secrets())
        // These services return no jobs. The permissions of their routes protect them.
        .allow(ApiKeyService.class, services.keys())
        .allow(AuditService.class, services.audit())
        .allow(NamespaceService.class, services.namespaces())
        .build();
  }
}
