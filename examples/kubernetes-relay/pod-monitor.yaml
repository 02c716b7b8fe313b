# Only for the Prometheus operator. One monitor serves all relays of a namespace.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: scheduled-db-relay
spec:
  selector:
    matchLabels:
      app: scheduled-db-relay
  jobLabel: app.kubernetes.io/instance
  podTargetLabels: [app]
  podMetricsEndpoints:
    - {port: metrics, path: /metrics}
