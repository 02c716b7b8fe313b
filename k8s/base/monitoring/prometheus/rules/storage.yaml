# Whether there is room. Each alert: docs/alerts.md.
groups:
  - name: scheduled-db-storage
    rules:
      - alert: ScheduledDbStorageFull
        expr: scheduled_db_storage_full == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} takes no more jobs: a disk is full"
          description: Node {{ $labels.node }} refuses new jobs for want of room. Deliveries, cancels and deletes go on.
          runbook: docs/alerts.md#scheduleddbstoragefull

      - alert: ScheduledDbDiskNearLimit
        expr: |
          scheduled_db_disk_used_ratio > 0.9 * scheduled_db_disk_limit_ratio
          and scheduled_db_disk_limit_ratio > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of node {{ $labels.node }} is nearly full
          description: >-
            {{ $value | humanizePercentage }} of it are in use, nearly as much as QUEUE_STORAGE_LIMIT allows.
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
          summary: The disk of node {{ $labels.node }} will be full within a day
          description: >-
            At the pace of the last six hours {{ $value | humanizePercentage }} of it will be in use tomorrow.
          runbook: docs/alerts.md#scheduleddbdiskfillsup

      - alert: ScheduledDbDiskFullSoon
        expr: |
          (0.95 - scheduled_db_disk_used_ratio) / (deriv(scheduled_db_disk_used_ratio[1h]) > 0) < 6 * 3600
          and scheduled_db_disk_used_ratio > 0.5
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: The disk of node {{ $labels.node }} will be full within six hours
          description: >-
            At the rate of the last hour it is full in {{ $value | humanizeDuration }}, and the node then stops.
          runbook: docs/alerts.md#scheduleddbdiskfullsoon

      - alert: ScheduledDbCapacityRefusals
        expr: sum by (namespace, job) (increase(scheduled_db_refusals_total{reason="capacity"}[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} refused jobs: a limit is reached"
          description: Requests were answered with 507 within the last quarter of an hour.
          runbook: docs/alerts.md#scheduleddbcapacityrefusals

      - alert: ScheduledDbDataQuarantined
        expr: scheduled_db_quarantine_bytes > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.node }} has quarantined damaged data
          description: Its data failed a check and was replaced. Check its disk, then delete DATA_DIR/quarantine.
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
