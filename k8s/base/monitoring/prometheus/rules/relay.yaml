# Alerts on the outbox relay. The relays of each table are one job. Without a relay, none fires.
# Runbooks: docs/alerts.md.
groups:
  - name: scheduled-db-relay
    rules:
      # The second part finds relays that have disappeared within the last week, and the third those that never started.
      - alert: ScheduledDbRelayDown
        expr: |-
          max by (namespace, job) (scheduled_db_relay_working) == 0
          or (
            max by (namespace, job) (last_over_time(scheduled_db_relay_working[7d]))
            or max by (namespace, job) (up{app="scheduled-db-relay"})
          ) unless on (namespace, job) scheduled_db_relay_working
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No relay of {{ $labels.job }} is sending the outbox
          description: Committed jobs wait in the table. Start the relay, or read its log.
          runbook: docs/alerts.md#scheduleddbrelaydown

      - alert: ScheduledDbOutboxRowsOld
        expr: |-
          max by (namespace, job) (scheduled_db_relay_oldest_pending_seconds) > 300
          and max by (namespace, job) (scheduled_db_relay_working) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Jobs have waited in the outbox of {{ $labels.job }} for over five minutes
          description: The relay is catching up, or another session has locked the rows.
          runbook: docs/alerts.md#scheduleddboutboxrowsold

      - alert: ScheduledDbOutboxRowsRejected
        expr: max by (namespace, job) (scheduled_db_relay_rejected_rows) > 0
        labels:
          severity: warning
        annotations:
          summary: The cluster has rejected committed jobs of {{ $labels.job }}
          description: Run scheduled-db relay rejected, and retry or discard each row.
          runbook: docs/alerts.md#scheduleddboutboxrowsrejected
