# Checks that the long-window alerts of deliveries.yaml fire, but not too early and not in similar harmless cases.
rule_files: [../../../../../../k8s/base/monitoring/prometheus/rules/deliveries.yaml]
evaluation_interval: 1m
tests:
  - name: a fifth of all occurrences begins to fail
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '0+32x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="failed"}', values: '0x9 0+8x90'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="timeout"}', values: '0x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="unknown"}', values: '0x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="completed"}', values: '0+32x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="failed"}', values: '0x9 0+8x90'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="timeout"}', values: '0x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="unknown"}', values: '0x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="completed"}', values: '0+32x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="failed"}', values: '0x9 0+8x90'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="timeout"}', values: '0x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="unknown"}', values: '0x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h30m
        exp_samples:
          - {labels: '{alertname="ScheduledDbFailures"}', value: 1}
          - {labels: '{alertname="ScheduledDbFailuresFast"}', value: 1}
  - name: a fifth of all failed for an hour, but not any more
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '0+32x125'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="failed"}', values: '0+8x59 480x65'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="completed"}', values: '0+32x125'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="failed"}', values: '0+8x59 480x65'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="completed"}', values: '0+32x125'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="failed"}', values: '0+8x59 480x65'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ScheduledDbFailures"}', value: 1}
          - {labels: '{alertname="ScheduledDbFailuresFast"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h10m
        exp_samples:
          - {labels: '{alertname="ScheduledDbFailures"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h40m
        exp_samples: []
  - name: a twelfth fails for hours
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '0+44x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="timeout"}', values: '0+4x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="completed"}', values: '0+44x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="timeout"}', values: '0+4x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="completed"}', values: '0+44x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="timeout"}', values: '0+4x400'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h
        exp_samples:
          - {labels: '{alertname="ScheduledDbFailures"}', value: 1}
  - name: one of two hundred fails
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '0+796x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="failed"}', values: '0+4x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="completed"}', values: '0+796x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="failed"}', values: '0+4x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="completed"}', values: '0+796x400'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="failed"}', values: '0+4x400'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h
        exp_samples: []
  - name: nearly all of very few fail
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '0x25 1x25'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="failed"}', values: '0x5 1x5 2x5 3x5 4x5 5x5 6x5 7x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 45m
        exp_samples: []
  - name: a node that catches up counts in an hour what the others counted in days
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="completed"}', values: '100000+40x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="completed"}', values: '100000+40x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="failed"}', values: '1000x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="failed"}', values: '1000x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="missed"}', values: '100x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="missed"}', values: '100x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="completed"}', values: '0+1200x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="failed"}', values: '0+800x100'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="missed"}', values: '0+40x100'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h30m
        exp_samples: []
  - name: an outage left occurrences behind
    interval: 1m
    input_series:
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n1",outcome="missed"}', values: '0x5 5x75'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n2",outcome="missed"}', values: '0x5 5x75'}
      - {series: 'scheduled_db_occurrences_total{namespace="p",job="scheduled-db",node="n3",outcome="missed"}', values: '0x5 5x75'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="ScheduledDbMissed"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h10m
        exp_samples: []
