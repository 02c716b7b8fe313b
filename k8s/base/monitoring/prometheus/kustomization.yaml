apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - prometheus-deployment.yaml

labels:
  - pairs:
      app: prometheus
  - pairs:
      app.kubernetes.io/name: prometheus
      app.kubernetes.io/component: monitoring
      app.kubernetes.io/part-of: scheduled-db
    includeTemplates: true

# Generated names end in a content hash, so changing the rules rolls out a new pod that loads them.
configMapGenerator:
  - name: prometheus-config
    files:
      - prometheus.yml=prometheus-config.yaml
  - name: prometheus-rules
    files:
      - rules/availability.yaml
      - rules/raft.yaml
      - rules/deliveries.yaml
      - rules/storage.yaml
      - rules/relay.yaml
      - rules/monitoring.yaml
