package io.scheduleddb.web.observe;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.service.JobService.Backlog;
import io.scheduleddb.api.service.NodeServices;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// What is read off the node when metrics are asked for: once each time, by [#read]. All are 0
/// before it serves.
public final class Gauges {
  private final NodeLifecycle standing;
  private final MeterFactory maker;
  private final FollowerGauges silences;
  private final QueueGauges queues;
  private final NamespaceGauges namespaces;
  private volatile @Nullable NodeReading latest;

  public Gauges(MeterFactory maker, NodeLifecycle standing, NodeChecks checks, String version) {
    this.maker = maker;
    this.standing = standing;
    this.silences = new FollowerGauges(maker);
    this.queues = new QueueGauges(maker);
    this.namespaces = new NamespaceGauges(maker);
    maker.gauge("scheduled_db_build_info", "1; tells the version", "version", version, () -> 1);
    maker.gauge("scheduled_db_ready", "1: ready for requests", () -> checks.isReady() ? 1 : 0);
    maker.gauge("scheduled_db_healthy", "1: does its work", () -> checks.isHealthy() ? 1 : 0);
    work();
    log();
    disk();
  }

  /// Looks at the node; to be called before the gauges are shown. Waits for no writer.
  public void read() {
    NodeServices parts = standing.parts();
    if (parts != null) {
      NodeReading reading = NodeReading.of(parts);
      latest = reading;
      silences.show(reading.view());
      queues.show(reading);
      namespaces.show(parts.services().namespaces());
    }
  }

  private void work() {
    for (JobStatus status : JobStatus.values()) {
      maker.gauge(
          "scheduled_db_jobs",
          "Jobs, by status",
          "status",
          status.text(),
          () -> value(node -> node.jobs(status)));
    }
    entries("current", Backlog::current);
    entries("next", Backlog::next);
    entries("overdue", Backlog::overdue);
    entries("held", Backlog::held);
    add(
        "scheduled_db_deliveries_paused",
        "1: all deliveries are paused",
        n -> n.deliveries() instanceof DeliveryState.Paused ? 1 : 0);
    add("scheduled_db_calls_in_flight", "Calls under way", n -> n.vitals().inFlight());
    add(
        "scheduled_db_calls_in_flight_limit",
        "Most calls under way at once",
        n -> n.vitals().inFlightLimit());
    add(
        "scheduled_db_calls_for_leader",
        "Calls that this node makes for the leader",
        n -> n.vitals().forLeader());
    add("scheduled_db_buffered_entries", "Due entries held in memory", n -> n.vitals().buffered());
    add(
        "scheduled_db_oldest_due_age_seconds",
        "For how long the first entry in memory that waits to be started has been due",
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
        "Granted slots that aren't over",
        n -> n.vitals().slots().size());
    add(
        "scheduled_db_queues_left_out",
        "1: there are more queues than are shown",
        n -> n.queues().more() ? 1 : 0);
  }

  private void entries(String slot, ToDoubleFunction<Backlog> number) {
    maker.gauge(
        "scheduled_db_slot_entries",
        "Pending entries of the slot of now, of the next one, and of all before",
        "slot",
        slot,
        () -> value(node -> number.applyAsDouble(node.backlog())));
  }

  private void log() {
    see("scheduled_db_raft_term", "Current Raft term", ClusterView::term);
    see("scheduled_db_raft_commit_index", "Committed log index", ClusterView::commitIndex);
    see("scheduled_db_raft_applied_index", "Applied log index", ClusterView::appliedIndex);
    add(
        "scheduled_db_raft_apply_lag_entries",
        "Log entries that are committed and not applied here",
        NodeReading::applyLag);
    see("scheduled_db_raft_is_leader", "1 on the leader", view -> view.leads() ? 1 : 0);
    see(
        "scheduled_db_raft_has_leader",
        "1: this node knows who leads",
        view -> view.leader() == null ? 0 : 1);
    see("scheduled_db_members", "Members of the cluster", view -> view.members().size());
    see("scheduled_db_voters", "Members that vote", ClusterView::voters);
    see(
        "scheduled_db_follower_lag_entries",
        "Log entries that the slowest member lacks; 0 unless this node leads",
        ClusterView::lag);
  }

  private void disk() {
    add("scheduled_db_storage_bytes", "Size of the store", n -> n.storage().bytes());
    add(
        "scheduled_db_storage_wal_bytes",
        "Size of the store's write-ahead log",
        n -> n.storage().walBytes());
    add("scheduled_db_disk_used_ratio", "Disk in use, 0 to 1", n -> n.storage().diskUsed());
    add(
        "scheduled_db_disk_limit_ratio",
        "Disk in use from which on no more jobs are taken, 0 to 1",
        n -> n.storage().diskLimit());
    add(
        "scheduled_db_storage_full",
        "1: no more jobs are taken, because this disk is full",
        n -> n.storage().full() ? 1 : 0);
  }

  private void see(String name, String description, ToDoubleFunction<ClusterView> of) {
    add(name, description, node -> of.applyAsDouble(node.view()));
  }

  private void add(String name, String description, ToDoubleFunction<NodeReading> of) {
    maker.gauge(name, description, () -> value(of));
  }

  private double value(ToDoubleFunction<NodeReading> of) {
    NodeReading reading = latest;
    return reading == null ? 0 : of.applyAsDouble(reading);
  }
}
