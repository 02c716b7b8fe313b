package io.scheduleddb.web.binding;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.NoticeService;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.service.Services;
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

  /// Returns the job as the caller may see it.
  public static Job shown(Job job, AccessRights rights) {
    return rights.seesHeaders() ? job : HeaderMask.masked(job);
  }

  /// Returns `services`, restricted to the caller's rights.
  public static Services of(Services services, AccessRights rights) {
    KeyBinding binding = rights.binding();
    BoundJobs jobs = new BoundJobs(services.jobs(), binding, !rights.seesHeaders());
    SortedSet<String> wholeQueues = binding.labels().isEmpty() ? binding.queues() : NO_QUEUE;
    // Masking is the outer layer, because BoundQueueService compares a request with the unmasked
    // stored settings.
    QueueService covered =
        binding.isBound()
            ? new BoundQueueService(services.queues(), wholeQueues)
            : services.queues();
    QueueService queues = jobs.masks() ? new MaskedQueueService(covered) : covered;
    NoticeService notices = new BoundNoticeService(jobs, services.notices(), wholeQueues);
    if (!binding.isBound()) {
      return jobs.masks()
          ? new Services(
              new BoundJobService(jobs),
              new BoundInsightService(jobs, services.insight()),
              new BoundPauseService(jobs, services.pauses()),
              new BoundRedeliveryService(jobs, services.redeliveries()),
              services.calendars(),
              queues,
              services.keys(),
              services.secrets(),
              services.audit(),
              new BoundOverviewService(jobs, services.overview()),
              services.namespaces(),
              new BoundDeliveryService(jobs, services.deliveries()),
              notices)
          : services;
    }
    return new Services(
        new BoundJobService(jobs),
        new BoundInsightService(jobs, services.insight()),
        new BoundPauseService(jobs, services.pauses()),
        new BoundRedeliveryService(jobs, services.redeliveries()),
        new BoundCalendarService(services.calendars()),
        queues,
        services.keys(),
        new BoundSecretService(),
        services.audit(),
        new BoundOverviewService(jobs, services.overview()),
        services.namespaces(),
        new BoundDeliveryService(jobs, services.deliveries()),
        notices);
  }
}
