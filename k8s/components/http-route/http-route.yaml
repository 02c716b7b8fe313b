# Exposes the same paths as ../tls/ingress.yaml.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: scheduled-db
  labels:
    app: scheduled-db
    app.kubernetes.io/name: scheduled-db
    app.kubernetes.io/component: server
    app.kubernetes.io/part-of: scheduled-db
spec:
  parentRefs:
    - {name: gateway, sectionName: https}
  hostnames: [scheduled-db.example.com]
  rules:
    - backendRefs:
        - {name: scheduled-db-api, port: 8080}
      # A long poll can take 50 s, and Envoy's default is 15 s.
      timeouts:
        request: 60s
      matches:
        - path: {type: Exact, value: /}
        - path: {type: Exact, value: /.well-known/openid-configuration}
        - path: {type: PathPrefix, value: /activity}
        - path: {type: PathPrefix, value: /audit}
        - path: {type: PathPrefix, value: /calendars}
        - path: {type: Exact, value: /debug/cluster}
        - path: {type: Exact, value: /deliveries}
        - path: {type: PathPrefix, value: /executions}
        - path: {type: Exact, value: /health}
        - path: {type: Exact, value: /job-schema}
        - path: {type: PathPrefix, value: /jobs}
        - path: {type: PathPrefix, value: /keys}
        - path: {type: PathPrefix, value: /leases}
        - path: {type: PathPrefix, value: /namespaces}
        - path: {type: Exact, value: /notifications/test}
        - path: {type: Exact, value: /openapi.yaml}
        - path: {type: PathPrefix, value: /queues}
        - path: {type: PathPrefix, value: /secrets}
        - path: {type: PathPrefix, value: /session}
        - path: {type: PathPrefix, value: /signing-keys}
        - path: {type: PathPrefix, value: /simulate}
        - path: {type: PathPrefix, value: /slots}
        - path: {type: PathPrefix, value: /timeline}
        - path: {type: PathPrefix, value: /ui}
