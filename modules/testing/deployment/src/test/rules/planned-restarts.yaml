# Planned restarts raise no alert, however many there are. Crashes do.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/raft.yaml
evaluation_interval: 15s
tests:
  - name: four planned restarts within the hour
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x120'}
      - {series: 'process_start_time_seconds{job="scheduled-db",node="n1",instance="a"}', values: '100x19 400x19 800x19 1200x19 1500x40'}
      - {series: 'scheduled_db_started_after_crash{job="scheduled-db",node="n1",instance="a"}', values: '0x120'}
      - {series: 'scheduled_db_raft_leader_changes_total{job="scheduled-db",node="n1",instance="a"}', values: '0x9 3x9 0x9 3x9 0x9 3x9 0x9 3x9 0x40'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: two crashes between planned restarts
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x120'}
      - {series: 'process_start_time_seconds{job="scheduled-db",node="n1",instance="a"}', values: '100x19 400x19 800x19 1200x19 1500x40'}
      - {series: 'scheduled_db_started_after_crash{job="scheduled-db",node="n1",instance="a"}', values: '0x19 1x19 0x19 1x19 0x40'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: three crashes
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x120'}
      - {series: 'process_start_time_seconds{job="scheduled-db",node="n1",instance="a"}', values: '100x19 400x19 800x19 1200x19 1500x40'}
      - {series: 'scheduled_db_started_after_crash{job="scheduled-db",node="n1",instance="a"}', values: '0x19 1x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ScheduledDbRestarts"}', value: 1}
  - name: requests fail while the other nodes restart, one after another
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1"}', values: '1x120'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="failed"}', values: '0x4 50+50x3 200x12 250+50x3 400x94'}
      - {series: 'scheduled_db_link_requests_total{job="scheduled-db",node="n1",result="ok"}', values: '0+4x120'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
