apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: report-worker
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: report-worker
  minReplicas: 1
  maxReplicas: 20
  metrics:
    - type: External
      external:
        metric:
          name: scheduled_db_queue_backlog
          selector:
            matchLabels:
              job: prod-scheduled-db
              queue: reports
        target:
          type: AverageValue
          # The worker's --concurrency.
          averageValue: "10"
