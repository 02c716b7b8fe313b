package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Counter;
import io.helidon.metrics.api.Timer;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Duration;

/// The replicated log's metrics.
final class LogMeters implements Telemetry.Log {
  private final Timer applies;
  private final Counter entries;
  private final Counter commands;
  private final Timer syncs;
  private final Counter leaderChanges;
  private final Timer checks;
  private volatile boolean replicasDiffer;

  LogMeters(MeterFactory meterFactory) {
    applies =
        meterFactory.timer(
            "scheduled_db_apply_duration_seconds",
            "Time to apply a batch",
            1,
            2,
            5,
            10,
            25,
            50,
            100,
            250,
            1000,
            5000);
    entries = meterFactory.counter("scheduled_db_applied_entries", "Log entries applied");
    commands = meterFactory.counter("scheduled_db_applied_commands", "Commands applied");
    syncs =
        meterFactory.timer(
            "scheduled_db_raft_log_sync_duration_seconds",
            "Time to sync the log to disk",
            StoreMeters.DISK);
    leaderChanges =
        meterFactory.counter(
            "scheduled_db_raft_leader_changes", "Leader changes observed by this node");
    checks =
        meterFactory.timer(
            "scheduled_db_content_check_duration_seconds",
            "Time to verify and hash this replica",
            100,
            1000,
            10_000,
            60_000,
            600_000);
    meterFactory.gauge(
        "scheduled_db_replicas_differ",
        "1 if the leader's last content check found replicas that differ",
        () -> replicasDiffer ? 1 : 0);
  }

  @Override
  public void applied(int entries, int commands, Duration took) {
    this.entries.increment(entries);
    this.commands.increment(commands);
    applies.record(took);
  }

  @Override
  public void synced(Duration took) {
    syncs.record(took);
  }

  @Override
  public void leaderChanged() {
    leaderChanges.increment();
  }

  @Override
  public void verified(Duration took) {
    checks.record(took);
  }

  @Override
  public void replicasDiffer(boolean differ) {
    replicasDiffer = differ;
  }
}
