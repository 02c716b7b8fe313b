package io.scheduleddb.web.observe;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.lease.RecentWorkers;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// The node's gauges, which [#read] samples once per scrape. They are 0 until the node is serving.
public final class Gauges {
  private final NodeLifecycle lifecycle;
  private final MeterFactory meterFactory;
  private final FollowerGauges followers;
  private final QueueGauges queues;
  private final WorkerGauges workers;
  private final NamespaceGauges namespaces;
  private final CalendarGauge calendars;
  private volatile @Nullable NodeReading latest;

  public Gauges(
      MeterFactory meterFactory,
      NodeLifecycle lifecycle,
      NodeChecks checks,
      RecentWorkers workers,
      String version) {
    this.meterFactory = meterFactory;
    this.lifecycle = lifecycle;
    this.followers = new FollowerGauges(meterFactory);
    this.queues = new QueueGauges(meterFactory);
    this.workers = new WorkerGauges(meterFactory, workers);
    this.namespaces = new NamespaceGauges(meterFactory);
    this.calendars = new CalendarGauge(meterFactory);
    meterFactory.gauge(
        "scheduled_db_build_info",
        "Always 1; the label holds the version",
        "version",
        version,
        () -> 1);
    meterFactory.gauge(
        "scheduled_db_ready",
        "1 if the node is ready for requests",
        () -> checks.isReady() ? 1 : 0);
    meterFactory.gauge(
        "scheduled_db_healthy", "1 if the node is healthy", () -> checks.isHealthy() ? 1 : 0);
    work();
    log();
    disk();
  }

  /// Samples the node's state without waiting for any writer. Call it before each scrape.
  public void read() {
    NodeServices parts = lifecycle.parts();
    if (parts != null) {
      NodeReading reading = NodeReading.of(parts);
      latest = reading;
      followers.show(reading.view());
      queues.show(reading);
      queues.showRetries(reading, parts.services().executions());
      workers.show(reading, parts.services().leases());
      namespaces.show(parts.services().namespaces());
      calendars.show(parts.services().calendars(), parts.clock().instant());
    }
  }

  private void work() {
    for (JobStatus status : JobStatus.values()) {
      meterFactory.gauge(
          "scheduled_db_jobs",
          "Jobs, by status",
          "status",
          status.text(),
          () -> value(node -> node.jobs(status)));
    }
    for (JobHealth.Reason reason : JobHealth.Reason.values()) {
      meterFactory.gauge(
          "scheduled_db_jobs_unhealthy",
          "Unhealthy jobs that no user has paused, by reason",
          "reason",
          reason.text(),
          () -> value(node -> node.unhealthyJobs().getOrDefault(reason, 0L)));
    }
    entries("current", Backlog::current);
    entries("next", Backlog::next);
    entries("overdue", Backlog::overdue);
    entries("held", Backlog::held);
    add(
        "scheduled_db_deliveries_paused",
        "1 if all deliveries are paused",
        n -> n.deliveries() instanceof DeliveryState.Paused ? 1 : 0);
    add(
        "scheduled_db_storage_hold",
        "1 if executions are held because a disk is nearly full",
        n -> n.isStorageHeld() ? 1 : 0);
    add("scheduled_db_calls_in_flight", "Calls in flight", n -> n.vitals().inFlight());
    add(
        "scheduled_db_calls_in_flight_limit",
        "Maximum number of calls in flight",
        n -> n.vitals().inFlightLimit());
    add(
        "scheduled_db_calls_for_leader",
        "Calls that this node makes for the leader",
        n -> n.vitals().forLeader());
    add(
        "scheduled_db_buffered_entries",
        "Due executions held in memory",
        n -> n.vitals().buffered());
    add(
        "scheduled_db_oldest_due_age_seconds",
        "How long the oldest waiting execution in memory has been due",
        NodeReading::oldestDueAge);
    add(
        "scheduled_db_dispatcher_stall_seconds",
        "How long the dispatcher has been busy with its current step",
        n -> NodeReading.seconds(n.vitals().stepDuration(n.at())));
    add(
        "scheduled_db_schedule_searches",
        "Expensive schedule searches that are queued or running in the background",
        n -> n.vitals().searches());
    add(
        "scheduled_db_granted_slots",
        "Granted time slots that are still open",
        n -> n.vitals().slots().size());
    add(
        "scheduled_db_queues_left_out",
        "1 if the queue metrics omit some queues",
        n -> n.queues().more() ? 1 : 0);
  }

  private void entries(String slot, ToDoubleFunction<Backlog> number) {
    meterFactory.gauge(
        "scheduled_db_slot_entries",
        "Pending executions in the current time slot, the next one and earlier ones",
        "slot",
        slot,
        () -> value(node -> number.applyAsDouble(node.backlog())));
  }

  private void log() {
    addFromView("scheduled_db_raft_term", "Current Raft term", ClusterView::term);
    addFromView("scheduled_db_raft_commit_index", "Committed log index", ClusterView::commitIndex);
    addFromView("scheduled_db_raft_applied_index", "Applied log index", ClusterView::appliedIndex);
    add(
        "scheduled_db_raft_apply_lag_entries",
        "Committed log entries that this node hasn't applied",
        NodeReading::applyLag);
    addFromView("scheduled_db_raft_is_leader", "1 on the leader", view -> view.leads() ? 1 : 0);
    addFromView(
        "scheduled_db_raft_has_leader",
        "1 if this node knows the leader",
        view -> view.leader() == null ? 0 : 1);
    addFromView(
        "scheduled_db_raft_is_listener",
        "1 if this node is a member that doesn't vote",
        view -> view.role() == ClusterView.Role.LISTENER ? 1 : 0);
    addFromView("scheduled_db_members", "Members of the cluster", view -> view.members().size());
    addFromView("scheduled_db_voters", "Voting members", ClusterView::voters);
    addFromView(
        "scheduled_db_follower_lag_entries",
        "Log entries by which the slowest member lags; 0 on followers",
        ClusterView::lag);
  }

  private void disk() {
    add("scheduled_db_storage_bytes", "Size of the store", n -> n.storage().bytes());
    add(
        "scheduled_db_storage_wal_bytes",
        "Size of the store's write-ahead log",
        n -> n.storage().walBytes());
    add("scheduled_db_disk_used_ratio", "Fraction of the disk in use", n -> n.storage().diskUsed());
    add(
        "scheduled_db_disk_limit_ratio",
        "Fraction of the disk in use at which new jobs are rejected",
        n -> n.storage().diskLimit());
    add(
        "scheduled_db_disk_limit_usage_ratio",
        "Fraction of the storage limit in use; new jobs are rejected at 1",
        n -> n.storage().limitUsage());
    add(
        "scheduled_db_storage_full",
        "1 if new jobs are rejected because this node's disk is full",
        n -> n.storage().full() ? 1 : 0);
  }

  private void addFromView(String name, String description, ToDoubleFunction<ClusterView> of) {
    add(name, description, node -> of.applyAsDouble(node.view()));
  }

  private void add(String name, String description, ToDoubleFunction<NodeReading> of) {
    meterFactory.gauge(name, description, () -> value(of));
  }

  private double value(ToDoubleFunction<NodeReading> of) {
    NodeReading reading = latest;
    return reading == null ? 0 : of.applyAsDouble(reading);
  }
}
