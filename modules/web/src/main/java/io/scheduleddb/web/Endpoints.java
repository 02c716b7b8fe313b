package io.scheduleddb.web;

import static io.scheduleddb.web.http.Endpoint.Effect.DRY_RUN;
import static io.scheduleddb.web.http.Endpoint.Effect.KEEPS_WORK;
import static io.scheduleddb.web.http.Endpoint.Effect.RELEASES_WORK;

import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.endpoint.AuditEndpoints;
import io.scheduleddb.web.endpoint.BackupEndpoints;
import io.scheduleddb.web.endpoint.BackupLogEndpoint;
import io.scheduleddb.web.endpoint.CalendarEndpoints;
import io.scheduleddb.web.endpoint.ClusterEndpoints;
import io.scheduleddb.web.endpoint.DashboardEndpoints;
import io.scheduleddb.web.endpoint.DeliveryEndpoints;
import io.scheduleddb.web.endpoint.HealthEndpoints;
import io.scheduleddb.web.endpoint.KeyEndpoints;
import io.scheduleddb.web.endpoint.MetricsEndpoint;
import io.scheduleddb.web.endpoint.NamespaceEndpoints;
import io.scheduleddb.web.endpoint.NotificationEndpoints;
import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import io.scheduleddb.web.endpoint.OverviewEndpoints;
import io.scheduleddb.web.endpoint.QueueEndpoints;
import io.scheduleddb.web.endpoint.QueueWriteEndpoints;
import io.scheduleddb.web.endpoint.SecretEndpoints;
import io.scheduleddb.web.endpoint.SessionEndpoints;
import io.scheduleddb.web.endpoint.SigningKeyEndpoints;
import io.scheduleddb.web.endpoint.WorkerEndpoints;
import io.scheduleddb.web.endpoint.ZoneEndpoints;
import io.scheduleddb.web.endpoint.execution.BackfillEndpoints;
import io.scheduleddb.web.endpoint.execution.BacklogEndpoints;
import io.scheduleddb.web.endpoint.execution.ErrorGroupEndpoints;
import io.scheduleddb.web.endpoint.execution.EventEndpoints;
import io.scheduleddb.web.endpoint.execution.ExecutionCountEndpoints;
import io.scheduleddb.web.endpoint.execution.ExecutionEndpoints;
import io.scheduleddb.web.endpoint.execution.ExecutionListEndpoints;
import io.scheduleddb.web.endpoint.execution.FailedAttemptEndpoints;
import io.scheduleddb.web.endpoint.execution.LeaseEndpoints;
import io.scheduleddb.web.endpoint.execution.LeaseReportEndpoints;
import io.scheduleddb.web.endpoint.execution.RedeliveryEndpoints;
import io.scheduleddb.web.endpoint.execution.StatisticsEndpoints;
import io.scheduleddb.web.endpoint.execution.StepEndpoints;
import io.scheduleddb.web.endpoint.job.BatchEndpoints;
import io.scheduleddb.web.endpoint.job.BulkEndpoints;
import io.scheduleddb.web.endpoint.job.GraphEndpoints;
import io.scheduleddb.web.endpoint.job.InsightEndpoints;
import io.scheduleddb.web.endpoint.job.JobControlEndpoints;
import io.scheduleddb.web.endpoint.job.JobListEndpoints;
import io.scheduleddb.web.endpoint.job.JobReadEndpoints;
import io.scheduleddb.web.endpoint.job.JobReplaceEndpoints;
import io.scheduleddb.web.endpoint.job.JobSchemaEndpoint;
import io.scheduleddb.web.endpoint.job.JobWriteEndpoints;
import io.scheduleddb.web.endpoint.job.RetryEndpoints;
import io.scheduleddb.web.endpoint.job.TestCallEndpoints;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.observe.BacklogHistory;
import io.scheduleddb.web.resource.ReportForm;
import java.util.List;
import java.util.Set;

/// Lists every endpoint of the server. A test compares the list with the OpenAPI file.
final class Endpoints {
  private Endpoints() {}

  static List<Endpoint> all(
      HealthEndpoints probes,
      MetricsEndpoint metrics,
      SigningKeyEndpoints signingKeys,
      SessionEndpoints sessions,
      LeaseEndpoints leases,
      WorkerDirectory workers,
      BacklogHistory backlogs) {
    Set<String> consistency = Set.of(QueryParameters.CONSISTENCY);
    Set<String> paged = Set.of("cursor", "limit", QueryParameters.CONSISTENCY);
    return List.of(
        Endpoint.post("/jobs", Set.of("dry_run", "paused"), JobWriteEndpoints::create)
            .that(KEEPS_WORK),
        Endpoint.post(
                "/jobs/batch",
                Set.of("atomic", "dry_run", "paused", "separate"),
                BatchEndpoints::create)
            .that(KEEPS_WORK),
        Endpoint.post("/jobs/confirm", Set.of(), JobWriteEndpoints::confirm).that(KEEPS_WORK),
        Endpoint.post("/jobs/test", Set.of(), TestCallEndpoints::test).that(DRY_RUN),
        Endpoint.post(
            "/jobs/bulk", BulkEndpoints.QUERY, exchange -> BulkEndpoints.run(exchange, workers)),
        Endpoint.get("/jobs", JobListEndpoints.QUERY, JobListEndpoints::list),
        Endpoint.get("/jobs/{id}", consistency, JobReadEndpoints::job),
        Endpoint.put("/jobs/{id}", Set.of("dry_run", "paused"), JobReplaceEndpoints::put),
        Endpoint.patch("/jobs/{id}", JobReplaceEndpoints::patch),
        Endpoint.delete("/jobs/{id}", JobWriteEndpoints::delete),
        Endpoint.post("/jobs/{id}/cancel", Set.of(), JobWriteEndpoints::cancel),
        Endpoint.post("/jobs/{id}/pause", Set.of(), JobControlEndpoints::pause),
        Endpoint.post("/jobs/{id}/resume", Set.of("dry_run"), JobControlEndpoints::resume)
            .that(RELEASES_WORK),
        Endpoint.post("/jobs/{id}/acknowledge", Set.of(), JobControlEndpoints::acknowledge)
            .that(RELEASES_WORK),
        Endpoint.post("/jobs/{id}/trigger", Set.of(), JobControlEndpoints::trigger)
            .needing(Permission.TRIGGER),
        Endpoint.post("/jobs/{id}/retry", Set.of("dry_run"), RetryEndpoints::retryNow)
            .needing(Permission.TRIGGER),
        Endpoint.post("/jobs/{id}/backfill", Set.of("dry_run"), BackfillEndpoints::backfill)
            .needing(Permission.TRIGGER),
        Endpoint.post(
                "/jobs/{id}/executions/{occurrence}/redeliver",
                Set.of(),
                RedeliveryEndpoints::redeliver)
            .needing(Permission.TRIGGER),
        Endpoint.get(
            "/jobs/{id}/executions/{occurrence}",
            ExecutionEndpoints.QUERY,
            ExecutionEndpoints::get),
        Endpoint.post(
            "/jobs/{id}/executions/{occurrence}/cancel", Set.of(), ExecutionEndpoints::cancel),
        Endpoint.get("/jobs/{id}/stats", StatisticsEndpoints.QUERY, StatisticsEndpoints::job),
        Endpoint.get("/executions", ExecutionListEndpoints.QUERY, ExecutionListEndpoints::list),
        Endpoint.get(
            "/executions/counts", ExecutionCountEndpoints.QUERY, ExecutionCountEndpoints::count),
        Endpoint.get(
            "/executions/stats",
            StatisticsEndpoints.FILTER,
            exchange -> StatisticsEndpoints.namespace(exchange, backlogs)),
        Endpoint.get(
            "/executions/stats/handlers",
            StatisticsEndpoints.FILTER,
            StatisticsEndpoints::handlers),
        Endpoint.get("/executions/errors", ErrorGroupEndpoints.QUERY, ErrorGroupEndpoints::list),
        Endpoint.get(
            "/executions/failed-attempts",
            FailedAttemptEndpoints.LIST_QUERY,
            FailedAttemptEndpoints::list),
        Endpoint.get(
            "/executions/failed-attempts/groups",
            FailedAttemptEndpoints.GROUPS_QUERY,
            FailedAttemptEndpoints::groups),
        Endpoint.post("/executions/retry", BacklogEndpoints.RETRY_QUERY, BacklogEndpoints::retry)
            .needing(Permission.TRIGGER),
        Endpoint.get(
            "/executions/timeline",
            Set.of("from", "to", "parts", QueryParameters.CONSISTENCY),
            OverviewEndpoints::namespaceTimeline),
        Endpoint.get(
            "/executions/{execution_id}", ExecutionEndpoints.QUERY, ExecutionEndpoints::get),
        Endpoint.get("/executions/{execution_id}/steps", consistency, StepEndpoints::steps),
        Endpoint.post("/executions/{execution_id}/cancel", Set.of(), ExecutionEndpoints::cancel),
        Endpoint.post(
                "/executions/{execution_id}/redeliver", Set.of(), RedeliveryEndpoints::redeliver)
            .needing(Permission.TRIGGER),
        Endpoint.post(
                "/executions/{execution_id}/events", Set.of(), EventEndpoints::sendToExecution)
            .needing(Permission.TRIGGER)
            .that(KEEPS_WORK),
        Endpoint.get("/job-schema", Set.of(), JobSchemaEndpoint::respond)
            .needing(Permission.NAMESPACES),
        Endpoint.post(
                "/executions/redeliver",
                RedeliveryEndpoints.FILTER,
                RedeliveryEndpoints::redeliverAll)
            .needing(Permission.TRIGGER),
        Endpoint.get("/jobs/{id}/status", consistency, JobReadEndpoints::status),
        Endpoint.get("/jobs/{id}/executions", paged, JobReadEndpoints::executions),
        Endpoint.get(
            "/jobs/{id}/next",
            Set.of("count", QueryParameters.CONSISTENCY),
            JobReadEndpoints::next),
        Endpoint.get(
            "/jobs/{id}/explain",
            Set.of("at", QueryParameters.CONSISTENCY),
            InsightEndpoints::explain),
        Endpoint.get(
            "/jobs/{id}/graph",
            Set.of("scheduled_at", QueryParameters.CONSISTENCY),
            GraphEndpoints::graph),
        Endpoint.post("/simulate", Set.of(), InsightEndpoints::simulate)
            .needing(Permission.READ)
            .that(DRY_RUN),
        Endpoint.put("/calendars/{name}", Set.of("dry_run", "time_zone"), CalendarEndpoints::put),
        Endpoint.get("/calendars/{name}", consistency, CalendarEndpoints::get),
        Endpoint.get(
            "/calendars/{name}/days",
            Set.of("year", QueryParameters.CONSISTENCY),
            CalendarEndpoints::days),
        Endpoint.delete("/calendars/{name}", CalendarEndpoints::delete),
        Endpoint.get("/calendars", paged, CalendarEndpoints::list),
        Endpoint.get(
            "/queues",
            QueueEndpoints.LIST_QUERY,
            exchange -> QueueEndpoints.list(exchange, workers)),
        Endpoint.get(
            "/queues/{name}",
            QueueEndpoints.QUERY,
            exchange -> QueueEndpoints.queue(exchange, workers)),
        Endpoint.put("/queues/{name}", Set.of("dry_run"), QueueWriteEndpoints::put),
        Endpoint.patch("/queues/{name}", QueueWriteEndpoints::patch),
        Endpoint.delete("/queues/{name}", QueueWriteEndpoints::delete),
        Endpoint.post("/queues/{name}/pause", Set.of(), QueueWriteEndpoints::pause),
        Endpoint.post("/queues/{name}/resume", Set.of(), QueueWriteEndpoints::resume)
            .that(RELEASES_WORK),
        Endpoint.post(
            "/queues/{name}/empty", BacklogEndpoints.EMPTY_QUERY, BacklogEndpoints::empty),
        Endpoint.post("/queues/{name}/leases", Set.of(), leases::poll)
            .needing(Permission.WORK)
            .that(KEEPS_WORK),
        Endpoint.get(
            "/executions/workers",
            consistency,
            exchange -> WorkerEndpoints.list(exchange, workers)),
        Endpoint.get("/leases", LeaseEndpoints.QUERY, LeaseEndpoints::list),
        Endpoint.post("/leases/batch", Set.of(), LeaseReportEndpoints::batch)
            .needing(Permission.NONE)
            .that(KEEPS_WORK),
        LeaseReportEndpoints.single(ReportForm.Kind.HEARTBEAT),
        LeaseReportEndpoints.single(ReportForm.Kind.COMPLETE),
        LeaseReportEndpoints.single(ReportForm.Kind.FAIL),
        LeaseReportEndpoints.single(ReportForm.Kind.RELEASE),
        LeaseReportEndpoints.single(ReportForm.Kind.STEP),
        LeaseReportEndpoints.single(ReportForm.Kind.WAIT),
        LeaseReportEndpoints.single(ReportForm.Kind.SUSPEND),
        Endpoint.post("/leases/{token}/children", Set.of(), StepEndpoints::createChildren)
            .that(KEEPS_WORK),
        Endpoint.get(
                "/leases/{token}/children",
                Set.of("name", "use", "cursor", "limit"),
                StepEndpoints::children)
            .needing(Permission.NONE),
        Endpoint.get(
            "/jobs/{id}/executions/{occurrence}/steps",
            Set.of(QueryParameters.CONSISTENCY),
            StepEndpoints::steps),
        Endpoint.post(
                "/jobs/{id}/executions/{occurrence}/events",
                Set.of(),
                EventEndpoints::sendToExecution)
            .needing(Permission.TRIGGER)
            .that(KEEPS_WORK),
        Endpoint.post("/jobs/{id}/events", Set.of(), EventEndpoints::sendToJob)
            .needing(Permission.TRIGGER)
            .that(KEEPS_WORK),
        Endpoint.post("/notifications/test", Set.of(), NotificationEndpoints::test).that(DRY_RUN),
        Endpoint.get(
                "/slots",
                Set.of("from", "to", QueryParameters.CONSISTENCY),
                JobReadEndpoints::slots)
            .needing(Permission.OVERVIEW),
        Endpoint.get("/activity", Set.of(), OverviewEndpoints::activity)
            .needing(Permission.OVERVIEW),
        Endpoint.get(
                "/timeline",
                Set.of("from", "to", "parts", QueryParameters.CONSISTENCY),
                OverviewEndpoints::timeline)
            .needing(Permission.OVERVIEW),
        Endpoint.get("/deliveries", consistency, DeliveryEndpoints::state)
            .needing(Permission.NAMESPACES),
        Endpoint.post("/deliveries/pause", Set.of(), DeliveryEndpoints::pause)
            .needing(Permission.CLUSTER),
        Endpoint.post("/deliveries/resume", Set.of(), DeliveryEndpoints::resume)
            .that(RELEASES_WORK)
            .needing(Permission.CLUSTER),
        Endpoint.put("/secrets/{name}", SecretEndpoints::put),
        Endpoint.get("/secrets/{name}", consistency, SecretEndpoints::get),
        Endpoint.delete("/secrets/{name}", SecretEndpoints::delete),
        Endpoint.get("/secrets", paged, SecretEndpoints::list),
        Endpoint.get("/audit", AuditEndpoints.QUERY, AuditEndpoints::list)
            .needing(Permission.ADMIN),
        Endpoint.free("/signing-keys", Set.of("tokens"), signingKeys::list),
        Endpoint.free("/.well-known/openid-configuration", signingKeys::configuration),
        Endpoint.get("/namespaces", paged, NamespaceEndpoints::list).needing(Permission.NAMESPACES),
        Endpoint.get("/namespaces/{name}", consistency, NamespaceEndpoints::get)
            .needing(Permission.NAMESPACES),
        Endpoint.put("/namespaces/{name}", NamespaceEndpoints::put).needing(Permission.CLUSTER),
        Endpoint.delete("/namespaces/{name}", Set.of("force"), NamespaceEndpoints::delete)
            .needing(Permission.CLUSTER),
        Endpoint.post("/keys", Set.of(), KeyEndpoints::create).needing(Permission.KEYS),
        Endpoint.get("/keys", paged, KeyEndpoints::list).needing(Permission.KEYS),
        Endpoint.get("/keys/{id}", consistency, KeyEndpoints::get).needing(Permission.KEYS),
        Endpoint.delete("/keys/{id}", KeyEndpoints::delete).needing(Permission.KEYS),
        Endpoint.post("/keys/{id}/rotate", Set.of(), KeyEndpoints::rotate).needing(Permission.KEYS),
        Endpoint.free("/session", sessions::show),
        Endpoint.post("/session", Set.of(), sessions::open)
            .needing(Permission.NONE)
            .that(KEEPS_WORK),
        Endpoint.post("/session/sign-in", Set.of(), sessions::begin)
            .needing(Permission.NONE)
            .that(KEEPS_WORK),
        Endpoint.delete("/session", sessions::close).needing(Permission.NONE).that(KEEPS_WORK),
        Endpoint.free("/", DashboardEndpoints::home),
        // Identity providers redirect browsers here, with parameters that the page reads.
        Endpoint.free("/ui", Set.of(QueryParameters.ANY), DashboardEndpoints::index),
        Endpoint.free("/ui/{file}", DashboardEndpoints::file),
        Endpoint.free("/ui/{folder}/{file}", DashboardEndpoints::file),
        Endpoint.free("/health", probes::health),
        Endpoint.free("/health/live", probes::live),
        Endpoint.free("/health/ready", probes::ready),
        Endpoint.free("/health/started", probes::started),
        Endpoint.free("/metrics", metrics::respond).needing(Permission.METRICS),
        Endpoint.get("/debug/cluster", Set.of(), probes::cluster).needing(Permission.OVERVIEW),
        Endpoint.free("/cluster/self", ClusterEndpoints::self),
        Endpoint.cluster("POST", "/join", ClusterEndpoints::join)
            .needing(Permission.NODE)
            .that(KEEPS_WORK),
        Endpoint.cluster("DELETE", "/cluster/nodes/{id}", ClusterEndpoints::remove)
            .that(KEEPS_WORK),
        Endpoint.cluster("POST", "/cluster/leader", ClusterEndpoints::lead).that(KEEPS_WORK),
        Endpoint.cluster("POST", "/cluster/check", ClusterEndpoints::check).that(KEEPS_WORK),
        Endpoint.cluster(
                "POST",
                "/cluster/link/{topic}",
                exchange -> ClusterEndpoints.link(exchange, workers))
            .needing(Permission.NODE)
            .that(KEEPS_WORK),
        Endpoint.cluster("GET", "/cluster/snapshot", ClusterEndpoints::snapshot)
            .needing(Permission.NODE),
        Endpoint.cluster("GET", "/backup", consistency, BackupEndpoints::backup),
        Endpoint.cluster(
            "GET", "/backup/log", Set.of("after", "restorable"), new BackupLogEndpoint()),
        Endpoint.cluster("GET", "/admin/tz-impact", paged, ZoneEndpoints::look),
        Endpoint.cluster(
            "POST", "/admin/tz-impact/apply", Set.of("cursor", "limit"), ZoneEndpoints::apply),
        Endpoint.free("/openapi.yaml", OpenApiEndpoint::respond));
  }
}
