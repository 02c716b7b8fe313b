# Whether calls are made, on time, and succeed. Each alert: docs/alerts.md.
groups:
  # The part of the occurrences that didn't come to a good end. Each node counts all of them, as it applies the log:
  # what most nodes say is taken, so that one that catches up doesn't matter.
  - name: scheduled-db-failures
    rules:
      - record: namespace_job:scheduled_db_failures:ratio_rate5m
        expr: |
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[5m])))
          / sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[5m])))

      - record: namespace_job:scheduled_db_failures:ratio_rate30m
        expr: |
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[30m])))
          / sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[30m])))

      - record: namespace_job:scheduled_db_failures:ratio_rate1h
        expr: |
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[1h])))
          / sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[1h])))

      - record: namespace_job:scheduled_db_failures:ratio_rate6h
        expr: |
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[6h])))
          / sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[6h])))

  - name: scheduled-db-deliveries
    rules:
      # Burn rates of an objective: 99 of 100 occurrences succeed. At 14.4 times the allowed failures an hour uses up
      # what half a day may fail, at 6 times six hours a day and a half. The short window ends the alert soon after the
      # failures end.
      - alert: ScheduledDbFailuresFast
        expr: |
          namespace_job:scheduled_db_failures:ratio_rate1h > 14.4 * 0.01
          and namespace_job:scheduled_db_failures:ratio_rate5m > 14.4 * 0.01
          and on (namespace, job)
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            increase(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[1h]))) > 10
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Many occurrences of {{ $labels.job }} fail
          description: "{{ $value | humanizePercentage }} of those of the last hour failed for good, and they still do."
          runbook: docs/alerts.md#scheduleddbfailuresfast

      - alert: ScheduledDbFailures
        expr: |
          namespace_job:scheduled_db_failures:ratio_rate6h > 6 * 0.01
          and namespace_job:scheduled_db_failures:ratio_rate30m > 6 * 0.01
          and on (namespace, job)
          sum by (namespace, job) (quantile by (namespace, job, outcome) (0.5,
            increase(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[6h]))) > 10
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Occurrences of {{ $labels.job }} fail
          description: >-
            {{ $value | humanizePercentage }} of those of the last six hours failed for good, and they still do.
          runbook: docs/alerts.md#scheduleddbfailures

      - alert: ScheduledDbAttemptsFailing
        expr: |
          sum by (namespace, job, error_type) (rate(scheduled_db_attempts_total{error_type!~"none|cancelled"}[10m]))
          / on (namespace, job) group_left ()
          sum by (namespace, job) (rate(scheduled_db_attempts_total[10m]))
          > 0.25
          and on (namespace, job, error_type)
          sum by (namespace, job, error_type) (
            increase(scheduled_db_attempts_total{error_type!~"none|cancelled"}[10m])) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Calls of {{ $labels.job }} fail with {{ $labels.error_type }}
          description: "{{ $value | humanizePercentage }} of all calls do. Those that are retried may still succeed."
          runbook: docs/alerts.md#scheduleddbattemptsfailing

      - alert: ScheduledDbLate
        expr: |
          histogram_quantile(0.99, sum by (namespace, job, le) (rate(scheduled_db_lateness_seconds_bucket[5m]))) > 5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} calls late"
          description: One call in a hundred starts {{ $value | humanizeDuration }} or more after its instant.
          runbook: docs/alerts.md#scheduleddblate

      - alert: ScheduledDbDeliveriesStuck
        expr: max by (namespace, job) (scheduled_db_oldest_due_age_seconds) > 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Due calls of {{ $labels.job }} aren't started
          description: The oldest of them has waited {{ $value | humanizeDuration }}.
          runbook: docs/alerts.md#scheduleddbdeliveriesstuck

      - alert: ScheduledDbDispatcherStalled
        expr: scheduled_db_dispatcher_stall_seconds > 10
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The dispatcher of {{ $labels.node }} is stalled
          description: It has been busy with one step for {{ $value | humanizeDuration }} and starts no calls.
          runbook: docs/alerts.md#scheduleddbdispatcherstalled

      - alert: ScheduledDbDeliveriesPaused
        expr: max by (namespace, job) (scheduled_db_deliveries_paused) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: All deliveries of {{ $labels.job }} are paused
          description: No call has been made for at least 30 minutes, because an operator paused deliveries.
          runbook: docs/alerts.md#scheduleddbdeliveriespaused

      # A call under way stays in its slot until it ends, however long it takes: those don't count.
      - alert: ScheduledDbBacklogGrows
        expr: |
          max by (namespace, job) (scheduled_db_slot_entries{slot="overdue"})
          - sum by (namespace, job) (scheduled_db_calls_in_flight)
          > 100
          and on (namespace, job)
          max by (namespace, job) (deriv(scheduled_db_slot_entries{slot="overdue"}[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More and more of {{ $labels.job }} is overdue
          description: "{{ $value }} entries of past slots wait, and they become more."
          runbook: docs/alerts.md#scheduleddbbackloggrows

      # Who waits for long in a queue that empties itself, or is paused, or was lately, is no trouble.
      - alert: ScheduledDbQueueWaits
        expr: |
          max by (namespace, job, queue) (scheduled_db_queue_oldest_wait_seconds) > 1800
          and
          max by (namespace, job, queue) (scheduled_db_queue_waiting)
          > 0.9 * max by (namespace, job, queue) (scheduled_db_queue_waiting offset 30m)
          unless
          max by (namespace, job, queue) (max_over_time(scheduled_db_queue_paused[30m])) > 0
          unless on (namespace, job)
          max by (namespace, job) (max_over_time(scheduled_db_deliveries_paused[30m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Queue {{ $labels.queue }} of {{ $labels.job }} can't keep up
          description: Somebody has been waiting in it for {{ $value | humanizeDuration }}, and they don't become fewer.
          runbook: docs/alerts.md#scheduleddbqueuewaits

      - alert: ScheduledDbMissed
        expr: |
          quantile by (namespace, job) (0.5, increase(scheduled_db_occurrences_total{outcome="missed"}[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: Occurrences of {{ $labels.job }} were missed
          description: >-
            About {{ $value | humanize }} within the last hour were dropped, as their jobs' misfire policies say,
            after an outage.
          runbook: docs/alerts.md#scheduleddbmissed

      - alert: ScheduledDbInFlightLimit
        expr: scheduled_db_calls_in_flight > 0.9 * scheduled_db_calls_in_flight_limit
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.node }} makes as many calls at once as it may
          description: "{{ $value }} calls are under way, near MAX_IN_FLIGHT: others wait."
          runbook: docs/alerts.md#scheduleddbinflightlimit
