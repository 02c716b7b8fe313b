apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: report-worker
spec:
  scaleTargetRef:
    name: report-worker
  minReplicaCount: 0
  maxReplicaCount: 20
  pollingInterval: 15
  cooldownPeriod: 300
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prod-prometheus.default.svc:9090
        # The worker's --concurrency.
        threshold: "10"
        # The result is empty while no node is ready. That must be an error, because 0 would stop busy workers.
        ignoreNullValues: "false"
        # The executions that are running, or waiting in a queue that isn't paused. Every node reports the same numbers,
        # and an idle queue may have no series.
        query: |
          (
            max(
              scheduled_db_queue_waiting{namespace="default", job="prod-scheduled-db", queue="reports"}
              unless scheduled_db_queue_paused == 1
            ) or vector(0)
          )
          + (max(scheduled_db_queue_leased{namespace="default", job="prod-scheduled-db", queue="reports"}) or vector(0))
          and max(scheduled_db_ready{namespace="default", job="prod-scheduled-db"}) == 1
