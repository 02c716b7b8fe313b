# Checks that each alert in the rule file of the same name fires, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/monitoring.yaml]
evaluation_interval: 15s
tests:
  - name: rules fail
    interval: 15s
    input_series:
      - {series: 'prometheus_rule_evaluation_failures_total{rule_group="g"}', values: '0x3 0+1x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m30s
        exp_samples:
          - {labels: '{alertname="PrometheusRuleFailures"}', value: 1}
  - name: compactions fail
    interval: 15s
    input_series:
      - {series: 'prometheus_tsdb_compactions_failed_total', values: '0x3 1x60'}
      - {series: 'prometheus_tsdb_wal_truncations_failed_total', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="PrometheusStorageFailures"}', value: 1}
  - name: truncations fail
    interval: 15s
    input_series:
      - {series: 'prometheus_tsdb_compactions_failed_total', values: '0x60'}
      - {series: 'prometheus_tsdb_wal_truncations_failed_total', values: '0x3 1x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30s
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="PrometheusStorageFailures"}', value: 1}
  - name: the collector is down
    interval: 15s
    input_series:
      - {series: 'up{job="otel-collector"}', values: '1x3 0x60'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m30s
        exp_samples:
          - {labels: '{alertname="OtelCollectorDown"}', value: 1}
