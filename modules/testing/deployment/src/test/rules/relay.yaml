rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/relay.yaml]
tests:
  - name: each broken table has one alert
    interval: 1m
    input_series:
      - {series: 'scheduled_db_relay_working{job="healthy",pod="a"}', values: 1+0x20}
      - {series: 'scheduled_db_relay_working{job="healthy",pod="replaced"}', values: 1 0 stale}
      - {series: 'scheduled_db_relay_working{job="gone"}', values: 1 1 stale}
      - {series: 'scheduled_db_relay_working{job="failing"}', values: 0+0x20}
      - {series: 'scheduled_db_relay_oldest_pending_seconds{job="failing"}', values: 0+60x20}
      - {series: 'scheduled_db_relay_working{job="locked"}', values: 1+0x20}
      - {series: 'scheduled_db_relay_oldest_pending_seconds{job="locked"}', values: 0+60x20}
      - {series: 'scheduled_db_relay_rejected_rows{job="invalid"}', values: 1+0x20}
      - {series: 'up{app="scheduled-db-relay",job="crashing"}', values: 0+0x20}
      - {series: 'up{app="scheduled-db-relay",job="healthy",pod="crashing"}', values: 0+0x20}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ScheduledDbRelayDown",job="gone"}', value: 1}
          - {labels: '{alertname="ScheduledDbRelayDown",job="crashing"}', value: 1}
          - {labels: '{alertname="ScheduledDbRelayDown",job="failing"}', value: 1}
          - {labels: '{alertname="ScheduledDbOutboxRowsOld",job="locked"}', value: 1}
          - {labels: '{alertname="ScheduledDbOutboxRowsRejected",job="invalid"}', value: 1}
  - name: the cluster has no relay
    interval: 1m
    input_series:
      - {series: 'up{job="scheduled-db"}', values: 1+0x20}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 20m
        exp_samples: []
