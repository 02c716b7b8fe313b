# Alerts on disk space and data integrity. Runbooks: docs/alerts.md.
groups:
  - name: scheduled-db-storage
    rules:
      - alert: ScheduledDbStorageFull
        expr: |
          scheduled_db_storage_full == 1 unless scheduled_db_healthy == 0
          unless time() - timestamp(scheduled_db_raft_is_leader) > 90
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} is rejecting new jobs because a disk is full"
          description: >-
            Node {{ or $labels.pod $labels.node $labels.instance }} has reached its storage limit. Deliveries,
            cancellations and deletions still work.
          runbook: docs/alerts.md#scheduleddbstoragefull

      # A hold can end and begin again many times, so this covers the gaps.
      - alert: ScheduledDbStorageHold
        expr: max by (namespace, job, environment) (max_over_time(scheduled_db_storage_hold[1m])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} is holding executions because a disk is nearly full"
          description: Only resumed executions and children start. The others continue when space is freed.
          runbook: docs/alerts.md#scheduleddbstoragehold

      - alert: ScheduledDbNodeOutOfSpace
        expr: |
          scheduled_db_storage_full == 1 and scheduled_db_healthy == 0
          unless time() - timestamp(scheduled_db_raft_is_leader) > 90
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Node {{ or $labels.pod $labels.node $labels.instance }} is out of service because its disk is full
          description: The other nodes continue without it, but may not survive another failure.
          runbook: docs/alerts.md#scheduleddbnodeoutofspace

      - alert: ScheduledDbDiskNearLimit
        expr: |
          scheduled_db_disk_used_ratio > 0.9 * scheduled_db_disk_limit_ratio
          and scheduled_db_disk_limit_ratio > 0
          unless scheduled_db_disk_limit_usage_ratio <= 0.9
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of node {{ or $labels.pod $labels.node $labels.instance }} is nearly full
          description: Disk usage is {{ $value | humanizePercentage }}, which is close to QUEUE_STORAGE_LIMIT.
          runbook: docs/alerts.md#scheduleddbdisknearlimit

      - alert: ScheduledDbDiskFillsUp
        expr: |
          predict_linear(scheduled_db_disk_used_ratio[6h], 24 * 3600) > scheduled_db_disk_limit_ratio
          and scheduled_db_disk_used_ratio > 0.5 * scheduled_db_disk_limit_ratio
          and scheduled_db_disk_limit_ratio > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The disk of node {{ or $labels.pod $labels.node $labels.instance }} will reach its limit within a day
          description: >-
            At the rate of the last six hours, disk usage will be {{ $value | humanizePercentage }} in 24 hours.
          runbook: docs/alerts.md#scheduleddbdiskfillsup

      - alert: ScheduledDbDiskFullSoon
        expr: |
          (0.95 - scheduled_db_disk_used_ratio) / (deriv(scheduled_db_disk_used_ratio[1h]) > 0) < 6 * 3600
          and scheduled_db_disk_used_ratio > 0.5
          unless (
            scheduled_db_disk_limit_usage_ratio <= 0.9
            and predict_linear(scheduled_db_disk_used_ratio[1h], 6 * 3600) < scheduled_db_disk_limit_ratio
          )
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The disk of node {{ or $labels.pod $labels.node $labels.instance }} will be full within six hours
          description: >-
            At the rate of the last hour, it will be full in {{ $value | humanizeDuration }}. Executions are held before
            then.
          runbook: docs/alerts.md#scheduleddbdiskfullsoon

      - alert: ScheduledDbCapacityRefusals
        expr: sum by (namespace, job, environment) (increase(scheduled_db_refusals_total{reason="capacity"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} rejected jobs because it reached a limit"
          description: Requests were rejected with 507 in the last 15 minutes.
          runbook: docs/alerts.md#scheduleddbcapacityrefusals

      - alert: ScheduledDbDataQuarantined
        expr: scheduled_db_quarantine_bytes > 0 unless time() - timestamp(scheduled_db_raft_is_leader) > 90
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Node {{ or $labels.pod $labels.node $labels.instance }} has quarantined damaged data
          description: Its data failed a check. Check its disk, and move its DATA_DIR/quarantine to another volume.
          runbook: docs/alerts.md#scheduleddbdataquarantined

      - alert: ScheduledDbReplicasDiffer
        expr: scheduled_db_replicas_differ == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: The replicas of {{ $labels.job }} differ
          description: A content check found different data, and no replica was rebuilt automatically.
          runbook: docs/alerts.md#scheduleddbreplicasdiffer

      # The ranges keep the alert working after the backup pod has disappeared. An interval below an hour is that of
      # continuous backups.
      - alert: ScheduledDbBackupOverdue
        expr: |-
          time() - max by (namespace, statefulset) (
            max_over_time(scheduled_db_backup_last_success_timestamp_seconds[7d]))
          > (
            5 * (max by (namespace, statefulset) (scheduled_db_backup_interval_seconds) < 3600)
            or 3600 + max by (namespace, statefulset) (scheduled_db_backup_interval_seconds)
            or 5 * (min by (namespace, statefulset) (last_over_time(scheduled_db_backup_interval_seconds[7d])) < 3600)
            or 3600 + max by (namespace, statefulset) (last_over_time(scheduled_db_backup_interval_seconds[7d]))
          )
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: The backup of {{ $labels.statefulset }} is overdue
          description: No backup reached the destination in the last interval. Check the log of the backup pod.
          runbook: docs/alerts.md#scheduleddbbackupoverdue

      # Each node knows only the backups that it served, and the subquery remembers those of nodes that are gone. Once a
      # backup pod has reported, the alert above takes over, because only that pod knows whether a backup was stored.
      - alert: ScheduledDbBackupMissing
        expr: |-
          min by (namespace, job, environment) (scheduled_db_backup_age_seconds)
          > max by (namespace, job, environment) (scheduled_db_backup_max_age_seconds > 0)
          unless time() - max by (namespace, job, environment) (
            max_over_time((time() - scheduled_db_backup_age_seconds)[7d:5m]))
          <= max by (namespace, job, environment) (scheduled_db_backup_max_age_seconds)
          unless on (namespace, job, environment) (
            label_replace(
              label_replace(scheduled_db_backup_max_age_seconds, "statefulset", "$1", "job", "(.+)"),
              "statefulset", "$1", "pod", "(.+)-[0-9]+")
            and on (namespace, statefulset) last_over_time(scheduled_db_backup_interval_seconds[7d])
          )
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has no recent backup"
          description: No node has served a backup within BACKUP_MAX_AGE. Check that the backup pod or service is running.
          runbook: docs/alerts.md#scheduleddbbackupmissing
