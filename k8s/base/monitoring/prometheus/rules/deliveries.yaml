# Alerts on failed, late and stuck deliveries. Runbooks: docs/alerts.md.
groups:
  # The fraction of executions that failed. Every node counts all executions as it applies the log, so the rules use
  # the median, which ignores a node that is catching up. A range outlives its pod, so "and" limits the median to the
  # pods that still exist.
  - name: scheduled-db-failures
    rules:
      - record: namespace_job:scheduled_db_failures:ratio_rate5m
        expr: |
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[5m])
            and scheduled_db_occurrences_total))
          / sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[5m])
            and scheduled_db_occurrences_total))

      - record: namespace_job:scheduled_db_failures:ratio_rate30m
        expr: |
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[30m])
            and scheduled_db_occurrences_total))
          / sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[30m])
            and scheduled_db_occurrences_total))

      - record: namespace_job:scheduled_db_failures:ratio_rate1h
        expr: |
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[1h])
            and scheduled_db_occurrences_total))
          / sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[1h])
            and scheduled_db_occurrences_total))

      - record: namespace_job:scheduled_db_failures:ratio_rate6h
        expr: |
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[6h])
            and scheduled_db_occurrences_total))
          / sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            rate(scheduled_db_occurrences_total{outcome=~"completed|failed|timeout|unknown"}[6h])
            and scheduled_db_occurrences_total))

  - name: scheduled-db-deliveries
    rules:
      # Burn rate alerts for an objective of 99% successful executions. At 14.4 times the allowed failure rate, one
      # hour uses about half a day's error budget; at 6 times, six hours use a day and a half's. The short window
      # resolves the alert soon after the failures stop.
      - alert: ScheduledDbFailuresFast
        expr: |
          namespace_job:scheduled_db_failures:ratio_rate1h > 14.4 * 0.01
          and namespace_job:scheduled_db_failures:ratio_rate5m > 14.4 * 0.01
          and on (namespace, job, environment)
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            increase(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[1h])
            and scheduled_db_occurrences_total)) > 10
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Many executions of {{ $labels.job }} are failing
          description: >-
            {{ $value | humanizePercentage }} of executions failed permanently in the last hour, and failures
            continue.
          runbook: docs/alerts.md#scheduleddbfailuresfast

      - alert: ScheduledDbFailures
        expr: |
          namespace_job:scheduled_db_failures:ratio_rate6h > 6 * 0.01
          and namespace_job:scheduled_db_failures:ratio_rate30m > 6 * 0.01
          and on (namespace, job, environment)
          sum by (namespace, job, environment) (quantile by (namespace, job, environment, outcome) (0.5,
            increase(scheduled_db_occurrences_total{outcome=~"failed|timeout|unknown"}[6h])
            and scheduled_db_occurrences_total)) > 10
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Executions of {{ $labels.job }} are failing
          description: >-
            {{ $value | humanizePercentage }} of executions failed permanently in the last six hours, and failures
            continue.
          runbook: docs/alerts.md#scheduleddbfailures

      - alert: ScheduledDbAttemptsFailing
        expr: |
          sum by (namespace, job, environment, error_type) (
            rate(scheduled_db_attempts_total{error_type!~"none|cancelled"}[10m]))
          / on (namespace, job, environment) group_left ()
          sum by (namespace, job, environment) (rate(scheduled_db_attempts_total[10m]))
          > 0.25
          and on (namespace, job, environment, error_type)
          sum by (namespace, job, environment, error_type) (
            increase(scheduled_db_attempts_total{error_type!~"none|cancelled"}[10m])) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Calls of {{ $labels.job }} are failing with {{ $labels.error_type }}
          description: "{{ $value | humanizePercentage }} of calls fail with this error. Retries may still succeed."
          runbook: docs/alerts.md#scheduleddbattemptsfailing

      - alert: ScheduledDbLate
        expr: |
          histogram_quantile(0.99, sum by (namespace, job, environment, le) (
            rate(scheduled_db_lateness_seconds_bucket[5m]))) > 5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Calls of {{ $labels.job }} are late
          description: 1% of calls start at least {{ $value | humanizeDuration }} after they are due.
          runbook: docs/alerts.md#scheduleddblate

      - alert: ScheduledDbDeliveriesStuck
        expr: |
          max by (namespace, job, environment) (
            scheduled_db_oldest_due_age_seconds unless time() - timestamp(scheduled_db_raft_is_leader) > 90) > 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Due calls of {{ $labels.job }} aren't starting
          description: The oldest due call has been waiting for {{ $value | humanizeDuration }}.
          runbook: docs/alerts.md#scheduleddbdeliveriesstuck

      - alert: ScheduledDbDispatcherStalled
        expr: scheduled_db_dispatcher_stall_seconds > 10 unless time() - timestamp(scheduled_db_raft_is_leader) > 90
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: The dispatcher of {{ or $labels.pod $labels.node $labels.instance }} is stalled
          description: It has been busy with one step for {{ $value | humanizeDuration }} and starts no calls.
          runbook: docs/alerts.md#scheduleddbdispatcherstalled

      - alert: ScheduledDbDeliveriesPaused
        expr: max by (namespace, job, environment) (scheduled_db_deliveries_paused) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: All deliveries of {{ $labels.job }} are paused
          description: No call has been made for at least 30 minutes, because an operator paused deliveries.
          runbook: docs/alerts.md#scheduleddbdeliveriespaused

      # Calls in flight are subtracted, because a call stays in its slot until it finishes.
      - alert: ScheduledDbBacklogGrows
        expr: |
          max by (namespace, job, environment) (scheduled_db_slot_entries{slot="overdue"})
          - sum by (namespace, job, environment) (
            scheduled_db_calls_in_flight unless time() - timestamp(scheduled_db_raft_is_leader) > 90)
          > 100
          and on (namespace, job, environment)
          max by (namespace, job, environment) (deriv(scheduled_db_slot_entries{slot="overdue"}[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The backlog of {{ $labels.job }} is growing
          description: "{{ $value }} attempts are overdue, and the number is rising."
          runbook: docs/alerts.md#scheduleddbbackloggrows

      # A long wait is expected if the queue is draining, is paused, or was paused recently.
      - alert: ScheduledDbQueueWaits
        expr: |
          max by (namespace, job, environment, queue) (scheduled_db_queue_oldest_wait_seconds) > 1800
          and
          max by (namespace, job, environment, queue) (scheduled_db_queue_waiting)
          > 0.9 * max by (namespace, job, environment, queue) (scheduled_db_queue_waiting offset 30m)
          unless
          max by (namespace, job, environment, queue) (max_over_time(scheduled_db_queue_paused[30m])) > 0
          unless on (namespace, job, environment)
          max by (namespace, job, environment) (max_over_time(scheduled_db_deliveries_paused[30m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Queue {{ $labels.queue }} of {{ $labels.job }} can't keep up
          description: >-
            An execution has been waiting for {{ $value | humanizeDuration }}, and the backlog has shrunk by less than
            10% in 30 minutes.
          runbook: docs/alerts.md#scheduleddbqueuewaits

      # A busy worker doesn't poll, but it holds a lease.
      - alert: ScheduledDbNoWorkers
        expr: |
          max by (namespace, job, environment, queue) (
            scheduled_db_queue_worker_wait_seconds
            unless ignoring (queue) time() - timestamp(scheduled_db_raft_is_leader) > 90) > 300
          unless
          max by (namespace, job, environment, queue) (
            scheduled_db_queue_workers + scheduled_db_queue_leased
            unless ignoring (queue) time() - timestamp(scheduled_db_raft_is_leader) > 90) > 0
          unless on (namespace, job, environment)
          max by (namespace, job, environment) (scheduled_db_deliveries_paused) > 0
          unless on (namespace, job, environment)
          max by (namespace, job, environment) (scheduled_db_storage_hold) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Queue {{ $labels.queue }} of {{ $labels.job }} has no workers
          description: An execution has been waiting for a worker for {{ $value | humanizeDuration }}.
          runbook: docs/alerts.md#scheduleddbnoworkers

      # The leases of one crashed worker expire together, which leaves the window before the alert fires.
      - alert: ScheduledDbLeasesExpire
        expr: |
          quantile by (namespace, job, environment) (
            0.5, increase(scheduled_db_leases_total{result="expired"}[10m])
            and scheduled_db_leases_total) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Leases of {{ $labels.job }} keep expiring
          description: '{{ $value | humanize }} leases have expired in the last 10 minutes.'
          runbook: docs/alerts.md#scheduleddbleasesexpire

      # increase() would miss whatever a handler did before its first scrape, and would count the log entries that a
      # restarted node replays. These rules instead subtract the series' earlier value or, for a recreated pod, that of
      # the cluster. A new handler starts from 0.
      - record: handler:scheduled_db_failures:increase10m
        expr: |
          quantile by (namespace, job, environment, queue, handler) (0.5, clamp_min(
            scheduled_db_handler_failures_total - scheduled_db_handler_failures_total offset 10m
            or scheduled_db_handler_failures_total
            - on (namespace, job, environment, queue, handler) group_left ()
            max by (namespace, job, environment, queue, handler) (
              last_over_time(scheduled_db_handler_failures_total[15m] offset 10m))
            or scheduled_db_handler_failures_total, 0))

      - record: handler:scheduled_db_suspensions:increase10m
        expr: |
          quantile by (namespace, job, environment, queue, handler) (0.5, clamp_min(
            scheduled_db_handler_suspensions_total - scheduled_db_handler_suspensions_total offset 10m
            or scheduled_db_handler_suspensions_total
            - on (namespace, job, environment, queue, handler) group_left ()
            max by (namespace, job, environment, queue, handler) (
              last_over_time(scheduled_db_handler_suspensions_total[15m] offset 10m))
            or scheduled_db_handler_suspensions_total, 0))

      - record: handler:scheduled_db_resumptions:increase10m
        expr: |
          quantile by (namespace, job, environment, queue, handler) (0.5, clamp_min(
            scheduled_db_handler_resumptions_total - scheduled_db_handler_resumptions_total offset 10m
            or scheduled_db_handler_resumptions_total
            - on (namespace, job, environment, queue, handler) group_left ()
            max by (namespace, job, environment, queue, handler) (
              last_over_time(scheduled_db_handler_resumptions_total[15m] offset 10m))
            or scheduled_db_handler_resumptions_total, 0))

      # The attempts that began or that ended, whichever are more, so that waits don't distort the failure rate.
      - record: handler:scheduled_db_attempts:increase10m
        expr: |
          quantile by (namespace, job, environment, queue, handler) (0.5, clamp_min(
            scheduled_db_handler_duration_seconds_count - scheduled_db_handler_duration_seconds_count offset 10m
            or scheduled_db_handler_duration_seconds_count
            - on (namespace, job, environment, queue, handler) group_left ()
            max by (namespace, job, environment, queue, handler) (
              last_over_time(scheduled_db_handler_duration_seconds_count[15m] offset 10m))
            or scheduled_db_handler_duration_seconds_count, 0))
          - (
            handler:scheduled_db_suspensions:increase10m < handler:scheduled_db_resumptions:increase10m
            or handler:scheduled_db_resumptions:increase10m
            or 0 * handler:scheduled_db_failures:increase10m
          )

      # A burst needs ten failures, so that the retries of one job aren't enough. Five suffice if they continue.
      - alert: ScheduledDbHandlerFails
        expr: |
          handler:scheduled_db_failures:increase10m{handler!=""} / handler:scheduled_db_attempts:increase10m > 0.25
          and (
            handler:scheduled_db_failures:increase10m >= 10
            or handler:scheduled_db_failures:increase10m >= 5
            and handler:scheduled_db_failures:increase10m offset 15m >= 5
          )
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Handler {{ $labels.handler }} in queue {{ $labels.queue }} of {{ $labels.job }} is failing
          description: '{{ $value | humanizePercentage }} of its attempts have failed in the last 10 minutes.'
          runbook: docs/alerts.md#scheduleddbhandlerfails

      # The reasons are added up, so that the alert continues when a job's reason changes. The median ignores a node
      # that is catching up.
      - alert: ScheduledDbJobsUnhealthy
        expr: quantile by (namespace, job, environment) (0.5, sum without (reason) (scheduled_db_jobs_unhealthy)) >= 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Jobs of {{ $labels.job }} are failing or stalled
          description: "Unhealthy jobs: {{ $value }}. Run: scheduled-db jobs list --health unhealthy"
          runbook: docs/alerts.md#scheduleddbjobsunhealthy

      - alert: ScheduledDbMissed
        expr: |
          quantile by (namespace, job, environment) (
            0.5, increase(scheduled_db_occurrences_total{outcome="missed"}[1h])
            and scheduled_db_occurrences_total) > 0
        labels:
          severity: warning
        annotations:
          summary: Executions of {{ $labels.job }} were missed
          description: >-
            Misfire policies dropped about {{ $value | humanize }} executions in the last hour, after an outage.
          runbook: docs/alerts.md#scheduleddbmissed

      - alert: ScheduledDbNotificationsFailed
        expr: |
          quantile by (namespace, job, environment) (
            0.5, increase(scheduled_db_notifications_total{result="failed"}[1h])
            and scheduled_db_notifications_total) > 0
        labels:
          severity: warning
        annotations:
          summary: Notifications of {{ $labels.job }} could not be delivered
          description: >-
            About {{ $value | humanize }} notifications could not be delivered in the last hour, so job failures may be
            unreported.
          runbook: docs/alerts.md#scheduleddbnotificationsfailed

      - alert: ScheduledDbInFlightLimit
        expr: scheduled_db_calls_in_flight > 0.9 * scheduled_db_calls_in_flight_limit
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ or $labels.pod $labels.node $labels.instance }} is near its limit of calls in flight
          description: "{{ $value }} calls are in flight. At MAX_IN_FLIGHT, further calls have to wait."
          runbook: docs/alerts.md#scheduleddbinflightlimit

      - alert: ScheduledDbTimeZoneDataDiffers
        expr: |
          count by (namespace, job, environment) (
            count by (namespace, job, environment, version) (scheduled_db_time_zone_data_info)) > 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The nodes of {{ $labels.job }} have different time zone data
          description: "{{ $value }} versions are in use, so a job's time can depend on which node schedules it."
          runbook: docs/alerts.md#scheduleddbtimezonedatadiffers

      # Rescheduling must wait until all nodes have the same data.
      - alert: ScheduledDbJobsNeedRescheduling
        expr: |
          max by (namespace, job, environment) (scheduled_db_time_zone_affected_jobs) > 0
          unless count by (namespace, job, environment) (
            count by (namespace, job, environment, version) (scheduled_db_time_zone_data_info)) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Jobs of {{ $labels.job }} were scheduled with outdated time zone data
          description: "{{ $value }} jobs will next run at the wrong local time. Run: scheduled-db cluster reschedule"
          runbook: docs/alerts.md#scheduleddbjobsneedrescheduling

      - alert: ScheduledDbCalendarExpiring
        expr: max by (namespace, job, environment) (scheduled_db_calendars_expiring) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Calendars of {{ $labels.job }} are running out of dates
          description: "{{ $value }} calendars have no dates beyond the next 60 days, so jobs may run on holidays."
          runbook: docs/alerts.md#scheduleddbcalendarexpiring
