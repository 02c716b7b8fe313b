package io.scheduleddb.web.observe;

import io.helidon.metrics.api.Timer;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.telemetry.Telemetry;
import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

/// The store's metrics.
final class StoreMeters implements Telemetry.Store {
  /// Bucket boundaries for disk operations in milliseconds, from a cached write to a failing disk.
  static final double[] DISK = {
    0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000
  };

  private final MeterFactory meterFactory;
  private final Timer commits;
  private final Timer checkpoints;
  private volatile boolean startedAfterCrash;
  private volatile LongSupplier quarantineBytes = () -> 0;
  private volatile LongSupplier zoneImpactJobs = () -> 0;
  private volatile LongSupplier backupAgeSeconds = () -> System.currentTimeMillis() / 1_000;
  private volatile Duration backupMaxAge = Duration.ZERO;

  StoreMeters(MeterFactory meterFactory) {
    this.meterFactory = meterFactory;
    commits =
        meterFactory.timer(
            "scheduled_db_storage_commit_duration_seconds", "Time to commit a transaction", DISK);
    checkpoints =
        meterFactory.timer(
            "scheduled_db_storage_checkpoint_duration_seconds",
            "Time to sync the store's write-ahead log and checkpoint it into the database",
            DISK);
    meterFactory.gauge(
        "scheduled_db_quarantine_bytes",
        "Size of the damaged data that this node has moved aside",
        () -> quarantineBytes.getAsLong());
    meterFactory.gauge(
        "scheduled_db_time_zone_data_info",
        "Always 1; the label holds the version of the time zone data",
        "version",
        ZoneData.VERSION,
        () -> 1);
    meterFactory.gauge(
        "scheduled_db_time_zone_affected_jobs",
        "Jobs that need rescheduling after a time zone data update",
        () -> zoneImpactJobs.getAsLong());
    meterFactory.gauge(
        "scheduled_db_backup_age_seconds",
        "Time since this node last served a backup or an up-to-date archiver",
        () -> backupAgeSeconds.getAsLong());
    meterFactory.gauge(
        "scheduled_db_backup_max_age_seconds",
        "BACKUP_MAX_AGE, or 0 if no backup is expected",
        () -> backupMaxAge.toSeconds());
    meterFactory.gauge(
        "scheduled_db_started_after_crash",
        "1 if the node's previous process ended without a shutdown",
        () -> startedAfterCrash ? 1 : 0);
  }

  @Override
  public void committed(Duration took) {
    commits.record(took);
  }

  @Override
  public void checkpointed(Duration took) {
    checkpoints.record(took);
  }

  @Override
  public void started(boolean afterCrash) {
    startedAfterCrash = afterCrash;
  }

  @Override
  public void belongsTo(UUID cluster, long foundedSeconds) {
    meterFactory.gauge(
        "scheduled_db_cluster_founded_timestamp_seconds",
        "When this node founded its cluster with an empty store, or 0 if it didn't",
        "cluster_id",
        cluster.toString(),
        () -> foundedSeconds);
  }

  @Override
  public void watchQuarantine(LongSupplier bytes) {
    quarantineBytes = bytes;
  }

  @Override
  public void watchZoneImpact(LongSupplier jobs) {
    zoneImpactJobs = jobs;
  }

  @Override
  public void watchBackups(LongSupplier ageSeconds, Duration maxAge) {
    backupAgeSeconds = ageSeconds;
    backupMaxAge = maxAge;
  }
}
