# Checks that each alert in the rule file of the same name fires, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/raft.yaml]
evaluation_interval: 15s
tests:
  - name: nobody leads
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '0x20'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x20'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n3"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbNoLeader"}', value: 1}
  - name: an election takes half a minute
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '1x9 0x30'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x11 1x28'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
  - name: two lead for longer than a scrape or two
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '1x20'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0 0 1x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m15s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="ScheduledDbSeveralLeaders"}', value: 1}
  - name: a node knows no leader though there is one
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
      - {series: 'scheduled_db_raft_has_leader{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'scheduled_db_raft_has_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbNodeWithoutLeader"}', value: 1}
  - name: the leader changes every two minutes
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_leader_changes_total{namespace="p",job="scheduled-db",node="n1"}', values: '0x8 1x8 2x8 3x8 4x8 5x8 6x8 7x8 8x8 9x8 10x8 11x8 12x8 13x8'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 28m
        exp_samples:
          - {labels: '{alertname="ScheduledDbLeaderChanges"}', value: 1}
  - name: the leader changes five times in a restart of five nodes
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_leader_changes_total{namespace="p",job="scheduled-db",node="n1"}', values: '0x8 1x8 2x8 3x8 4x8 5x200'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: a follower lags more and more
    interval: 15s
    input_series:
      - {series: 'scheduled_db_follower_lag_entries{namespace="p",job="scheduled-db",node="n1"}', values: '0+100x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m30s
        exp_samples:
          - {labels: '{alertname="ScheduledDbFollowerLag"}', value: 1}
  - name: a follower catches up
    interval: 15s
    input_series:
      - {series: 'scheduled_db_follower_lag_entries{namespace="p",job="scheduled-db",node="n1"}', values: '100000-100x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: a node doesn't keep up with its log
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_apply_lag_entries{namespace="p",job="scheduled-db",node="n1"}', values: '1001x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbApplyLag"}', value: 1}
  - name: a member is silent
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_member_silence_seconds{namespace="p",job="scheduled-db",node="n1",member="n2"}', values: '0+15x40'}
      - {series: 'scheduled_db_raft_member_silence_seconds{namespace="p",job="scheduled-db",node="n1",member="n3"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m30s
        exp_samples:
          - {labels: '{alertname="ScheduledDbMemberSilent"}', value: 1}
  - name: half of the questions to others fail
    interval: 15s
    input_series:
      - {series: 'scheduled_db_link_requests_total{namespace="p",job="scheduled-db",node="n1",result="failed"}', values: '0+5x100'}
      - {series: 'scheduled_db_link_requests_total{namespace="p",job="scheduled-db",node="n1",result="ok"}', values: '0+5x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbLinkFailing"}', value: 1}
  - name: a few of few questions fail
    interval: 15s
    input_series:
      - {series: 'scheduled_db_link_requests_total{namespace="p",job="scheduled-db",node="n1",result="failed"}', values: '0x10 1x10 2x10 3x60'}
      - {series: 'scheduled_db_link_requests_total{namespace="p",job="scheduled-db",node="n1",result="ok"}', values: '0x60 1x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: a sync takes 200 ms
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_sum{namespace="p",job="scheduled-db",node="n1"}', values: '0+4x100'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_count{namespace="p",job="scheduled-db",node="n1"}', values: '0+20x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbSlowLog"}', value: 1}
  - name: a sync takes 20 ms
    interval: 15s
    input_series:
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_sum{namespace="p",job="scheduled-db",node="n1"}', values: '0+0.4x100'}
      - {series: 'scheduled_db_raft_log_sync_duration_seconds_count{namespace="p",job="scheduled-db",node="n1"}', values: '0+20x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
