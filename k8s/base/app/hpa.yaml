# Scales on CPU only. A JVM rarely releases memory, so once usage exceeded 80% of the request, a memory target would
# keep the replicas at their maximum.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: scheduled-db-hpa
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: scheduled-db
  minReplicas: 3
  maxReplicas: 7
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          # Half of the CPU limit, which is five times the request. A node exceeds its request under light load. The
          # leader reaches its limit first, so the average of an overloaded cluster can stay below a higher target.
          averageUtilization: 250
  # Scale by one node at a time: a new node has to catch up, and a departing node must first leave the cluster.
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 60
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
    scaleDown:
      stabilizationWindowSeconds: 300
      policies:
        - type: Pods
          value: 1
          periodSeconds: 120
