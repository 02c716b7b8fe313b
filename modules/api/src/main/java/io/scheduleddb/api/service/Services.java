package io.scheduleddb.api.service;

/// All user-facing services. The scheduler implements them, and the `web` module calls them.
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
    DeliveryService deliveries,
    LeaseService leases,
    NotificationService notifications,
    ExecutionService executions,
    StepService steps) {}
