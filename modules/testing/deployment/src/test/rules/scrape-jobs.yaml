# The alerts work in a scrape job that has any name and includes other programs.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/raft.yaml
evaluation_interval: 15s
tests:
  - name: only other programs have problems
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'up{job="kubernetes-pods",instance="x"}', values: '0x60'}
      - {series: 'up{job="kubernetes-pods",instance="y"}', values: '1x60'}
      - {series: 'process_open_fds{job="kubernetes-pods",instance="y"}', values: '99x60'}
      - {series: 'process_max_fds{job="kubernetes-pods",instance="y"}', values: '100x60'}
      - {series: 'gc_time_seconds_total{job="kubernetes-pods",instance="y",name="Copy"}', values: '0+9x60'}
      - {series: 'process_start_time_seconds{job="kubernetes-pods",instance="y"}', values: '0+15x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples: []
  - name: a node has these problems
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'process_open_fds{job="kubernetes-pods",instance="a"}', values: '99x60'}
      - {series: 'process_max_fds{job="kubernetes-pods",instance="a"}', values: '100x60'}
      - {series: 'gc_time_seconds_total{job="kubernetes-pods",instance="a",name="Copy"}', values: '0+9x60'}
      - {series: 'process_start_time_seconds{job="kubernetes-pods",instance="a"}', values: '0+15x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ScheduledDbOpenFiles",instance="a"}', value: 1}
          - {labels: '{alertname="ScheduledDbGarbageCollection",instance="a"}', value: 1}
          - {labels: '{alertname="ScheduledDbRestarts"}', value: 1}
  - name: the only node stops, and another program responds
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: '1x3 0x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="a"}', values: '1x3 stale'}
      - {series: 'up{job="kubernetes-pods",instance="x"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDown"}', value: 1}
  - name: a labeled pod has never responded
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'up{job="kubernetes-pods",instance="b",app="scheduled-db"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ScheduledDbTargetDown",instance="b"}', value: 1}
  - name: two environments have a leader each
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="dev",environment="dev"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="dev",environment="dev"}', values: '1x60'}
      - {series: 'scheduled_db_raft_is_leader{job="kubernetes-pods",instance="dev",environment="dev"}', values: '1x60'}
      - {series: 'up{job="kubernetes-pods",instance="prod",environment="prod"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="prod",environment="prod"}', values: '1x60'}
      - {series: 'scheduled_db_raft_is_leader{job="kubernetes-pods",instance="prod",environment="prod"}', values: '1x60'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples: []
  - name: three nodes without the label node restart once each
    interval: 15s
    input_series:
      - {series: 'up{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="a"}', values: '1x60'}
      - {series: 'process_start_time_seconds{job="kubernetes-pods",instance="a"}', values: '1x10 150x50'}
      - {series: 'up{job="kubernetes-pods",instance="b"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="b"}', values: '1x60'}
      - {series: 'process_start_time_seconds{job="kubernetes-pods",instance="b"}', values: '1x20 300x50'}
      - {series: 'up{job="kubernetes-pods",instance="c"}', values: '1x60'}
      - {series: 'scheduled_db_ready{job="kubernetes-pods",instance="c"}', values: '1x60'}
      - {series: 'process_start_time_seconds{job="kubernetes-pods",instance="c"}', values: '1x30 450x50'}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[15m]))
        eval_time: 15m
        exp_samples: []
