# Generated from k8s/base/monitoring/prometheus/rules. To regenerate: scripts/generate
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: scheduled-db
spec:
  groups:
    - name: scheduled-db-availability
      rules:
        # A scrape job can have any name, and can include other programs. A target is a node if its labels say so, or if
        # it has recently responded as one.
        - record: instance:scheduled_db:up
          expr: |
            up{job=~".*scheduled-db"} or up{app="scheduled-db"} or (up and last_over_time(scheduled_db_ready[1d]))

        - alert: ScheduledDbDown
          expr: |
            sum by (namespace, job, environment) (instance:scheduled_db:up unless time() - timestamp(up) > 90) == 0
            or absent(instance:scheduled_db:up unless time() - timestamp(up) > 90)
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No node of {{ or $labels.job "Scheduled-DB" }} is reachable
            description: No node could be scraped for two minutes. The cluster may not be accepting or delivering jobs.
            runbook: docs/alerts.md#scheduleddbdown

        # Only the founder of an empty cluster reports a time; all other nodes report 0. The alert fires if the current
        # cluster has a later time than another one of the last week. A first installation has no other, and the cluster
        # of a restore or a recovery has no time.
        - alert: ScheduledDbClusterEmpty
          expr: |
            max by (namespace, job, environment, cluster_id) (
              max_over_time(scheduled_db_cluster_founded_timestamp_seconds[7d]))
            > on (namespace, job, environment) group_left ()
            min by (namespace, job, environment) (max by (namespace, job, environment, cluster_id) (
              max_over_time(scheduled_db_cluster_founded_timestamp_seconds[7d])))
            and on (namespace, job, environment, cluster_id) (
              scheduled_db_cluster_founded_timestamp_seconds
              unless time() - timestamp(scheduled_db_cluster_founded_timestamp_seconds) > 90)
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} has started again without its data"
            description: >-
              Its nodes formed a new, empty cluster at {{ $value | humanizeTimestamp }}. The earlier jobs don't run until
              you restore a backup.
            runbook: docs/alerts.md#scheduleddbclusterempty

        # A dead node raises one alert: its lesser symptoms are suppressed while a more important alert is pending or
        # firing. The rules do this themselves, so that Alertmanager needs no inhibition rules.
        - alert: ScheduledDbTargetDown
          expr: |
            instance:scheduled_db:up == 0 unless time() - timestamp(up) > 90
            unless on (namespace, job, environment)
            ALERTS{alertname=~"ScheduledDb(Down|NoLeader|QuorumAtRisk)"}
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} can't be scraped
            description: Its /metrics endpoint hasn't responded for five minutes.
            runbook: docs/alerts.md#scheduleddbtargetdown

        - alert: ScheduledDbMemberMissing
          expr: |
            max by (namespace, job, environment) (scheduled_db_members)
            > count by (namespace, job, environment) (instance:scheduled_db:up unless time() - timestamp(up) > 90)
            unless on (namespace, job, environment)
            ALERTS{alertname=~"ScheduledDb(NoLeader|QuorumAtRisk)"}
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.job }} has members without a pod"
            description: The cluster has {{ $value }} members, but Prometheus has discovered fewer pods.
            runbook: docs/alerts.md#scheduleddbmembermissing

        # Fires when one more unready voter would cost the majority: 3 voters tolerate 1 failure, and 5 tolerate 2.
        - alert: ScheduledDbQuorumAtRisk
          expr: |
            max by (namespace, job, environment) (scheduled_db_voters)
            - sum by (namespace, job, environment) (
              scheduled_db_ready unless scheduled_db_raft_is_listener == 1
              unless time() - timestamp(scheduled_db_raft_is_leader) > 90)
            >= floor((max by (namespace, job, environment) (scheduled_db_voters) - 1) / 2)
            and on (namespace, job, environment) max by (namespace, job, environment) (scheduled_db_voters) > 2
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} can't tolerate another node failure"
            description: >-
              {{ $value }} of its voters aren't ready. One more failure would cost the majority.
              {{- range printf "scheduled_db_raft_member_silence_seconds{namespace=%q,job=%q,environment=%q} > 60"
              $labels.namespace $labels.job $labels.environment | query }} {{ .Labels.member }} is unreachable.{{ end }}
            runbook: docs/alerts.md#scheduleddbquorumatrisk

        - alert: ScheduledDbNodeUnhealthy
          expr: |
            scheduled_db_healthy == 0 unless time() - timestamp(scheduled_db_raft_is_leader) > 90
            unless on (namespace, job, environment) sum by (namespace, job, environment) (
              scheduled_db_raft_is_leader unless time() - timestamp(scheduled_db_raft_is_leader) > 90) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} is unhealthy
            description: Its /health endpoint has returned 503 for five minutes, although the cluster has a leader.
            runbook: docs/alerts.md#scheduleddbnodeunhealthy

        - alert: ScheduledDbNodeNotReady
          expr: |
            scheduled_db_ready == 0 and scheduled_db_healthy == 1
            unless time() - timestamp(scheduled_db_raft_is_leader) > 90
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} isn't ready
            description: >-
              The node is healthy, but /health/ready has returned 503 for five minutes, so it receives no requests.
            runbook: docs/alerts.md#scheduleddbnodenotready

        # Aggregated by node, because a recreated pod has a new address and therefore new series. A node's name is the
        # first of the labels pod, node and instance that it has. A planned start counts as time 0, so the start time
        # rises, and its negation resets, only after a crash. Every start counts for a node that doesn't report crashes.
        - alert: ScheduledDbRestarts
          expr: |
            resets((-max by (namespace, job, environment, node) (label_replace(
              label_join(
                (process_start_time_seconds * scheduled_db_started_after_crash or process_start_time_seconds)
                and instance:scheduled_db:up,
                "node", ";", "pod", "node", "instance"),
              "node", "$1", "node", ";*([^;]+).*"
            )))[1h:30s]) >= 3
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} is restarting repeatedly
            description: It crashed {{ $value }} times in the last hour.
            runbook: docs/alerts.md#scheduleddbrestarts

        - alert: ScheduledDbGarbageCollection
          expr: sum without (name) (rate(gc_time_seconds_total[5m])) > 0.1 and instance:scheduled_db:up
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} is short of memory
            description: It spends {{ $value | humanizePercentage }} of its time collecting garbage.
            runbook: docs/alerts.md#scheduleddbgarbagecollection

        - alert: ScheduledDbOpenFiles
          expr: process_open_fds / process_max_fds > 0.8 and instance:scheduled_db:up
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} is running out of file descriptors
            description: "{{ $value | humanizePercentage }} of its file descriptors are in use."
            runbook: docs/alerts.md#scheduleddbopenfiles

        - alert: ScheduledDbApiErrors
          expr: |
            sum by (namespace, job, environment) (
              rate(scheduled_db_http_request_duration_seconds_count{status="5xx",route!~"/health.*"}[5m]))
            / sum by (namespace, job, environment) (
              rate(scheduled_db_http_request_duration_seconds_count{route!~"/health.*"}[5m]))
            > 0.05
            and on (namespace, job, environment)
            sum by (namespace, job, environment) (
              increase(scheduled_db_http_request_duration_seconds_count{status="5xx",route!~"/health.*"}[5m])) > 5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.job }} is returning 5xx responses"
            description: >-
              {{ $value | humanizePercentage }} of requests have failed with a server error for ten minutes.
            runbook: docs/alerts.md#scheduleddbapierrors

        - alert: ScheduledDbInternalErrors
          expr: sum without (reason) (increase(scheduled_db_refusals_total{reason="internal"}[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} had an internal error
            description: >-
              It responded with /problems/internal, which indicates a bug in Scheduled-DB. See the node's log.
            runbook: docs/alerts.md#scheduleddbinternalerrors

        # The second condition gives short-lived certificates time for their regular renewal.
        - alert: ScheduledDbCertificateExpiring
          expr: |
            (scheduled_db_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 86400
            and scheduled_db_certificate_expiry_timestamp_seconds - time()
            < (scheduled_db_certificate_expiry_timestamp_seconds - scheduled_db_certificate_start_timestamp_seconds) / 4
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: >-
              A TLS certificate ({{ $labels.certificate }}) of node {{ or $labels.pod $labels.node $labels.instance }}
              has not been renewed
            description: "The time left until it expires is {{ $value | humanizeDuration }}."
            runbook: docs/alerts.md#scheduleddbcertificateexpiring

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

    - name: scheduled-db-raft
      rules:
        - alert: ScheduledDbNoLeader
          expr: |
            sum by (namespace, job, environment) (
              scheduled_db_raft_is_leader unless time() - timestamp(scheduled_db_raft_is_leader) > 90) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} has no leader"
            description: The cluster has had no leader for a minute. It accepts no writes and delivers no calls.
            runbook: docs/alerts.md#scheduleddbnoleader

        # Terms aren't compared. An isolated leader steps down within seconds, and a deleted one counts for at most 90
        # seconds. Two leaders for longer mean either two separate clusters or a Raft safety violation.
        - alert: ScheduledDbSeveralLeaders
          expr: |
            sum by (namespace, job, environment) (
              scheduled_db_raft_is_leader unless time() - timestamp(scheduled_db_raft_is_leader) > 90) > 1
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} has {{ $value }} leaders"
            description: More than one node has been leader for two minutes.
            runbook: docs/alerts.md#scheduleddbseveralleaders

        - alert: ScheduledDbNodeWithoutLeader
          expr: |
            scheduled_db_raft_has_leader == 0 unless time() - timestamp(scheduled_db_raft_is_leader) > 90
            and on (namespace, job, environment)
            sum by (namespace, job, environment) (
              scheduled_db_raft_is_leader unless time() - timestamp(scheduled_db_raft_is_leader) > 90) > 0
          for: 3m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} has lost contact with the leader
            description: The cluster has a leader, but this node hasn't heard from it for three minutes.
            runbook: docs/alerts.md#scheduleddbnodewithoutleader

        # A rolling restart of a cluster changes the leader up to once for each node. It also resets the counters, so
        # the second condition keeps several of them from adding up.
        - alert: ScheduledDbLeaderChanges
          expr: |
            max by (namespace, job, environment) (
              increase(scheduled_db_raft_leader_changes_total[30m]) and scheduled_db_raft_leader_changes_total > 8) > 8
          labels:
            severity: warning
          annotations:
            summary: The leader of {{ $labels.job }} is changing frequently
            description: It changed {{ $value | humanize }} times in the last 30 minutes.
            runbook: docs/alerts.md#scheduleddbleaderchanges

        - alert: ScheduledDbFollowerLag
          expr: |
            scheduled_db_follower_lag_entries > 1000 and deriv(scheduled_db_follower_lag_entries[5m]) > 0
            unless on (namespace, job, environment)
            ALERTS{alertname=~"ScheduledDb(QuorumAtRisk|TargetDown|MemberMissing|MemberSilent)"}
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: A member of {{ $labels.job }} is falling behind
            description: >-
              The slowest member is {{ $value }} log entries behind the leader,
              {{ or $labels.pod $labels.node $labels.instance }}, and the lag is
              growing.
            runbook: docs/alerts.md#scheduleddbfollowerlag

        - alert: ScheduledDbApplyLag
          expr: scheduled_db_raft_apply_lag_entries > 1000 unless time() - timestamp(scheduled_db_raft_is_leader) > 90
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} is slow to apply its log
            description: It hasn't applied {{ $value }} committed entries.
            runbook: docs/alerts.md#scheduleddbapplylag

        - alert: ScheduledDbMemberSilent
          expr: |
            max by (namespace, job, environment, member) (
              scheduled_db_raft_member_silence_seconds
              unless ignoring (member) time() - timestamp(scheduled_db_raft_is_leader) > 90) > 180
            unless on (namespace, job, environment)
            ALERTS{alertname=~"ScheduledDb(QuorumAtRisk|TargetDown|MemberMissing)"}
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: The leader has lost contact with {{ $labels.member }}
            description: The last contact was {{ $value | humanizeDuration }} ago.
            runbook: docs/alerts.md#scheduleddbmembersilent

        # The short window requires the failures to continue. Those of a restart stay in the long one for ten minutes.
        - alert: ScheduledDbLinkFailing
          expr: |
            sum without (result) (rate(scheduled_db_link_requests_total{result="failed"}[10m]))
            / sum without (result) (rate(scheduled_db_link_requests_total[10m]))
            > 0.2
            and sum without (result) (increase(scheduled_db_link_requests_total{result="failed"}[10m])) > 10
            and sum without (result) (increase(scheduled_db_link_requests_total{result="failed"}[2m])) > 0
            unless on (namespace, job, environment)
            ALERTS{alertname=~"ScheduledDb(NoLeader|QuorumAtRisk|TargetDown|MemberMissing|MemberSilent)"}
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ or $labels.pod $labels.node $labels.instance }} can't reach other nodes
            description: "{{ $value | humanizePercentage }} of its requests to other nodes failed."
            runbook: docs/alerts.md#scheduleddblinkfailing

        - alert: ScheduledDbSlowLog
          expr: |
            rate(scheduled_db_raft_log_sync_duration_seconds_sum[5m])
            / rate(scheduled_db_raft_log_sync_duration_seconds_count[5m])
            > 0.1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The disk of node {{ or $labels.pod $labels.node $labels.instance }} is slow
            description: >-
              A log sync takes {{ $value | humanizeDuration }} on average. Every write waits until a majority of the
              nodes has synced.
            runbook: docs/alerts.md#scheduleddbslowlog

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
