# The autoscaler metrics. DELAY and BACKLOG stand for the adapter queries for the StatefulSet `db` in namespace `p`.
evaluation_interval: 15s
tests:
  - name: nodes that are busy are late, and another cluster isn't
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '12x20'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n2"}', values: '0x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="overdue"}', values: '6000x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n2",slot="overdue"}', values: '5900x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="next"}', values: '70000x20'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n1"}', values: '1000x20'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n2"}', values: '0x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '0+40x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n2"}', values: '0+3x20'}
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="other",node="n1"}', values: '99x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 12}]}
      - {expr: BACKLOG, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 5000}]}

  - name: receivers that are slow take up all calls, and the nodes have little to do
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '600x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="overdue"}', values: '6000x20'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n1"}', values: '1024x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '0+1x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}
      - {expr: BACKLOG, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}

  - name: one host is slow, and the nodes are busy with others, on time
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '0.2x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="overdue"}', values: '6000x20'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n1"}', values: '200x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '0+14x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0.2}]}
      - {expr: BACKLOG, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}

  - name: one node of three is busy, and the others could help it already
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '12x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '0+60x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n2"}', values: '0+1x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n3"}', values: '0+1x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}

  - name: an idle cluster has a number, too
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '0x20'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="overdue"}', values: '0x20'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n1"}', values: '3x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '5x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}
      - {expr: BACKLOG, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}

  - name: CPU time decides if the kernel doesn't report waiting time
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '12x40'}
      - {series: 'scheduled_db_slot_entries{namespace="p",job="db",node="n1",slot="overdue"}', values: '6000x40'}
      - {series: 'scheduled_db_calls_in_flight{namespace="p",job="db",node="n1"}', values: '1000x40'}
      - {series: 'process_cpu_seconds_total{namespace="p",job="db",node="n1"}', values: '0+14x20 281+1x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 12}]}
      - {expr: BACKLOG, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 5000}]}
      - {expr: DELAY, eval_time: 9m, exp_samples: [{labels: '{job="db"}', value: 0}]}

  - name: CPU time is ignored if the kernel reports waiting time
    interval: 15s
    input_series:
      - {series: 'scheduled_db_oldest_due_age_seconds{namespace="p",job="db",node="n1"}', values: '12x20'}
      - {series: 'process_cpu_wait_seconds_total{namespace="p",job="db",node="n1"}', values: '0+1x20'}
      - {series: 'process_cpu_seconds_total{namespace="p",job="db",node="n1"}', values: '0+15x20'}
    promql_expr_test:
      - {expr: DELAY, eval_time: 4m, exp_samples: [{labels: '{job="db"}', value: 0}]}
