# One dead node raises exactly one alert, from its death at minute 2 until after its return at minute 30.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/raft.yaml
evaluation_interval: 1m
tests:
  - name: one of three voters
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n3"}', values: '1 1 0x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_raft_member_silence_seconds{job="scheduled-db",node="n1",member="n3"}', values: '0 0+60x28 0x20'}
      - {series: 'scheduled_db_follower_lag_entries{job="scheduled-db",node="n1"}', values: '0 0+2000x28 0x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
    alert_rule_test:
      - alertname: ScheduledDbQuorumAtRisk
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: scheduled-db, severity: critical}
            exp_annotations:
              summary: scheduled-db can't tolerate another node failure
              description: 1 of its voters aren't ready. One more failure would cost the majority. n3 is unreachable.
              runbook: docs/alerts.md#scheduleddbquorumatrisk
  - name: one of three voters, without a pod
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n3"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_raft_member_silence_seconds{job="scheduled-db",node="n1",member="n3"}', values: '0 0+60x28 0x20'}
      - {series: 'scheduled_db_follower_lag_entries{job="scheduled-db",node="n1"}', values: '0 0+2000x28 0x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
  - name: a voter beside a listener
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n3"}', values: '1 1 0x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3"}', values: '1 1 stale _x27 1x20'}
      - {series: 'up{job="scheduled-db",node="n4"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n4"}', values: '1x50'}
      - {series: 'scheduled_db_raft_is_listener{job="scheduled-db",node="n4"}', values: '1x50'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '4x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_raft_member_silence_seconds{job="scheduled-db",node="n1",member="n3"}', values: '0 0+60x28 0x20'}
      - {series: 'scheduled_db_follower_lag_entries{job="scheduled-db",node="n1"}', values: '0 0+2000x28 0x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
  - name: a listener
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n3"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n4"}', values: '1 1 0x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n4"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_raft_is_listener{job="scheduled-db",node="n4"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '4x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '3x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_raft_member_silence_seconds{job="scheduled-db",node="n1",member="n4"}', values: '0 0+60x28 0x20'}
      - {series: 'scheduled_db_follower_lag_entries{job="scheduled-db",node="n1"}', values: '0 0+2000x28 0x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbTargetDown"}', value: 1}
  - name: one of five voters, without a pod
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n3"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n4"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n4"}', values: '1x50'}
      - {series: 'up{job="scheduled-db",node="n5"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n5"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '5x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '5x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_raft_member_silence_seconds{job="scheduled-db",node="n1",member="n5"}', values: '0 0+60x28 0x20'}
      - {series: 'scheduled_db_follower_lag_entries{job="scheduled-db",node="n1"}', values: '0 0+2000x28 0x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbMemberMissing"}', value: 1}
  - name: one of two voters
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x50'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1"}', values: '1 1 0x27 1x20'}
      - {series: 'up{job="scheduled-db",node="n2"}', values: '1 1 0x27 1x20'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2"}', values: '1 1 stale _x27 1x20'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1"}', values: '2x50'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1"}', values: '2x50'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1"}', values: '1 1 0x27 1x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0 0+60x28 1680x20'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+60x50'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbNoLeader"}', value: 1}
