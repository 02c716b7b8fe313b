package io.scheduleddb.web.binding;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.access.AccessRights;
import java.util.SortedSet;

/// What a key that covers some jobs only can ask for. Whatever concerns others is refused, or
/// answered as if there were none.
public final class BoundServices {
  /// A key with labels covers no queue: others have jobs there, too.
  private static final SortedSet<String> NO_QUEUE = KeyBinding.NONE.queues();

  private BoundServices() {}

  /// `services` as whoever asks may see them.
  public static Services of(Services services, AccessRights rights) {
    KeyBinding binding = rights.binding();
    BoundJobs jobs = new BoundJobs(services.jobs(), binding, !rights.seesHeaders());
    if (!binding.isBound()) {
      return jobs.masks()
          ? new Services(
              new BoundJobService(jobs),
              services.insight(),
              services.pauses(),
              services.redeliveries(),
              services.calendars(),
              services.queues(),
              services.keys(),
              services.secrets(),
              services.audit(),
              new BoundOverviewService(jobs, services.overview()),
              services.namespaces(),
              new BoundDeliveryService(jobs, services.deliveries()))
          : services;
    }
    return new Services(
        new BoundJobService(jobs),
        new BoundInsightService(jobs, services.insight()),
        new BoundPauseService(jobs, services.pauses()),
        new BoundRedeliveryService(jobs, services.redeliveries()),
        new BoundCalendarService(services.calendars()),
        new BoundQueueService(
            services.queues(), binding.labels().isEmpty() ? binding.queues() : NO_QUEUE),
        services.keys(),
        new BoundSecretService(),
        services.audit(),
        new BoundOverviewService(jobs, services.overview()),
        services.namespaces(),
        new BoundDeliveryService(jobs, services.deliveries()));
  }
}
