# Checks that each alert in the rule file of the same name fires, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml]
evaluation_interval: 15s
tests:
  - name: no node answers
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x3 0x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x3 0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m30s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbDown"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDown"}', value: 1}
  - name: no node is known
    interval: 15s
    input_series:
      - {series: 'up{job="prometheus"}', values: '1x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbDown"}', value: 1}
  - name: one node is down
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x3 0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m30s
        exp_samples:
          - {labels: '{alertname="ScheduledDbTargetDown"}', value: 1}
  - name: a member has no pod
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '3x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbMemberMissing"}', value: 1}
  - name: one of three isn't ready
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n3"}', values: '1x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '3x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n2"}', values: '3x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n3"}', values: '3x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n1"}', values: '3x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n2"}', values: '3x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n3"}', values: '3x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n3"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
  - name: one of three is away
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n3"}', values: '1x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '3x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n1"}', values: '3x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
  - name: one of five isn't ready, then two
    interval: 15s
    input_series:
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '5x100'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n1"}', values: '5x100'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x100'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n3"}', values: '1x100'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n4"}', values: '1x100'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n5"}', values: '1x100'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n2"}', values: '1x100'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n3"}', values: '1x100'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n4"}', values: '0x100'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n5"}', values: '1x49 0x50'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples:
          - {labels: '{alertname="ScheduledDbQuorumAtRisk"}', value: 1}
  - name: a single node can't lose one
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
  - name: one of two isn't ready
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x60'}
      - {series: 'scheduled_db_members{namespace="p",job="scheduled-db",node="n1"}', values: '2x60'}
      - {series: 'scheduled_db_voters{namespace="p",job="scheduled-db",node="n1"}', values: '2x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '1x60'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n2"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
  - name: a node can't do its work
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n3"}', values: '1x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n3"}', values: '1x40'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbNodeUnhealthy"}', value: 1}
  - name: no leader is another alert
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n2"}', values: '1x40'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n3"}', values: '1x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
      - {series: 'scheduled_db_raft_is_leader{namespace="p",job="scheduled-db",node="n3"}', values: '0x40'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n3"}', values: '0x40'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n2"}', values: '0x40'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n3"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
  - name: a node works but isn't ready
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'scheduled_db_healthy{namespace="p",job="scheduled-db",node="n1"}', values: '1x40'}
      - {series: 'scheduled_db_ready{namespace="p",job="scheduled-db",node="n1"}', values: '0x40'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbNodeNotReady"}', value: 1}
  - name: a node starts three times within the hour
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x200'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '100x20 400x20 800x20 1200x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ScheduledDbRestarts"}', value: 1}
  - name: pods that are made anew have other addresses
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.1"}', values: '1x19 stale'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.2"}', values: '_x20 1x19 stale'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.3"}', values: '_x40 1x19 stale'}
      - {series: 'up{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.4"}', values: '_x60 1x20'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.1"}', values: '100x19 stale'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.2"}', values: '_x20 400x19 stale'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.3"}', values: '_x40 800x19 stale'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1",instance="10.0.0.4"}', values: '_x60 1200x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ScheduledDbRestarts"}', value: 1}
  - name: two restarts are an upgrade and its way back
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x200'}
      - {series: 'process_start_time_seconds{namespace="p",job="scheduled-db",node="n1"}', values: '100x20 400x20 800x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
  - name: collections take a fifth of the time
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'gc_time_seconds_total{namespace="p",job="scheduled-db",node="n1",name="Copy"}', values: '0+2x100'}
      - {series: 'gc_time_seconds_total{namespace="p",job="scheduled-db",node="n1",name="MarkSweepCompact"}', values: '0+1x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="ScheduledDbGarbageCollection"}', value: 1}
  - name: collections take a twentieth of the time
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'gc_time_seconds_total{namespace="p",job="scheduled-db",node="n1",name="Copy"}', values: '0+0.75x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: few file descriptors are left
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'process_open_fds{namespace="p",job="scheduled-db",node="n1"}', values: '900x100'}
      - {series: 'process_max_fds{namespace="p",job="scheduled-db",node="n1"}', values: '1024x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m45s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m15s
        exp_samples:
          - {labels: '{alertname="ScheduledDbOpenFiles"}', value: 1}
  - name: a tenth of the requests fails
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",route="/jobs",status="2xx"}', values: '0+90x100'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",route="/jobs",status="5xx"}', values: '0+10x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbApiErrors"}', value: 1}
  - name: a tenth of very few requests fails, and probes do
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",route="/jobs",status="2xx"}', values: '0 0 0+1x97'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",route="/jobs",status="5xx"}', values: '0x9 1x9 2x9 3x9 4x9 5x50'}
      - {series: 'scheduled_db_http_request_duration_seconds_count{namespace="p",job="scheduled-db",node="n1",route="/health/ready",status="5xx"}', values: '0+9x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: a request fails by our own fault
    interval: 15s
    input_series:
      - {series: 'up{namespace="p",job="scheduled-db",node="n1"}', values: '1x100'}
      - {series: 'scheduled_db_refusals_total{namespace="p",job="scheduled-db",node="n1",reason="internal"}', values: '0x20 1x100'}
      - {series: 'scheduled_db_refusals_total{namespace="p",job="scheduled-db",node="n1",reason="not-found"}', values: '0+5x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ScheduledDbInternalErrors"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23m
        exp_samples: []
  - name: certificates expire
    interval: 1m
    input_series:
      # 13 of 90 days are left.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="late",certificate="node"}', values: '-6652800x20'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="late",certificate="node"}', values: '1123200x20'}
      # It expired at the first second.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="expired",certificate="node"}', values: '-86400x20'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="expired",certificate="node"}', values: '1x20'}
      # It is renewed after five minutes.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="renewed",certificate="node"}', values: '-6652800x4 0x15'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="renewed",certificate="node"}', values: '1123200x4 7776000x15'}
      # 8 of 24 hours are left.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="short",certificate="node"}', values: '-57600x20'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="short",certificate="node"}', values: '28800x20'}
      # 15 days of ten years are left.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="long",certificate="ca"}', values: '-314064000x20'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="long",certificate="ca"}', values: '1296000x20'}
      # The node has no certificate.
      - {series: 'scheduled_db_certificate_start_timestamp_seconds{namespace="p",job="scheduled-db",node="plain",certificate="node"}', values: '0x20'}
      - {series: 'scheduled_db_certificate_expiry_timestamp_seconds{namespace="p",job="scheduled-db",node="plain",certificate="node"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing",alertname="ScheduledDbCertificateExpiring"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname, node) (ALERTS{alertstate="firing",alertname="ScheduledDbCertificateExpiring"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="ScheduledDbCertificateExpiring",node="late"}', value: 1}
          - {labels: '{alertname="ScheduledDbCertificateExpiring",node="expired"}', value: 1}
