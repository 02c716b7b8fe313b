# A rule for the Prometheus adapter, as values for its Helm chart.
rules:
  external:
    # The executions that are waiting or running. Without the running ones, the autoscaler would remove busy workers as
    # soon as they had emptied the queue. Every node reports the same numbers, and an idle queue may have no series.
    - seriesQuery: scheduled_db_ready{namespace!=""}
      resources:
        overrides:
          namespace: {resource: namespace}
      name:
        as: scheduled_db_queue_backlog
      metricsQuery: |
        (max(scheduled_db_queue_waiting{<<.LabelMatchers>>}) or vector(0))
        + (max(scheduled_db_queue_leased{<<.LabelMatchers>>}) or vector(0))
