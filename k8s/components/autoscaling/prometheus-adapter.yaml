# Rules for the Prometheus adapter, as values for its Helm chart. Each metric belongs to the StatefulSet named by the
# label `job`.
#
# Both metrics are 0 when another node wouldn't help: if most nodes had no threads waiting for a CPU in the last two
# minutes, the receivers are the bottleneck. Deliveries that wait for a slow receiver, and the backlog from an outage,
# don't count as late. Where the kernel doesn't report that waiting time, a node's CPU time is used instead.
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
            clamp_max(
              rate(process_cpu_wait_seconds_total{<<.LabelMatchers>>}[2m])
              or rate(process_cpu_seconds_total{<<.LabelMatchers>>}[2m]),
              1
            )
          ) > bool 0.5
        )

    # The number of overdue deliveries that haven't started.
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
            clamp_max(
              rate(process_cpu_wait_seconds_total{<<.LabelMatchers>>}[2m])
              or rate(process_cpu_seconds_total{<<.LabelMatchers>>}[2m]),
              1
            )
          ) > bool 0.5
        )
