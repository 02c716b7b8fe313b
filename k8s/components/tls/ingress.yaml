# Exposes the jobs API and the dashboard. Cluster administration, backups, probes and metrics stay internal.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: scheduled-db
  labels:
    app: scheduled-db
    app.kubernetes.io/name: scheduled-db
    app.kubernetes.io/component: server
    app.kubernetes.io/part-of: scheduled-db
  annotations:
    # A batch can be 32 times as large as other requests (MAX_REQUEST_BODY_SIZE); the ingress-nginx default is 1 MB.
    nginx.ingress.kubernetes.io/proxy-body-size: 32m
spec:
  tls:
    - hosts: [scheduled-db.example.com]
      secretName: scheduled-db-tls
  rules:
    - host: scheduled-db.example.com
      http:
        paths:
          - path: /jobs
            pathType: Prefix
            backend: &api
              service:
                name: scheduled-db-api
                port:
                  name: http
          - path: /job-schema
            pathType: Exact
            backend: *api
          - path: /executions
            pathType: Prefix
            backend: *api
          - path: /notifications/test
            pathType: Exact
            backend: *api
          - path: /queues
            pathType: Prefix
            backend: *api
          - path: /leases
            pathType: Prefix
            backend: *api
          - path: /namespaces
            pathType: Prefix
            backend: *api
          - path: /keys
            pathType: Prefix
            backend: *api
          - path: /secrets
            pathType: Prefix
            backend: *api
          - path: /audit
            pathType: Prefix
            backend: *api
          - path: /signing-keys
            pathType: Prefix
            backend: *api
          # ingress-nginx 1.12 rejects a dot in a path of another type.
          - path: /.well-known/openid-configuration
            pathType: ImplementationSpecific
            backend: *api
          - path: /calendars
            pathType: Prefix
            backend: *api
          - path: /slots
            pathType: Prefix
            backend: *api
          - path: /simulate
            pathType: Prefix
            backend: *api
          - path: /timeline
            pathType: Prefix
            backend: *api
          - path: /activity
            pathType: Prefix
            backend: *api
          - path: /session
            pathType: Prefix
            backend: *api
          - path: /openapi.yaml
            pathType: ImplementationSpecific
            backend: *api
          # The dashboard, and the cluster status that it displays.
          - path: /
            pathType: Exact
            backend: *api
          - path: /ui
            pathType: Prefix
            backend: *api
          - path: /health
            pathType: Exact
            backend: *api
          # Only the status of the delivery pause; pausing and resuming change the cluster.
          - path: /deliveries
            pathType: Exact
            backend: *api
          - path: /debug/cluster
            pathType: Exact
            backend: *api
