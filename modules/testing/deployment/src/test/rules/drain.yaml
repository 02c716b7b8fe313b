# A drain evicts Prometheus together with a node at minute 2, so the old pod's series end without stale markers.
rule_files:
  - ../../../../../../k8s/base/monitoring/prometheus/rules/availability.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/deliveries.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/raft.yaml
  - ../../../../../../k8s/base/monitoring/prometheus/rules/storage.yaml
evaluation_interval: 15s
tests:
  - name: the leader is evicted, and returns with another address
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n1",instance="a"}', values: '3x8'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n1",instance="a"}', values: '3x8'}
      - {series: 'up{job="scheduled-db",node="n1",instance="d"}', values: '_x11 1x60'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1",instance="d"}', values: '_x11 0x60'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1",instance="d"}', values: '_x11 1x60'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n2",instance="b"}', values: '0x8 1x61'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
      - {series: 'scheduled_db_voters{job="scheduled-db",node="n2",instance="b"}', values: '3x70'}
      - {series: 'scheduled_db_members{job="scheduled-db",node="n2",instance="b"}', values: '3x70'}
      - {series: 'up{job="scheduled-db",node="n3",instance="c"}', values: '1x70'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n3",instance="c"}', values: '0x70'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n3",instance="c"}', values: '1x70'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 17m
        exp_samples: []
  - name: the new Prometheus fails to scrape the terminating leader, and so ends only its series "up"
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x8 0 stale'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n2",instance="b"}', values: '0x8 1x61'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 17m
        exp_samples: []
  - name: the last scrape saw the node shutting down, and its successor has no machine yet
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1",instance="a"}', values: '0x8'}
      - {series: 'scheduled_db_raft_has_leader{job="scheduled-db",node="n1",instance="a"}', values: '1x7 0'}
      - {series: 'scheduled_db_ready{job="scheduled-db",node="n1",instance="a"}', values: '1x7 0'}
      - {series: 'scheduled_db_healthy{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_oldest_due_age_seconds{job="scheduled-db",node="n1",instance="a"}', values: '0x7 61'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 17m
        exp_samples: []
  - name: an evicted leader doesn't hide that no other is elected
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
      - {series: 'up{job="scheduled-db",node="n2",instance="b"}', values: '1x70'}
      - {series: 'scheduled_db_raft_is_leader{job="scheduled-db",node="n2",instance="b"}', values: '0x70'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ScheduledDbNoLeader"}', value: 1}
  - name: an evicted node doesn't hide that none is left
    interval: 15s
    input_series:
      - {series: 'up{job="scheduled-db",node="n1",instance="a"}', values: '1x8'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="ScheduledDbDown"}', value: 1}
  - name: the pods of two earlier rollouts don't outvote the current one
    interval: 15s
    input_series:
      - {series: 'scheduled_db_occurrences_total{job="scheduled-db",instance="a",outcome="missed"}', values: '0x8 stale'}
      - {series: 'scheduled_db_occurrences_total{job="scheduled-db",instance="b",outcome="missed"}', values: '_x9 0x8 stale'}
      - {series: 'scheduled_db_occurrences_total{job="scheduled-db",instance="c",outcome="missed"}', values: '_x18 0x8 5x20'}
      - {series: 'up{job="scheduled-db",instance="c"}', values: '1x50'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="ScheduledDbMissed"}', value: 1}
