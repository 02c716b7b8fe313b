# Rules for the Prometheus adapter, as values of its Helm chart. A metric is that of a StatefulSet, whose name is the label `job`.
#
# Both are 0 while another node wouldn't help: when in most nodes no thread has been waiting for a processor within the last two
# minutes, so that receivers are what is slow. Deliveries that wait for a slow receiver, and the backlog from an outage, don't
# count as late.
rules:
  custom:
    # How long the oldest due delivery has been waiting.
    - seriesQuery: scheduled_db_oldest_due_age_seconds{namespace!="",job!=""}
      resources: &cluster
        overrides:
          namespace: {resource: namespace}
          job: {group: apps, resource: statefulset}
      name:
        as: scheduled_db_delivery_delay_seconds
      metricsQuery: |
        max by (<<.GroupBy>>) (scheduled_db_oldest_due_age_seconds{<<.LabelMatchers>>})
        * on (<<.GroupBy>>) (
          avg by (<<.GroupBy>>) (
            clamp_max(rate(process_cpu_wait_seconds_total{<<.LabelMatchers>>}[2m]), 1)
          ) > bool 0.5
        )

    # How many deliveries of past slots haven't been started.
    - seriesQuery: scheduled_db_slot_entries{namespace!="",job!="",slot="overdue"}
      resources: *cluster
      name:
        as: scheduled_db_delivery_backlog
      metricsQuery: |
        clamp_min(
          max by (<<.GroupBy>>) (scheduled_db_slot_entries{<<.LabelMatchers>>,slot="overdue"})
          - sum by (<<.GroupBy>>) (scheduled_db_calls_in_flight{<<.LabelMatchers>>}),
          0
        )
        * on (<<.GroupBy>>) (
          max by (<<.GroupBy>>) (scheduled_db_oldest_due_age_seconds{<<.LabelMatchers>>}) > bool 1
        )
        * on (<<.GroupBy>>) (
          avg by (<<.GroupBy>>) (
            clamp_max(rate(process_cpu_wait_seconds_total{<<.LabelMatchers>>}[2m]), 1)
          ) > bool 0.5
        )
