# Made of ../prometheus/rules, and held equal to them by a test, which also makes it: scripts/test -Dgolden.update
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: scheduled-db
spec:
  groups:
    - name: scheduled-db-availability
      rules:
        - alert: ScheduledDbDown
          expr: |
            sum by (namespace, job) (up{job=~".*scheduled-db"}) == 0
            or absent(up{job=~".*scheduled-db"})
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: No node of {{ $labels.job }} answers
            description: >-
              No node could be scraped for two minutes. Nothing is accepted or delivered, as far as can be seen.
            runbook: docs/alerts.md#scheduleddbdown

        - alert: ScheduledDbTargetDown
          expr: up{job=~".*scheduled-db"} == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} can't be scraped
            description: Its /metrics hasn't answered for five minutes.
            runbook: docs/alerts.md#scheduleddbtargetdown

        - alert: ScheduledDbMemberMissing
          expr: |
            max by (namespace, job) (scheduled_db_members)
            > count by (namespace, job) (up{job=~".*scheduled-db"})
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.job }} has members that have no pod"
            description: It has {{ $value }} members; Prometheus knows fewer pods than that.
            runbook: docs/alerts.md#scheduleddbmembermissing

        # A node more that isn't ready, and there is no majority: of 3 voters 1 may be away, of 5 voters 2.
        - alert: ScheduledDbQuorumAtRisk
          expr: |
            max by (namespace, job) (scheduled_db_members) - sum by (namespace, job) (scheduled_db_ready)
            >= floor((max by (namespace, job) (scheduled_db_voters) - 1) / 2)
            and on (namespace, job) max by (namespace, job) (scheduled_db_voters) > 2
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: One more node lost, and {{ $labels.job }} stops
            description: "{{ $value }} of its members aren't ready: as many as it can do without."
            runbook: docs/alerts.md#scheduleddbquorumatrisk

        - alert: ScheduledDbNodeUnhealthy
          expr: |
            scheduled_db_healthy == 0
            unless on (namespace, job) sum by (namespace, job) (scheduled_db_raft_is_leader) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} can't do its work
            description: Its /health has answered 503 for five minutes although there is a leader.
            runbook: docs/alerts.md#scheduleddbnodeunhealthy

        - alert: ScheduledDbNodeNotReady
          expr: scheduled_db_ready == 0 and scheduled_db_healthy == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} isn't ready
            description: Its /health/ready has answered 503 for five minutes, although it works. It gets no requests.
            runbook: docs/alerts.md#scheduleddbnodenotready

        # By node: a pod that is made anew has another address, and so other series.
        - alert: ScheduledDbRestarts
          expr: |
            changes(max by (namespace, job, node) (process_start_time_seconds{job=~".*scheduled-db"})[1h:30s]) >= 3
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} restarts again and again
            description: It started {{ $value }} times within an hour.
            runbook: docs/alerts.md#scheduleddbrestarts

        - alert: ScheduledDbGarbageCollection
          expr: sum by (namespace, job, node) (rate(gc_time_seconds_total{job=~".*scheduled-db"}[5m])) > 0.1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} is short of memory
            description: It spends {{ $value | humanizePercentage }} of its time collecting garbage.
            runbook: docs/alerts.md#scheduleddbgarbagecollection

        - alert: ScheduledDbOpenFiles
          expr: |
            process_open_fds{job=~".*scheduled-db"} / process_max_fds{job=~".*scheduled-db"} > 0.8
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} runs out of file descriptors
            description: "{{ $value | humanizePercentage }} of them are in use."
            runbook: docs/alerts.md#scheduleddbopenfiles

        - alert: ScheduledDbApiErrors
          expr: |
            sum by (namespace, job) (
              rate(scheduled_db_http_request_duration_seconds_count{status="5xx",route!~"/health.*"}[5m]))
            / sum by (namespace, job) (rate(scheduled_db_http_request_duration_seconds_count{route!~"/health.*"}[5m]))
            > 0.05
            and on (namespace, job)
            sum by (namespace, job) (
              increase(scheduled_db_http_request_duration_seconds_count{status="5xx",route!~"/health.*"}[5m])) > 5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.job }} answers requests with 5xx"
            description: "{{ $value | humanizePercentage }} of the requests failed on the server's side, for ten minutes."
            runbook: docs/alerts.md#scheduleddbapierrors

        - alert: ScheduledDbInternalErrors
          expr: sum by (namespace, job, node) (increase(scheduled_db_refusals_total{reason="internal"}[15m])) > 0
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} failed to answer a request
            description: >-
              It answered with /problems/internal, which nothing but a fault of ours leads to; its log has more.
            runbook: docs/alerts.md#scheduleddbinternalerrors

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

    - name: scheduled-db-raft
      rules:
        - alert: ScheduledDbNoLeader
          expr: sum by (namespace, job) (scheduled_db_raft_is_leader) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} has no leader"
            description: No node has led for a minute. Nothing is accepted, and nothing delivered.
            runbook: docs/alerts.md#scheduleddbnoleader

        # Of whichever terms: an old leader that can reach nobody steps down within seconds, so two for a minute are two
        # clusters, or a broken promise of Raft.
        - alert: ScheduledDbSeveralLeaders
          expr: sum by (namespace, job) (scheduled_db_raft_is_leader) > 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.job }} has {{ $value }} leaders"
            description: More than one node has led for a minute.
            runbook: docs/alerts.md#scheduleddbseveralleaders

        - alert: ScheduledDbNodeWithoutLeader
          expr: |
            scheduled_db_raft_has_leader == 0
            and on (namespace, job) sum by (namespace, job) (scheduled_db_raft_is_leader) > 0
          for: 3m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} knows no leader
            description: There is a leader, but this node hasn't heard of it for three minutes.
            runbook: docs/alerts.md#scheduleddbnodewithoutleader

        # A rolling restart of a cluster changes the leader up to once for each node.
        - alert: ScheduledDbLeaderChanges
          expr: max by (namespace, job) (increase(scheduled_db_raft_leader_changes_total[30m])) > 8
          labels:
            severity: warning
          annotations:
            summary: The leader of {{ $labels.job }} changes often
            description: It changed {{ $value | humanize }} times within half an hour.
            runbook: docs/alerts.md#scheduleddbleaderchanges

        - alert: ScheduledDbFollowerLag
          expr: scheduled_db_follower_lag_entries > 1000 and deriv(scheduled_db_follower_lag_entries[5m]) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: A member of {{ $labels.job }} falls behind
            description: >-
              The slowest member lacks {{ $value }} entries of the log, and more and more. The leader is
              {{ $labels.node }}.
            runbook: docs/alerts.md#scheduleddbfollowerlag

        - alert: ScheduledDbApplyLag
          expr: scheduled_db_raft_apply_lag_entries > 1000
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} doesn't keep up with its log
            description: "{{ $value }} committed entries aren't applied on it."
            runbook: docs/alerts.md#scheduleddbapplylag

        - alert: ScheduledDbMemberSilent
          expr: max by (namespace, job, member) (scheduled_db_raft_member_silence_seconds) > 180
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: The leader doesn't hear of {{ $labels.member }}
            description: Not since {{ $value | humanizeDuration }}.
            runbook: docs/alerts.md#scheduleddbmembersilent

        - alert: ScheduledDbLinkFailing
          expr: |
            sum by (namespace, job, node) (rate(scheduled_db_link_requests_total{result="failed"}[10m]))
            / sum by (namespace, job, node) (rate(scheduled_db_link_requests_total[10m]))
            > 0.2
            and on (namespace, job, node)
            sum by (namespace, job, node) (increase(scheduled_db_link_requests_total{result="failed"}[10m])) > 10
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Node {{ $labels.node }} can't reach others
            description: "{{ $value | humanizePercentage }} of its questions to other nodes got no answer."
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
            summary: The disk of node {{ $labels.node }} is slow
            description: >-
              A sync of its log takes {{ $value | humanizeDuration }} on average. Every write waits for those of a
              majority.
            runbook: docs/alerts.md#scheduleddbslowlog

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
