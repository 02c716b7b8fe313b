# Alerts on node availability and health. Runbooks: docs/alerts.md.
#
# Prometheus doesn't end the series of a pod that was deleted while Prometheus itself was down, so they keep their last
# values for five minutes. In all rule files, "unless time() - timestamp(...) > 90" drops them from sums and counts, and
# from alerts that wait no longer than that. For a node's own metrics, the time must come from one of them, not from
# `up`: a new Prometheus that still sees the terminating pod ends `up`, but not what only its predecessor had scraped.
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
