# Scrape the relays of each table as one job.
groups:
  - name: scheduled-db-relay
    rules:
      # The second line finds a job whose relays have disappeared within the last week. The third needs no history.
      - alert: ScheduledDbRelayDown
        expr: |
          max by (namespace, job) (scheduled_db_relay_working) == 0
          or max by (namespace, job) (last_over_time(scheduled_db_relay_working[7d])) unless on (namespace, job) scheduled_db_relay_working
          or absent_over_time(scheduled_db_relay_working[7d])
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No relay is sending the outbox
          description: Committed jobs wait in the table. Start the relay, or read its log.
          runbook: docs/sdks/relay.md#monitoring
      - alert: ScheduledDbOutboxRowsOld
        expr: |
          max by (namespace, job) (scheduled_db_relay_oldest_pending_seconds) > 300
          and max by (namespace, job) (scheduled_db_relay_working) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Jobs have waited in the outbox for over five minutes
          description: The relay is catching up, or another session has locked the rows.
          runbook: docs/sdks/relay.md#monitoring
      - alert: ScheduledDbOutboxRowsRejected
        expr: max by (namespace, job) (scheduled_db_relay_rejected_rows) > 0
        labels: {severity: warning}
        annotations:
          summary: The cluster has rejected committed jobs
          description: Run scheduled-db relay rejected, and retry or discard each row.
          runbook: docs/sdks/relay.md#rejected-rows
