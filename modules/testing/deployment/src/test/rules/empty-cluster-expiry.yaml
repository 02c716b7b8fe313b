# The alert for an empty cluster lasts for seven days after the last scrape of the earlier one.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
evaluation_interval: 6h
tests:
  - name: nobody restores a backup
    interval: 6h
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="a",cluster_id="old"}', values: '100'}
      - {series: 'up{job="scheduled-db",node="n1",instance="c"}', values: '_ 1x30'}
      - {series: 'scheduled_db_cluster_founded_timestamp_seconds{job="scheduled-db",node="n1",instance="c",cluster_id="empty"}', values: '_ 400x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6d
        exp_samples:
          - {labels: '{alertname="ScheduledDbClusterEmpty"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7d6h
        exp_samples: []
