# The fields of operators' objects that may be used here, and of which type they are. `*`: any name.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
spec:
  selector:
    matchLabels: {"*": text}
  endpoints:
    - port: text
      path: text
      interval: duration
      scrapeTimeout: duration
      scheme: text
      tlsConfig:
        insecureSkipVerify: truth
        ca: {secret: {name: text, key: text}}
      relabelings:
        - sourceLabels: [text]
          regex: text
          action: text
          targetLabel: text
          replacement: text
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
spec:
  selector:
    matchLabels: {"*": text}
  jobLabel: text
  podTargetLabels: [text]
  podMetricsEndpoints:
    - {port: text, path: text}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
spec:
  groups:
    - name: text
      interval: duration
      rules:
        - alert: text
          record: text
          expr: text
          for: duration
          keep_firing_for: duration
          labels: {"*": text}
          annotations: {"*": text}
---
apiVersion: grafana.integreatly.org/v1beta1
kind: Grafana
spec:
  config: {"*": {"*": text}}
---
apiVersion: grafana.integreatly.org/v1beta1
kind: GrafanaDatasource
spec:
  instanceSelector:
    matchLabels: {"*": text}
  datasource:
    name: text
    type: text
    access: text
    url: text
    isDefault: truth
    jsonData: {"*": text}
---
apiVersion: grafana.integreatly.org/v1beta1
kind: GrafanaDashboard
spec:
  instanceSelector:
    matchLabels: {"*": text}
  configMapRef:
    name: text
    key: text
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
spec:
  parentRefs:
    - {name: text, namespace: text, sectionName: text}
  hostnames: [text]
  rules:
    - backendRefs:
        - {name: text, port: number}
      timeouts: {request: duration}
      matches:
        - path: {type: text, value: text}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
spec:
  scaleTargetRef: {name: text}
  minReplicaCount: number
  maxReplicaCount: number
  pollingInterval: number
  cooldownPeriod: number
  triggers:
    - type: text
      metadata: {serverAddress: text, threshold: text, ignoreNullValues: text, query: text}
