# The operator's Prometheus uses these resources if its serviceMonitorSelector and ruleSelector match them. For example,
# the kube-prometheus-stack chart selects by the label `release`. Series get the same labels as with ../prometheus.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: scheduled-db
spec:
  selector:
    matchLabels:
      app: scheduled-db
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      scrapeTimeout: 10s
      relabelings:
        # Keep only the headless Service, which includes all pods, ready or not.
        - sourceLabels: [__meta_kubernetes_service_name]
          regex: (.+-)?scheduled-db
          action: keep
        - sourceLabels: [__meta_kubernetes_pod_controller_name]
          targetLabel: job
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: node
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: otel-collector
spec:
  selector:
    matchLabels:
      app: otel-collector
  endpoints:
    - port: metrics
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: otel-collector
