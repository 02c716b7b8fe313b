# Alerts on the monitoring stack itself. Not used with the Prometheus operator, which has its own rules.
# Runbooks: docs/alerts.md.
groups:
  - name: monitoring
    rules:
      - alert: PrometheusRuleFailures
        expr: increase(prometheus_rule_evaluation_failures_total[5m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Prometheus can't evaluate rules
          description: Rules in {{ $labels.rule_group }} are failing, so alerts may be missing.
          runbook: docs/alerts.md#prometheusrulefailures

      - alert: PrometheusStorageFailures
        expr: |
          increase(prometheus_tsdb_compactions_failed_total[3h]) > 0
          or increase(prometheus_tsdb_wal_truncations_failed_total[3h]) > 0
        labels:
          severity: warning
        annotations:
          summary: Prometheus has storage errors
          description: Compactions or write-ahead log truncations are failing. Check whether its disk is full.
          runbook: docs/alerts.md#prometheusstoragefailures

      - alert: OtelCollectorDown
        expr: up{job="otel-collector"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The trace collector is down
          description: It couldn't be scraped for five minutes. Traces are being lost; nothing else is affected.
          runbook: docs/alerts.md#otelcollectordown
