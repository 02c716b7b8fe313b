package io.scheduleddb.api.service;

/// What users can ask for: a port for each subject, all implemented by the scheduler and called by
/// the web.
public record Services(
    JobService jobs,
    InsightService insight,
    PauseService pauses,
    RedeliveryService redeliveries,
    CalendarService calendars,
    QueueService queues,
    ApiKeyService keys,
    SecretService secrets,
    AuditService audit,
    OverviewService overview,
    NamespaceService namespaces,
    DeliveryService deliveries) {}
