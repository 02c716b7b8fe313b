# Alerts on consensus and connectivity between nodes. Runbooks: docs/alerts.md.
groups:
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
