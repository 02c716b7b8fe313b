# Makes the HorizontalPodAutoscaler scale on delivery lateness and backlog as well as CPU. Both metrics come from the
# Prometheus adapter, using the rules in prometheus-adapter.yaml. Without the adapter, it scales up on CPU alone and
# never scales down.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: HorizontalPodAutoscaler
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: any
      spec:
        metrics:
          # 70% of the CPU limit, which is five times the request. Busy nodes that are on time don't need more
          # replicas.
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 350
          # The wait of the oldest due call, in seconds. Detects a few calls that are very late.
          - type: Object
            object:
              describedObject:
                apiVersion: apps/v1
                kind: StatefulSet
                name: scheduled-db
              metric:
                name: scheduled_db_delivery_delay_seconds
              target:
                type: Value
                value: "5"
          # The backlog per node. Detects many calls that are slightly late.
          - type: Object
            object:
              describedObject:
                apiVersion: apps/v1
                kind: StatefulSet
                name: scheduled-db
              metric:
                name: scheduled_db_delivery_backlog
              target:
                type: AverageValue
                averageValue: "1000"
        behavior:
          # Schedules peak on the hour, so keep the nodes from one peak for the next.
          scaleDown:
            stabilizationWindowSeconds: 3600
            policies:
              - type: Pods
                value: 1
                periodSeconds: 600
  # 70% of the limit of ../two-cpus.
  - target:
      kind: HorizontalPodAutoscaler
      annotationSelector: scheduled-db/cpu-limit=2
    patch: |-
      - {op: replace, path: /spec/metrics/0/resource/target, value: {type: AverageValue, averageValue: 1400m}}
