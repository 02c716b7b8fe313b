# A cluster that replaces another without its data raises an alert. Prometheus restarts at each change of the cluster,
# so there are no stale markers.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
evaluation_interval: 1m
tests:
  - name: a first installation
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '_ 1x20'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="old"}', values: '_ 100x20'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x20'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n2",instance="b",cluster_id="old"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
  - name: all volumes are lost, the founder restarts, and a backup is restored
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="old"}', values: '100x4'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n2",instance="b",cluster_id="old"}', values: '0x4'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_x5 1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="empty"}', values: '_x5 400x4'}
      - {series: 'up{job="scheduled-db",node="n2",instance="d"}', values: '_x5 1x14'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n2",instance="d",cluster_id="empty"}', values: '_x5 0x14'}
      - {series: 'up{job="scheduled-db",node="n1",instance="e"}', values: '_x20 1x10'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="e",cluster_id="restored"}', values: '_x20 0x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ScheduledDbClusterEmpty"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="ScheduledDbClusterEmpty"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples: []
  - name: a restored cluster loses its volumes
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="restored"}', values: '0x4'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_x5 1x10'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="empty"}', values: '_x5 400x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ScheduledDbClusterEmpty"}', value: 1}
  - name: a restore or a recovery replaces the cluster
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="old"}', values: '100x4'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n2",instance="b",cluster_id="old"}', values: '0x4'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_x5 1x15'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="restored"}', values: '_x5 0x15'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
  - name: the old volumes are attached again
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="old"}', values: '100x4'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n2",instance="b",cluster_id="old"}', values: '0x4'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_x5 1x4'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="empty"}', values: '_x5 400x4'}
      - {series: 'up{job="scheduled-db",node="n1",instance="e"}', values: '_x10 1x10'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="e",cluster_id="old"}', values: '_x10 100x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="ScheduledDbClusterEmpty"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples: []
  - name: another installation is older
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db",namespace="other"}', values: '1x20'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",namespace="other",cluster_id="old"}', values: '100x20'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_x5 1x15'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="new"}', values: '_x5 400x15'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
